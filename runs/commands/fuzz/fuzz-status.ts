/** What a running `fuzz` campaign is doing right now, and what it has seen. */

import { guaranteeNames } from '#checkers'
import type { GuaranteeName } from '#checkers'
import { makeProgress, readProgress } from '../../engine/run/job-progress.ts'
import type { JobProgress } from '../../engine/run/job-progress.ts'
import type { FuzzState } from './fuzz-state.ts'

/** The phases of a campaign, in their order. The last two alternate. */
export type FuzzPhase = 'audit' | 'examination' | 'runs' | 'probes' | 'shrinking' | 'repair'

/** A campaign at one moment. */
export interface FuzzStatus {
  readonly phase: FuzzPhase
  /** The run or the counterexample in progress, counted from 1, and their number. */
  readonly nth: number
  readonly of: number
  /** What the result would have if the campaign were interrupted now. */
  readonly violated: readonly GuaranteeName[]
  readonly hasDefect: boolean
}

/** Follows the jobs of a campaign. */
export class StatusBoard {
  phase: Exclude<FuzzPhase, 'repair'> = 'runs'
  /** The sweep of an operation counts its runs here. */
  readonly examination = makeProgress()
  private readonly state: FuzzState
  /** The parts whose sums the campaign has not taken yet, in the order of their runs. */
  private readonly parts: JobProgress[] = []
  private readonly shrinking = new Set<JobProgress>()
  private shrunk = 0
  private toShrink = 0

  constructor(state: FuzzState) {
    this.state = state
  }

  beginPart(): JobProgress {
    const progress = makeProgress()
    this.parts.push(progress)
    return progress
  }

  /** The campaign has taken the sum of the oldest part. */
  endPart(): void {
    this.parts.shift()
  }

  /** So many further counterexamples are made next. */
  expectShrinking(count: number): void {
    this.toShrink += count
    if (count > 0) this.phase = 'shrinking'
  }

  /** Follows the job that makes one counterexample. */
  async followShrinking<Made>(job: (progress: JobProgress) => Promise<Made>): Promise<Made> {
    const progress = makeProgress()
    this.shrinking.add(progress)
    const made = await job(progress)
    this.shrinking.delete(progress)
    this.shrunk++
    return made
  }

  now(): FuzzStatus {
    const { violated, hasDefect } = this.state.seen
    // An interruption drops the parts after the oldest.
    const [oldest] = this.parts
    const bits = oldest === undefined ? 0 : readProgress(oldest, 'violated')
    const { phase, done, of } = this.step()
    return {
      phase,
      nth: Math.min(done + 1, of),
      of,
      violated: guaranteeNames.filter(
        (name, bit) => violated.includes(name) || (bits >> bit) % 2 === 1,
      ),
      hasDefect,
    }
  }

  private step(): { readonly phase: FuzzPhase; readonly done: number; readonly of: number } {
    const { phase, parts, shrinking, shrunk } = this
    if (phase === 'examination')
      return { phase, done: readProgress(this.examination, 'runs'), of: Infinity }
    if (phase !== 'shrinking') {
      const { runs, of } = this.state.progress
      return {
        phase,
        done: parts.reduce((sum, part) => sum + readProgress(part, 'runs'), runs),
        of,
      }
    }
    const isRepair = [...shrinking].some((job) => readProgress(job, 'isTryingFix') === 1)
    return { phase: isRepair ? 'repair' : phase, done: shrunk, of: this.toShrink }
  }
}
