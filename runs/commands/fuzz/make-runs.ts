/** The runs of a campaign: the fixed ones of the examination, then the random ones. */

import type { AnyAlgorithm } from '#algorithms'
import { PART_RUNS, partsOf } from './campaign.ts'
import type { RunRange } from './campaign.ts'
import type { CampaignSum } from './sum.ts'
import type { WatchedCode } from './code.ts'
import { expire } from './deadline.ts'
import type { FuzzRequest } from './fuzz-request.ts'
import type { FuzzState } from './fuzz-state.ts'
import type { StatusBoard } from './fuzz-status.ts'
import type { Journal } from './journal.ts'
import { examinedBy, inOrder, isWhole, LOST_MAX, sumOfPart } from './schedule.ts'
import type { TimeLimits } from './time-limits.ts'
import type { Workers } from './workers.ts'

/** Where and how long a campaign runs. */
export interface Resources {
  readonly workers: Workers
  /** For a campaign that may end early: starting threads takes longer than its first runs. */
  readonly nearby: Workers
  readonly limits: TimeLimits
  readonly code: WatchedCode
  readonly journal: Journal | undefined
  readonly board: StatusBoard
}

/** Makes the random runs. Returns the workers for what follows them. */
const makeRuns = async (
  state: FuzzState,
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  { workers, nearby, limits, code, journal, board }: Resources,
): Promise<Workers> => {
  const { runs, signal: interrupt } = request
  const report = (): void => request.progress?.(state.progress)
  const sumOf = async (part: RunRange, by: Workers): Promise<CampaignSum> => {
    const progress = board.beginPart()
    const known = journal?.known(part)
    // The sum of a whole part does not say at which run a campaign would have ended.
    if (known !== undefined && (state.isShort || !state.endsWith(known))) return known
    const { source, wanted } = state
    const limited = by.within({ deadline: limits.runs, interrupt, progress })
    const sum = await sumOfPart(limited, algorithm, { ...part, ...wanted, source })
    const isFinal = isWhole(sum, part) || sum.lost >= LOST_MAX
    if (isFinal && journal !== undefined && (await code.edited()).length === 0)
      journal.add(part, sum)
    return sum
  }
  const runAll = (parts: Iterable<RunRange>, by: Workers): Promise<void> =>
    inOrder(parts, (part) => sumOf(part, by), {
      lanes: by.lanes,
      isOver: () => state.isOver(),
      taken(sum, part) {
        state.take(sum, part)
        board.endPart()
        // Other threads may have begun later parts.
        if (state.isFinal) expire(limits.runs)
        report()
      },
    })
  const { isShort, mayEndEarly } = state
  const begun = mayEndEarly ? Math.min(runs, PART_RUNS) : 0
  try {
    report()
    if (mayEndEarly) await runAll(partsOf({ from: 0, to: begun }, { isShort }), nearby)
    await runAll(partsOf({ from: begun, to: runs }), workers)
  } finally {
    journal?.close()
  }
  return isShort || (mayEndEarly && state.progress.runs <= begun) ? nearby : workers
}

/** Makes all runs. Returns the workers for what follows them. */
export const examineAndRun = async (
  state: FuzzState,
  algorithm: AnyAlgorithm,
  request: FuzzRequest,
  resources: Resources,
): Promise<Workers> => {
  const { workers, nearby, limits, board } = resources
  const by = (state.mayEndEarly ? nearby : workers).within({
    deadline: limits.examination,
    interrupt: request.signal,
    progress: board.examination,
  })
  board.phase = 'examination'
  const examination = examinedBy(by, algorithm, state.examining).then((examined) => {
    state.takeExamined(examined)
    board.phase = 'runs'
  })
  // Further threads need not wait, unless its result may end the campaign.
  if (state.mayEndEarly || workers.lanes === 1) await examination
  const [later] = await Promise.all([makeRuns(state, algorithm, request, resources), examination])
  return later
}
