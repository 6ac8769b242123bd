/** The command that replays a counterexample: from a file on this machine, or with its whole plan for any other. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { titleOf } from '#checkers'
import { isPathReference, splitReference } from '../../engine/plan/reference.ts'
import { commandLine, portableCommand } from '../../engine/plan/repeat.ts'
import type { Counterexample } from '../../explain/shrink/counterexample.ts'
import { fileNamesOf, writeCounterexample } from '../../files/counterexample-file.ts'
import { slashed } from '../../files/module-path.ts'
import { objectionTo } from './refuse-untrusted.ts'

/** It has its own `.gitignore`. */
const FOLDER = '.locksim'

/** So many digits of the hash tell the runs of one lock apart, so a command that was printed earlier still shows the same run. */
const HASH_DIGITS = 6

/** The command for a saved counterexample. A file alone may not load a module from outside of the project. */
export const fileCommand = (file: string, reference: string, asked?: string): string => {
  const isForeign =
    isPathReference(reference) && objectionTo(splitReference(reference).path) !== undefined
  return commandLine([
    'replay',
    slashed(file),
    ...(isForeign ? ['--trust'] : []),
    ...(asked === undefined ? [] : ['--guarantee', asked]),
  ])
}

/** Saves a counterexample where Git ignores it, and returns its command. In a folder that cannot be written, that has the plan. */
export const saveForReplay = (
  counterexample: Counterexample,
  reference: string,
  asked?: string,
): string => {
  const { plan, hash } = counterexample
  const saved = { ...counterexample, algorithm: reference, plan: { ...plan, algorithm: reference } }
  const { lock, guarantee } = fileNamesOf({ ...saved, guarantee: titleOf(saved.guarantee) })
  const name = [lock, guarantee, hash.slice(0, HASH_DIGITS), 'json'].join('.')
  try {
    const file = writeCounterexample(FOLDER, saved, name)
    writeFileSync(join(FOLDER, '.gitignore'), '*\n')
    return fileCommand(file, reference, asked)
  } catch {
    return portableCommand(counterexample, reference)
  }
}
