/** Tries the readings of a function's source until its call takes a lock. */

import { isNativeError } from 'node:util/types'
import type { ModuleDraft } from '../draft/draft.ts'
import { releaseCallsBack, TAKES_LOCK } from './candidates.ts'
import type { Trial } from './trial-run.ts'
import type { Workbench } from './workbench.ts'

/** How far a call came. `asked`: it sent the request of a lock, and went on without holding one. */
export const PROGRESS = { failed: 0, loaded: 1, sent: 2, lacksRow: 3, asked: 4, holds: 5 } as const

export const asksForLock = ({ requests }: Trial): boolean =>
  requests.some((request) => TAKES_LOCK.test(request))

/** Such a lock holds nothing if its row is missing, which is not its fault. */
const locksRow = ({ requests }: Trial): boolean =>
  requests.some((request) => /\bfor\s+(?:no key\s+)?update\b/i.test(request))

export const lacksTransaction = (trial: Trial): boolean =>
  locksRow(trial) && !trial.requests.some((one) => /\b(?:begin|start transaction)\b/i.test(one))

export const progressOf = (bench: Workbench, draft: ModuleDraft): number => {
  const trial = bench.run(draft)
  const { events, grants, held, requests, serverErrors } = trial
  // Such a callback is not the work.
  if (isNativeError(grants[0]?.called?.given[0]))
    return requests.length > 0 ? PROGRESS.sent : PROGRESS.loaded
  // The wrong client may have dropped NX and the TTL.
  const isDoubtful =
    held[0]?.expires === false && !asksForLock(trial) && bench.write(draft).built.doubts.size > 0
  if (held.length > 0 && !isDoubtful) return PROGRESS.holds
  if (asksForLock(trial) && !locksRow(trial) && grants.length > 0 && serverErrors.length === 0)
    return PROGRESS.asked
  if (trial.lacksRow !== undefined && !lacksTransaction(trial)) return PROGRESS.lacksRow
  if (requests.length > 0) return PROGRESS.sent
  return events.length === 0 || events.some(({ kind }) => kind === 'crashed')
    ? PROGRESS.failed
    : PROGRESS.loaded
}

/** The drafts that answer a question in another way; none if it is decided. */
export const otherReadings = <Draft extends ModuleDraft>(
  draft: Draft,
  [question, count]: readonly [string, number],
): readonly Draft[] =>
  Array.from({ length: question in draft.choices ? 0 : count - 1 }, (_, index) => ({
    ...draft,
    choices: { ...draft.choices, [question]: index + 1 },
  }))

/** The drafts that differ from this one in one decision. Values matter only when requests are sent. */
export const variantsOf = (
  bench: Workbench,
  draft: ModuleDraft,
  trial: Trial,
): readonly ModuleDraft[] => {
  const { questions, enclosure } = bench.write(draft).built
  const hasSent = trial.requests.length > 0
  const isLate = (question: string): number => Number(/^(?:value|type) /.test(question) !== hasSent)
  const readings = [...questions]
    .toSorted(([one], [other]) => isLate(one) - isLate(other))
    .flatMap((question) => otherReadings(draft, question))
  const wentOn = trial.grants.length > 0 && trial.requests.length === 0
  return [
    ...(enclosure === undefined ? [] : [{ ...draft, opensTransaction: true }]),
    ...(draft.form === 'wrapper' && releaseCallsBack(draft.candidate)
      ? [true, false].map((callsBack) => ({ ...draft, form: 'pair', callsBack }) as const)
      : []),
    ...(wentOn ? [{ ...draft, skipsFirstLock: true }] : []),
    ...readings,
  ]
}

/** Returns the draft that came furthest within so many runs. */
export const getRunning = (bench: Workbench, draft: ModuleDraft, runsMax: number): ModuleDraft => {
  const end = bench.runs + runsMax
  const trial = bench.run(draft)
  const progress = progressOf(bench, draft)
  if (progress === PROGRESS.holds || trial.failure?.code === 'other-backend') return draft
  let best = draft
  for (const variant of variantsOf(bench, draft, trial)) {
    if (bench.runs >= end || progressOf(bench, best) === PROGRESS.holds) break
    if (progressOf(bench, variant) <= progress) continue
    const further = getRunning(bench, variant, Math.ceil(((end - bench.runs) * 2) / 3))
    // A stub in place of a service that cannot start would only hide the reason.
    if (progressOf(bench, further) > Math.max(PROGRESS.loaded, progressOf(bench, best)))
      best = further
  }
  return best
}
