/** Keeps the results of searches and shrinkings in files, for all processes of one test run. */

// Taken before locksim sets its traps.
const { renameSync } = require('node:fs')
const { join } = require('node:path')
const { deserialize, serialize } = require('node:v8')
const { threadId } = require('node:worker_threads')
const { countShared, measure } = require('../budget/counter.cjs')
const { digestOf, placeOf } = require('./lock-identity.cjs')
const { append, bytesIn } = require('./untrapped-files.cjs')
const { pid, version } = process

/** A copy of plain data with other strings. */
const withStrings = (value, change) => {
  if (typeof value === 'string') return change(value)
  if (typeof value === 'function') throw new TypeError('a function cannot be remembered')
  if (Array.isArray(value)) return value.map((one) => withStrings(one, change))
  if (value === null || Object.getPrototypeOf(value ?? 0) !== Object.prototype) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, withStrings(one, change)]),
  )
}

const replacing = (olds, news) => (text) =>
  olds.reduce((left, old, index) => left.replaceAll(old, news[index]), text)

/** What a search does if an option is left out. The seed belongs to its campaign, and does not affect it. */
const SEARCH_DEFAULTS = {
  effort: 1,
  throughRank: 0,
  endsAtDefect: false,
  wantsAnyViolation: false,
  isCompared: false,
  parameters: {},
  service: {},
}

const normalized = ([name, options, ...rest]) => {
  if (name !== 'search') return [name, options, ...rest]
  const given = Object.entries(options).filter(([key, one]) => key !== 'seed' && one !== undefined)
  const all = Object.entries({ ...SEARCH_DEFAULTS, ...Object.fromEntries(given) })
  return [name, all.toSorted(([one], [other]) => (one < other ? -1 : 1)), ...rest]
}

/** JSON would write null for these. */
const exact = (_key, value) =>
  typeof value === 'number' && !Number.isFinite(value) ? String(value) : value

/** @param scope what else must be the same for a result to be used again */
const remember = (folder, scope, identity, input, work) => {
  // Each test has its project in another folder.
  const { paths, from } = placeOf(identity)
  const marks = paths.map((_path, index) => `\0${index}`)
  const asked = JSON.stringify(withStrings(normalized(input), replacing(paths, marks)), exact)
  const key = digestOf(version, scope, identity.digest, from, asked)
  const file = join(folder, key)
  const saved = bytesIn(file)
  if (saved !== undefined) {
    const { result, costs } = deserialize(saved)
    countShared(costs)
    return withStrings(result, replacing(marks, paths))
  }
  const { result: done, costs } = measure(key, work)
  if (done.isWhole) {
    const draft = `${file}.${pid}.${threadId}`
    append(draft, serialize({ result: withStrings(done.result, replacing(paths, marks)), costs }))
    renameSync(draft, file)
  }
  return done.result
}

module.exports = { remember }
