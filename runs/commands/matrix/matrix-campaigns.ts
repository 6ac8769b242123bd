/** The matrix: every lock under every fault class. The number of threads does not affect it. */

import type { AnyAlgorithm } from '#algorithms'
import type { Keeping } from '../../engine/runner/kept-packages.ts'
import type { FaultClass } from '../../plans/random/classes/index.ts'
import { partsOf } from '../fuzz/campaign.ts'
import type { RunRange } from '../fuzz/campaign.ts'
import type { Campaign, MatrixRow } from './cells.ts'
import { addSum, emptySum } from '../fuzz/sum.ts'
import type { CampaignSum } from '../fuzz/sum.ts'
import type { ClassOverrides } from '../../plans/scenarios/index.ts'
import { inOrder, LOST_MAX, sumOfPart } from '../fuzz/schedule.ts'
import { openWorkers, searchKeptOrFresh } from '../fuzz/workers.ts'
import type { IsolateOption } from '../fuzz/workers.ts'

export interface MatrixRequest extends IsolateOption {
  readonly algorithms: readonly AnyAlgorithm[]
  readonly faultClasses: readonly FaultClass[]
  /** Runs for each lock and fault class. */
  readonly seeds: number
  readonly firstSeed: number
  readonly workers: number
  readonly overrides?: ClassOverrides
  /** Seeds that are known to fail. They are run as well, and summed up separately. */
  readonly recordedSeeds?: (algorithm: AnyAlgorithm, fault: FaultClass) => readonly number[]
  /** Called for each lock, in order, when its row is complete. */
  readonly row?: (row: MatrixRow) => void
  /** Called after each part of the runs, with the finished share. */
  readonly progress?: (share: number) => void
  /**
   * If aborted, no further runs begin, and those that have begun are finished. The rows then contain only what was run:
   * fewer runs in the last class, and no further classes and locks.
   */
  readonly signal?: AbortSignal
}

/** Some runs of one lock under one class. */
interface Part {
  readonly algorithm: AnyAlgorithm
  readonly fault: FaultClass
  readonly runs: RunRange
}

/** The sum of some runs, and that of the recorded seeds that were run with them. */
interface PartSums {
  readonly sum: CampaignSum
  readonly recorded: CampaignSum
}

const emptySums = (): PartSums => ({ sum: emptySum(), recorded: emptySum() })

const rowOf = (algorithm: AnyAlgorithm, sums: ReadonlyMap<FaultClass, PartSums>): MatrixRow => ({
  algorithm,
  campaigns: [...sums].map(([fault, { sum, recorded }]): Campaign => {
    const { skip } = sum
    const result = skip === undefined ? sum : undefined
    return { fault, result, skip, ...(recorded.runs > 0 && { recorded }) }
  }),
})

const runRows = async (
  {
    algorithms,
    faultClasses,
    seeds,
    firstSeed,
    overrides = {},
    recordedSeeds = () => [],
    signal,
    ...request
  }: MatrixRequest,
  keeping: Keeping,
  rows: MatrixRow[],
): Promise<void> => {
  const ranges = [...partsOf({ from: firstSeed, to: firstSeed + seeds })]
  const parts = algorithms.flatMap((algorithm) =>
    faultClasses.flatMap((fault) => ranges.map((runs): Part => ({ algorithm, fault, runs }))),
  )
  const ofOneLock = faultClasses.length * ranges.length
  const givenUp = new Set<AnyAlgorithm>()
  let sums = new Map<FaultClass, PartSums>()
  let done = 0

  const endRow = (algorithm: AnyAlgorithm): void => {
    if (sums.size === 0) return
    const row = rowOf(algorithm, sums)
    sums = new Map()
    rows.push(row)
    request.row?.(row)
  }
  const take = (part: PartSums, { algorithm, fault }: Part): void => {
    // Parts that were running when a lock was given up are dropped, because they depend on the number of threads.
    if (!givenUp.has(algorithm)) {
      const { sum, recorded } = sums.get(fault) ?? emptySums()
      addSum(sum, part.sum)
      addSum(recorded, part.recorded)
      sums.set(fault, { sum, recorded })
      if (sum.lost >= LOST_MAX) givenUp.add(algorithm)
    }
    if (++done % ofOneLock === 0) endRow(algorithm)
    request.progress?.(done / parts.length)
  }

  const workers = openWorkers(algorithms, request.workers).within({ keeping })
  const sumsOf = async ({ algorithm, fault, runs }: Part): Promise<PartSums> => {
    if (givenUp.has(algorithm)) return emptySums()
    const sumOf = (range: RunRange): Promise<CampaignSum> =>
      sumOfPart(workers, algorithm, { ...range, source: { under: fault.name, ...overrides } })
    const recorded = emptySum()
    // With the first part of a class, so that an interrupted class has them too.
    for (const seed of runs.from === firstSeed ? recordedSeeds(algorithm, fault) : []) {
      if (seed >= runs.from && seed < runs.to) continue
      addSum(recorded, await sumOf({ from: seed, to: seed + 1 }))
    }
    return { sum: await sumOf(runs), recorded }
  }
  try {
    await inOrder(parts, sumsOf, {
      lanes: workers.lanes,
      isOver: () => signal?.aborted === true,
      taken: take,
    })
  } finally {
    await workers.close()
  }
  const reached = parts[done]?.algorithm
  if (reached !== undefined) endRow(reached)
}

/** Runs the matrix. The rows are in the order of the locks, whichever runs finish first. */
export const runMatrix = async (request: MatrixRequest): Promise<readonly MatrixRow[]> => {
  const rows: MatrixRow[] = []
  await searchKeptOrFresh(request, (keeping) =>
    runRows({ ...request, algorithms: request.algorithms.slice(rows.length) }, keeping, rows),
  )
  return rows
}
