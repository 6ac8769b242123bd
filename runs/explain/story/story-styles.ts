/** How stories and pictures show each kind of run. A saved trace has no workload, so its kind selects the style. */

import type { RunKind } from '../../engine/plan/run-kinds.ts'
import type { Rank } from './highlights.ts'
import { rankForData, rankForProgress } from './jobs/job-rank.ts'
import { jobRowsOf } from './jobs/job-rows.ts'
import { nearMissOf } from './near-miss.ts'
import { jobSpansOf } from './picture/job-spans.ts'
import { operationsOf } from './picture/operations.ts'
import type { Row } from './rows.ts'
import type { Story } from './story.ts'

interface StoryStyle {
  /** The rows in the brief report of a run, and the sentences below its picture. */
  readonly briefRows: number
  /** With fewer rows than this, the cause would be missing. */
  readonly fewestRows: number
  readonly keyMoments: number
  /** Whether its guarantees come from a documentation. */
  readonly hasClaims?: boolean
  /** Whether a shortened story says how many rows it leaves out. */
  readonly countsLeftOut?: boolean
  /** Whether the whole story has all that the proof of a checker would say. */
  readonly isProof?: boolean
  readonly nearMissOf?: typeof nearMissOf
  /** Rewrites the general rows. */
  readonly rowsOf?: typeof jobRowsOf
  /** Ranks its rows, if not by the holds that clash. `waitEnd` is the row at which a wait was too long. */
  readonly rankOf?: (rows: readonly Row[], waitEnd: number | undefined) => Rank
  /** The participants of a diagram, if not the nodes. */
  readonly participantsOf?: (rows: readonly Row[]) => readonly string[]
  /** The lane of a row in a picture, if not that of its actor. */
  readonly laneOf?: (row: Row) => string | undefined
  /** What a picture shows of the work: the reads and writes of the store, or whole jobs. */
  readonly operationsOf?: typeof operationsOf
  readonly jobSpansOf?: typeof jobSpansOf
}

const OF_HOLDS = {
  fewestRows: 5,
  briefRows: 9,
  keyMoments: 8,
  hasClaims: true,
  nearMissOf,
  operationsOf,
}

const STYLES: Readonly<Record<RunKind, StoryStyle>> = {
  lock: OF_HOLDS,
  protocol: OF_HOLDS,
  operation: {
    // It has no legend, and mostly one line per row.
    briefRows: 14,
    fewestRows: 11,
    keyMoments: 12,
    countsLeftOut: true,
    isProof: true,
    rowsOf: jobRowsOf,
    rankOf: (rows, end) => (end === undefined ? rankForData : rankForProgress(rows, end)),
    participantsOf: (rows) => [
      ...new Set([...rows.flatMap((row) => row.actor || []), 'invariant']),
    ],
    laneOf: ({ client }) => client,
    jobSpansOf,
  },
}

export const storyStyleOf = ({ lock }: Story['setup']): StoryStyle => STYLES[lock.kind]
