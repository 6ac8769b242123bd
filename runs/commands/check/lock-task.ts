/** The task of checking one lock, and its result. */

import type { VerdictName } from '#checkers'
import type { Plan } from '../../engine/plan/plan.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import type { Examined, SearchSummary } from '../../explain/examine/examined.ts'
import type { LockCode } from '../../files/lock-code.ts'
import type { LockRecord } from '../../files/record-file.ts'
import type { Budget, CheckDifference, Rechecked } from './differences.ts'
import type { RecordedLock } from './folder.ts'
import type { LockUpdate } from './new-record.ts'
import type { SinceRecord } from './since-record.ts'
import type { SearchedOperation } from '../diff/job-failures.ts'
import type { Unrepeatable } from '../fuzz/smallest.ts'
import type { CampaignSum } from '../fuzz/sum.ts'

/** One lock to check. */
export interface LockTask extends RecordedLock {
  /** Files and packages that have changed since its counterexamples were recorded, as text. This alone is not a difference. */
  readonly edits: readonly string[]
  readonly budget: Budget
  /** What has changed, if another version of locksim wrote its record. */
  readonly sinceRecord: SinceRecord | undefined
  /** Whether only its seed or number of runs differs from its record. */
  readonly hasOnlyOtherRuns: boolean
  /** Whether to collect new results for recording, instead of differences. */
  readonly update: boolean
}

/** The runs of a check. */
export interface CheckRuns {
  readonly files: readonly Rechecked[]
  readonly sum: CampaignSum
  readonly examined: Examined
  /** The plan of a random run. */
  readonly planOf: (run: number) => Plan
  readonly explain: (failure: FailingRun) => Finding | Unrepeatable
}

/** The result for one lock. */
export interface LockCheck extends Pick<LockTask, 'algorithm' | 'budget' | 'edits' | 'recordPath'> {
  readonly files: readonly Rechecked[]
  /** The verdict on each guarantee, from the counterexamples and the random runs together. */
  readonly verdicts: Readonly<Record<string, VerdictName>>
  /** The recorded verdicts; undefined if there are none. */
  readonly recorded: LockRecord['guarantees'] | undefined
  /** The code with which they were recorded. */
  readonly recordedCode?: LockCode | undefined
  readonly differences: readonly CheckDifference[]
  /** Changes that do not fail the check, a sentence each: new tokens, a new limit, a defect that is gone or was hidden. */
  readonly notes: readonly string[]
  /** What real code has read besides its sources, and what its verdicts do not cover. */
  readonly caveats?: readonly string[]
  /** The guesses on which its verdicts rest. */
  readonly conditions?: readonly string[] | undefined
  /** The number of its systematic runs. */
  readonly systematicRuns?: number
  /** What its systematic runs have tried. */
  readonly search?: SearchSummary
  /** Only for an operation: its sweep, and all its failures. */
  readonly operation?: SearchedOperation
  /** Set if its record has no digests of the code. */
  readonly needsUpdate?: true
  /** Set if nothing was run, because the cache had this result. */
  readonly isCached?: true
  readonly update: LockUpdate | undefined
}

/** What the runs of a lock or an operation show. `judgeRuns` compares or records it. */
export interface Judgement extends Pick<LockCheck, 'verdicts' | 'operation' | 'needsUpdate'> {
  /** Why the runs prove too little to pass, or to be recorded. */
  readonly doubts?: readonly CheckDifference[]
  compare(): Pick<LockCheck, 'differences' | 'notes'>
  makeUpdate(): LockUpdate
}
