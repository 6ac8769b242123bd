// Runs what users of a released version keep and wrote against a built checkout: `node check.mjs CHECKOUT`.
// Prints what broke, and exits with 1 if anything did. `--only TEXT` runs the parts with this text in their name.
// `--record` writes `expected/` anew, with the release itself.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isRecording, only, openProject, report } from '../user-project.mjs'
import { COMMAND_LINES } from './command-lines.mjs'
import { digestOf } from './plan-digest.mjs'

const HERE = import.meta.dirname
const EXPECTED = join(HERE, 'expected/parts.json')
const expected = existsSync(EXPECTED) ? JSON.parse(readFileSync(EXPECTED, 'utf8')) : {}

const { folder: project, locksim, run, typeErrors, remove } = openProject(HERE)
// `new --ci` writes its workflow into the repository.
mkdirSync(join(project, '.git'))

const jsonOf = ({ out, err, code }) => {
  if (![0, 1, 4].includes(code) || !out.startsWith('{'))
    throw new Error(/\w*Error: .*/.exec(err)?.[0] ?? (err || out).trim())
  return JSON.parse(out)
}

// A part returns `same`, which must never change, `results`, which may be corrected, and `failed`.

/** The options of the commands that have new ones, with their defaults. One that the help no longer shows may still be accepted. */
const options = async (then) => {
  const same = {}
  for (const command of ['run', 'fuzz', 'limit', 'diff', 'matrix', 'check', 'new']) {
    const { out } = await locksim([command, '--help'])
    const lines = out.replace(/\n {4,}/g, ' ').matchAll(/^ {2}(?:-\w, )?(--[\w-]+)(.*)/gm)
    same[command] = Object.fromEntries(
      [...lines].map(([, flag, text]) => [
        flag,
        /\(default: ([\d.]+|"[^"]*")\)/.exec(text)?.[1] ?? null,
      ]),
    )
    for (const flag of Object.keys(then?.same[command] ?? {})) {
      if (flag in same[command]) continue
      const { err } = await locksim([command, flag, '1', '--no-such-option'])
      if (!err.includes(`unknown option '${flag}'`)) same[command][flag] = then.same[command][flag]
    }
  }
  return { same }
}

const types = async () => {
  const errors = await typeErrors()
  return { failed: errors.length === 0 ? {} : { tsc: errors.join('\n') } }
}

/** The plans that seeds draw for each built-in lock: all of them in the library, and those of two seeds in `run`. */
const seeds = async () => {
  const fields = new Set(expected.names.same['schema plan'])
  const same = {}
  for (const [lock, plans] of Object.entries(jsonOf(await run(['programs/seeds.mjs'])))) {
    same[lock] = Object.fromEntries(plans.map((plan, seed) => [seed, digestOf(plan, fields)]))
  }
  for (const seed of ['0', '49']) {
    const { runs } = jsonOf(await locksim(['run', '--seed', seed, '--json']))
    same[`run --seed ${seed}`] = Object.fromEntries(
      runs.map(({ plan }) => [plan.algorithm, digestOf(plan, fields)]),
    )
  }
  return { same }
}

/** The types of the fields that are always there. Plans, events and measures depend on the run; the schemas cover them. */
const shapeOf = (values) => {
  const given = values.filter((value) => value !== null)
  if (given.length === 0) return null
  if (given.every(Array.isArray)) return { '[]': shapeOf(given.flat()) }
  if (given.some((value) => typeof value !== 'object'))
    return new Set(given.map((value) => typeof value)).size === 1 ? typeof given[0] : null
  const keys = Object.keys(given[0]).filter((key) => given.every((value) => key in value))
  const isOpen = (key) =>
    ['plan', 'asDrawn', 'measures', 'witness', 'tookEffect', 'landed'].includes(key)
  return Object.fromEntries(
    keys.map((key) => [key, isOpen(key) ? null : shapeOf(given.map((value) => value[key]))]),
  )
}
const commandLine = (line) => async () => {
  const said = await locksim([...line.split(' '), '--json'])
  const value = jsonOf(said)
  const same = { format: value.format }
  if (line === 'list')
    for (const [key, list] of Object.entries(value))
      if (Array.isArray(list)) same[key] = list.map(({ name }) => name)
  if (line.includes('--out found'))
    same.kept = readdirSync(join(HERE, 'project/found')).filter((name) =>
      existsSync(join(project, 'found', name)),
    )
  if (line.startsWith('new')) same.files = value.files
  return { same, shape: shapeOf([value]), results: { 'the exit code': said.code } }
}

const PARTS = {
  options,
  types,
  ...Object.fromEntries(
    ['names', 'library', 'files'].map((name) => [
      name,
      async () => jsonOf(await run(['programs/facts.mjs', name])),
    ]),
  ),
  seeds,
  ...Object.fromEntries(COMMAND_LINES.map((line) => [`locksim ${line}`, commandLine(line)])),
}

/** What is gone or different. New fields and new names in lists are allowed, and in a shape so is a value that is null now. */
const changes = (where, then, now, isShape = false) => {
  if (then === undefined) return []
  if (now === undefined) return [`${where} is gone`]
  if (then === null || (isShape && now === null)) return []
  if (typeof then !== 'object' || typeof now !== 'object' || now === null) {
    return then === now
      ? []
      : [`${where} was ${JSON.stringify(then)}, and is ${JSON.stringify(now)}`]
  }
  if (Array.isArray(then) && Array.isArray(now) && then.every((one) => typeof one === 'string')) {
    return then.filter((one) => !now.includes(one)).map((one) => `${where}: ${one} is gone`)
  }
  return Object.keys(then).flatMap((key) =>
    changes(`${where}: ${key}`, then[key], now[key], isShape),
  )
}

const chosen = Object.keys(PARTS).filter((name) => name.includes(only ?? ''))
const broken = chosen.length === 0 ? [`no part has "${only}" in its name`] : []
const notes = []
for (const name of chosen) {
  const where = name.split(' --')[0]
  try {
    const { failed = {}, ...now } = await PARTS[name](isRecording ? undefined : expected[name])
    if (isRecording) expected[name] = now
    const then = expected[name]
    broken.push(...Object.entries(failed).map(([use, message]) => `${where}: ${use}: ${message}`))
    broken.push(
      ...changes(where, then.same, now.same),
      ...changes(where, then.shape, now.shape, true),
    )
    notes.push(...changes(where, then.results, now.results))
  } catch (error) {
    broken.push(`${where}: ${error.message}`)
  }
}
remove()
if (isRecording) {
  const lines = Object.keys(PARTS).flatMap((name) =>
    name in expected ? `${JSON.stringify(name)}: ${JSON.stringify(expected[name])}` : [],
  )
  writeFileSync(EXPECTED, `{\n${lines.join(',\n')}\n}\n`)
}
report(
  broken.map((one) => one.replaceAll('\n', ' ')),
  notes,
)
