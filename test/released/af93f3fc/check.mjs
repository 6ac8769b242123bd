// Runs what users of a released version keep and wrote against a built checkout: `node check.mjs CHECKOUT`.
// Prints what broke, and exits with 1 if anything did. `--only TEXT` runs the parts with this text in their name.
// `--record` writes `expected/` anew, with the release itself.
import { mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkParts, jsonOf } from '../recorded-parts.mjs'
import { isRecording, openProject } from '../user-project.mjs'
import { COMMAND_LINES } from './command-lines.mjs'

const HERE = import.meta.dirname
const { folder: project, locksim, run, typeErrors, remove } = openProject(HERE)
mkdirSync(join(project, '.git'))

const textOf = (file) => readFileSync(join(project, file), 'utf8')
const commandLine = (line, read) => async () => {
  const said = await locksim([...line.split(' '), '--json'])
  const value = jsonOf(said)
  return { same: { format: value.format, 'the exit code': said.code, ...read(value, textOf) } }
}

/** For `--record`: leaves out what the kit of the release before has. */
const namesBefore = () =>
  JSON.parse(readFileSync(join(HERE, '../d63b989f/expected/parts.json'), 'utf8')).names.same
const onlyNew = (now, before) =>
  Object.fromEntries(
    Object.entries(now)
      .map(([name, all]) => [
        name,
        Array.isArray(all)
          ? all.filter((one) => !before[name]?.includes(one))
          : Object.fromEntries(
              Object.entries(all).filter(([key]) => !(key in (before[name] ?? {}))),
            ),
      ])
      .filter(([, rest]) => Object.keys(rest).length > 0),
  )

const facts = async (name) => jsonOf(await run(['programs/facts.mjs', name]))

await checkParts(HERE, {
  types: async () => ({ failed: Object.fromEntries((await typeErrors()).entries()) }),
  async names() {
    const now = await facts('names')
    return isRecording ? { ...now, same: onlyNew(now.same, namesBefore()) } : now
  },
  files: () => facts('files'),
  ...Object.fromEntries(
    Object.entries(COMMAND_LINES).map(([line, read]) => [
      `locksim ${line}`,
      commandLine(line, read),
    ]),
  ),
})
remove()
