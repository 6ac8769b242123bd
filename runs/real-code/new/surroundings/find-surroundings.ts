/** Finds the environment and the mocks with which the files of an application load in a simulated process. */

import { existsSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { SimulationError } from '#sim'
import { relativeReference } from '../../../files/module-path.ts'
import { writeWhole } from '../../../files/text-file.ts'
import { isAboutSource, thrownText } from '../../../user-code/modules/module-error.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { findImport } from '../../../user-code/modules/resolve-import.ts'
import { theRealm } from '../../adapter/backends/index.ts'
import { loadAlone } from '../../adapter/module-loading.ts'
import type { LoadResult } from '../../adapter/module-loading.ts'
import { EnvChoices } from './choose-env.ts'
import { MockChoices } from './choose-mocks.ts'
import { lateChecks } from './late-checks.ts'
import { guessesText, importLine, importsText, settingsText } from './settings-text.ts'
import { ownImportIn } from '../../../user-code/modules/failed-imports.ts'
import { loadError } from '../../node/loader/load-advice.ts'
import type { LoadFailure } from '../../node/loader/load-advice.ts'

export interface Surroundings {
  /** Import lines that go first in the module. */
  readonly imports: readonly string[]
  /** Properties of `locksim` as source text, without indentation or a comma at the end. */
  readonly settings: readonly string[]
  /** Short sentences for the user. */
  readonly guesses: readonly string[]
  /** What stops the files from loading, with file and line. */
  readonly problem?: string
}

interface Request {
  /** Absolute paths: the file of the lock, then the others that the module imports. */
  readonly files: readonly string[]
  /** The absolute path of the module. Trials are written there. */
  readonly module: string
  /** The function in the first file, if it is the job of an operation. */
  readonly job?: string | undefined
  /** Further variables that must get a value. */
  readonly variables?: readonly string[]
  /** Files from which the module has code, without importing them. */
  readonly copied?: readonly string[]
}

const TRIALS_MAX = 150

/** The innermost file of the user that was being loaded. */
const fileOf = ({ imports }: LoadFailure): string | undefined => {
  const failed = ownImportIn(imports)
  const file = failed && findImport(failed.id, failed.from, true)
  return file === undefined || isPackageFile(file) ? failed?.from : file
}

const repair = (failure: LoadFailure, env: EnvChoices, mocks: MockChoices): boolean => {
  const { error, imports } = failure
  const mayLackVariable = !isAboutSource(error) && !(error instanceof SimulationError)
  return (
    mocks.skipIndex(imports) ||
    (mayLackVariable && env.repair(failure, fileOf(failure))) ||
    mocks.stub(imports)
  )
}

const outcomeOf = ({ failure }: LoadResult): string | undefined =>
  failure && `${fileOf(failure)} ${thrownText(failure.error)} ${failure.printed.join()}`

/** Removes those of some variables without which loading ends in the same way. */
const dropUnneeded = (env: EnvChoices, names: readonly string[], isSame: () => boolean): void => {
  const removed = [...env.chosen].filter(([name]) => names.includes(name))
  for (const name of names) env.chosen.delete(name)
  if (removed.length === 0 || isSame()) return
  for (const [name, choice] of removed) env.chosen.set(name, choice)
  if (names.length === 1) return
  dropUnneeded(env, names.slice(0, names.length / 2), isSame)
  dropUnneeded(env, names.slice(names.length / 2), isSame)
}

/** Sets the variables that a later check asks for; none if it cannot be passed. */
const passCheck = (env: EnvChoices, trial: () => LoadResult): void => {
  const before = [...env.chosen]
  for (let count = 0; count < TRIALS_MAX; count++) {
    const { failure } = trial()
    if (failure === undefined) return
    if (!env.repair(failure, undefined)) break
  }
  env.chosen.clear()
  for (const [name, choice] of before) env.chosen.set(name, choice)
}

const search = ({ files, module, job, variables = [], copied = [] }: Request): Surroundings => {
  const mocks = new MockChoices(files, module, job)
  const env = new EnvChoices(files)
  const { refusals } = theRealm()
  const trial = ({ hasStacks = false, check = '' } = {}): LoadResult => {
    const lines = [
      ...importsText(mocks.chosen),
      ...files.map((file) => importLine(mocks.specifierOf(file))),
      `export const locksim = { ${settingsText(env.chosen, mocks.chosen, true).join(', ')} }`,
      check,
    ]
    writeWhole(module, lines.join('\n'))
    theRealm().modules.forget(module)
    const refused = new Map(refusals.imports)
    const result = loadAlone(module, { hasStacks })
    // For an import that fails there may be a narrower repair than its stub.
    if (result.failure !== undefined) refusals.imports = refused
    return result
  }
  for (const refused of refusals.imports.values()) mocks.stub([refused], 'refused')
  env.read([...mocks.sources, ...copied])
  for (const name of variables) if (!env.chosen.has(name)) env.advance(name)
  let result = trial()
  for (let count = 0; count < TRIALS_MAX; count++) {
    if (result.failure === undefined || !repair(result.failure, env, mocks)) break
    result = trial()
  }
  const outcome = outcomeOf(result)
  dropUnneeded(env, [...env.doubtful], () => outcomeOf(trial()) === outcome)
  const loaded = result.failure === undefined ? result.loader.files() : []
  const own = mocks.sources.filter((file) => loaded.includes(file))
  for (const check of lateChecks(own, (file) => mocks.specifierOf(file)))
    passCheck(env, () => trial({ check }))
  const failure = result.failure && (trial({ hasStacks: true }).failure ?? result.failure)
  const path = relativeReference(module)
  return {
    imports: importsText(mocks.chosen),
    settings: settingsText(env.chosen, mocks.chosen, result.loading.wantsEnvFile === true),
    guesses: guessesText(env.chosen, mocks.chosen),
    ...(failure && {
      problem: loadError(path, module, { ...failure, isNeeded: true }).message,
    }),
  }
}

/** Loads the files again and again, with one more repair each time. The module is left as it was. */
export const findSurroundings = (request: Request): Surroundings => {
  const { module } = request
  const before = existsSync(module) ? readFileSync(module, 'utf8') : undefined
  try {
    return search({ ...request, files: request.files.map((file) => realpathSync.native(file)) })
  } finally {
    if (before === undefined) rmSync(module, { force: true })
    else writeWhole(module, before)
    theRealm().modules.forget(module)
  }
}
