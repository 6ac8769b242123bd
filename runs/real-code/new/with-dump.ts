/** Writes a module again with a dump, if it lacks tables that PostgreSQL can build. */

import { relativeReference } from '../../files/module-path.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { dumpWords, makeDump, saveDump } from '../dump/make-dump.ts'
import type { Target } from './draft/draft.ts'
import type { WrittenModule } from './search/write-module.ts'
import type { WantedDump } from './source/wanted-dump.ts'

/** A module, and the path of its dump from the current folder. */
export interface ModuleWithDump extends WrittenModule {
  readonly dump?: string
}

const WITHOUT_DUMP = 'It runs without a dump, but its tables may differ from yours.'

/** The dump from the first source that has the table, or why each of them has failed. */
const firstDump = async (module: string, { table, sources }: WantedDump, signal?: AbortSignal) => {
  const failures = new Set<string>()
  for (const source of sources) {
    try {
      const made = await makeDump({ module, source }, signal)
      if (!made.tables.some((name) => name.toLowerCase() === table.toLowerCase()))
        throw new InputError(`it is not among ${dumpWords(made)}`)
      saveDump(made)
      return made
    } catch (error) {
      if (!(error instanceof InputError)) throw error
      failures.add(error.message)
    }
  }
  return `No dump with the table ${table} was written: ${[...failures].join('; ')}`
}

/** The first module is what an ORM is found in. It stays if there is no dump. */
export const writeWithDump = async (
  target: Target,
  write: (target: Target, signal?: AbortSignal) => Promise<WrittenModule>,
  signal?: AbortSignal,
): Promise<ModuleWithDump> => {
  const { wantedDump, ...first } = await write(target, signal)
  if (wantedDump === undefined) return first
  const made = await firstDump(target.module, wantedDump, signal)
  if (typeof made === 'string')
    return first.problem === undefined
      ? { ...first, steps: [...first.steps, WITHOUT_DUMP, made] }
      : { ...first, problem: `${first.problem}\n${made}` }
  const written = await write({ ...target, dump: made.file }, signal)
  const dump = relativeReference(made.file)
  const step = `Commit ${dump} with the module. It has ${dumpWords(made)}.`
  return { ...written, steps: [...written.steps, step], dump }
}
