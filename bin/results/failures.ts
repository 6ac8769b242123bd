/** Prepares counterexamples for the reports, which run nothing themselves. */

import type { AnyAlgorithm } from '#algorithms'
import { algorithms, isRealCode } from '#algorithms'
import { variableOf } from '../../runs/commands/new/new-names.ts'
import { given } from '../../runs/engine/plan/defaults.ts'
import { moduleOf } from '../../runs/engine/plan/loaded.ts'
import type { Plan } from '../../runs/engine/plan/plan.ts'
import { portableCommand } from '../../runs/engine/plan/repeat.ts'
import type { Explanation } from '../../runs/explain/answer/answer.ts'
import type { Counterexample } from '../../runs/explain/shrink/counterexample.ts'
import { runForFailure } from '../../runs/explain/story/failure-runs.ts'
import type { Failure } from '../../runs/explain/story/failure.ts'
import type { LockCode } from '../../runs/files/lock-code.ts'
import { hashOfCode } from '../../runs/files/lock-code.ts'
import { recordedFiles } from '../../runs/user-code/load/earlier-files.ts'
import type { CodeEdit, EarlierFile } from '../../runs/user-code/load/edits.ts'
import { fileCommand, saveForReplay } from '../../runs/user-code/load/replay-command.ts'
import type { Io } from '../terminal/io.ts'
import { searchSimilar } from './search-similar.ts'

/** The failure of a finding. Another thread makes it if that needs new plans, or has loaded real code already. */
export const findFailure = async (
  algorithm: AnyAlgorithm,
  plan: Plan,
  { guarantee, ending, repair, evidence }: Explanation,
): Promise<Failure | undefined> => {
  const finding = { guarantee, ...given({ ending, repair, evidence }) }
  if (repair !== undefined && !isRealCode(algorithm)) return runForFailure(algorithm, plan, finding)
  const ended = await searchSimilar(algorithm, 'failure', plan, finding)
  return 'answer' in ended ? ended.answer : runForFailure(algorithm, plan, finding, 'none')
}

/** The command that replays a counterexample for the reader of this output. `file` is where it is saved already, and `asked` the guarantee that the user has named. */
export const replayCommand = (
  {
    counterexample,
    file,
  }: { readonly counterexample: Counterexample; readonly file?: string | undefined },
  reference: string,
  { isLocal = false }: Io,
  asked?: string,
): string => {
  if (!isLocal) return portableCommand(counterexample, reference)
  return file === undefined
    ? saveForReplay(counterexample, reference, asked)
    : fileCommand(file, reference, asked)
}

/** The module of a copied model as `new --from` writes it. */
export const originalFiles = async (lock: AnyAlgorithm): Promise<readonly EarlierFile[]> => {
  const [file, { name, drawnAs }] = [moduleOf(lock), lock]
  if (
    file === undefined ||
    !algorithms.some((one) => one.name === drawnAs) ||
    drawnAs === undefined
  )
    return []
  const { copyText } = await import('../../runs/commands/new/copy/copy-text.ts')
  return [{ file, text: copyText(drawnAs, { name, variable: variableOf(name) }), since: drawnAs }]
}

/** The files of a lock as they were recorded: from Git, or if a copied model was recorded unchanged, from its original. */
export const filesAsRecorded = async (
  lock: AnyAlgorithm,
  recorded: LockCode = {},
): Promise<readonly EarlierFile[]> => {
  const inGit = await recordedFiles(lock, recorded)
  if (inGit.length > 0) return inGit
  return (await originalFiles(lock)).filter(({ text }) =>
    Object.values(recorded).includes(hashOfCode(text)),
  )
}

/** For each plan, the changed lines that ran. Call it before any other run of the lock in this thread, or it finds too many. */
export const findEdits = async (
  lock: AnyAlgorithm,
  earlier: readonly EarlierFile[],
  plans: readonly Plan[],
): Promise<readonly (readonly CodeEdit[])[]> => {
  if (earlier.length === 0 || plans.length === 0) return []
  const { runForEdits } = await import('../../runs/user-code/load/edits.ts')
  return runForEdits(lock, earlier, plans)
}
