/** The check of a kit that has only what its release has added: types, names, files and command lines. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkParts, jsonOf } from './recorded-parts.mjs'
import { isRecording, openProject } from './user-project.mjs'

const namesIn = (kit) =>
  JSON.parse(readFileSync(join(import.meta.dirname, kit, 'expected/parts.json'), 'utf8')).names.same

/** For `--record`: leaves out what the kit of an earlier release has. */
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

/**
 * @param kit the folder of the release
 * @param commandLines for each line, a function that returns what a script reads from its JSON
 * @param earlier the releases whose kits have the names that are not new
 */
export const checkAdditions = async (kit, commandLines, earlier) => {
  const { folder, locksim, run, typeErrors, remove } = openProject(kit)
  mkdirSync(join(folder, '.git'))
  const textOf = (file) => readFileSync(join(folder, file), 'utf8')
  const write = (file, text) => writeFileSync(join(folder, file), text)
  const facts = async (name) => jsonOf(await run(['programs/facts.mjs', name]))
  const commandLine = (line, read) => async () => {
    const again = () => locksim([...line.split(' '), '--json'])
    const said = await again()
    const value = jsonOf(said)
    const fields = await read(value, { textOf, write, again, locksim })
    return { same: { format: value.format, 'the exit code': said.code, ...fields } }
  }
  await checkParts(kit, {
    types: async () => ({ failed: Object.fromEntries((await typeErrors()).entries()) }),
    async names() {
      const now = await facts('names')
      return isRecording ? { ...now, same: earlier.map(namesIn).reduce(onlyNew, now.same) } : now
    },
    files: () => facts('files'),
    ...Object.fromEntries(
      Object.entries(commandLines).map(([line, read]) => [
        `locksim ${line}`,
        commandLine(line, read),
      ]),
    ),
  })
  remove()
}
