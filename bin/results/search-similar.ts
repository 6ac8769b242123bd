/** Runs plans that are similar to one that failed, for reports and `shrink`. A user's lock may hang in these runs only. */

import type { AnyAlgorithm } from '#algorithms'
import { mayHideDefect, withAnswer } from '../../runs/explain/answer/run-answer.ts'
import type { RunToAnswer, WithAnswer } from '../../runs/explain/answer/run-answer.ts'
import { isTrusted, referenceOf } from '../../runs/engine/plan/loaded.ts'
import type { RunResult } from '../../runs/engine/run/run-plan.ts'
import type { TaskEnd } from '../../runs/user-code/threads/pool.ts'
import type {
  SEARCHES,
  SearchInput,
  SearchName,
} from '../../runs/user-code/threads/similar-runs.ts'

/** Makes a search: for a user's lock, in a thread that may be lost. */
export const searchSimilar = async <Name extends SearchName>(
  algorithm: AnyAlgorithm,
  ...search: [Name, ...SearchInput<Name>]
) => {
  type Ended = TaskEnd<Awaited<ReturnType<(typeof SEARCHES)[Name]>>>
  // Both are loaded only here, because that takes as long as a run.
  if (isTrusted(algorithm)) {
    const { runSimilar } = await import('../../runs/user-code/threads/similar-runs.ts')
    return { answer: await runSimilar(algorithm, search) } as Ended
  }
  const { runSimilarInThread } = await import('../../runs/user-code/threads/dry-run.ts')
  return (await runSimilarInThread(referenceOf(algorithm), search)) as Ended
}

/** Adds the answer. If the lock fails in a similar run, it says less, and `failed` is called. */
export const answerSafely = async <Run extends RunResult & RunToAnswer>(
  run: Run,
  effort: 'defects' | 'repair',
  failed?: (why: string) => void,
): Promise<WithAnswer<Run>> => {
  const { algorithm, ...data } = run
  if (isTrusted(algorithm)) return withAnswer(run, { effort })
  const plain = withAnswer(run, { effort: 'none' })
  const isOpen =
    effort === 'repair' ? plain.answer.findings.length > 0 : mayHideDefect(plain.answer, run.plan)
  if (!isOpen) return plain
  const ended = await searchSimilar(algorithm, 'answer', data, { effort })
  if ('answer' in ended) return { ...run, answer: ended.answer }
  failed?.(ended.lockError.message)
  return effort === 'repair' ? answerSafely(run, 'defects') : plain
}
