// Runs what users of a released version keep and wrote against a built checkout: `node check.mjs CHECKOUT`.
// Prints what broke, and exits with 1 if anything did. `--only TEXT` runs the parts with this text in their name.
// `--record` writes `expected/` anew, with the release itself.
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkParts, jsonOf } from '../recorded-parts.mjs'
import { openProject } from '../user-project.mjs'
import { COMMAND_LINES } from './command-lines.mjs'
import { digestOf } from './plan-digest.mjs'

const HERE = import.meta.dirname

const { folder: project, locksim, run, typeErrors, remove } = openProject(HERE)
// `new --ci` writes its workflow into the repository.
mkdirSync(join(project, '.git'))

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
  const expected = JSON.parse(readFileSync(join(HERE, 'expected/parts.json'), 'utf8'))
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

await checkParts(HERE, PARTS)
remove()
