/** Shows what a command is doing while the user waits. After Ctrl-C, the results so far are still reported. */

import { printable } from '../../runs/engine/plan/printable.ts'
import { listenToHeartbeat } from '../../runs/engine/run/heartbeat.ts'
import { withoutTraps } from '../../runs/user-code/traps/traps.ts'
import { INTERRUPTED } from './io.ts'
import type { Io } from './io.ts'
import { progressLine, shareActivity } from './progress-text.ts'
import type { Activity } from './progress-text.ts'

const REDRAW_MS = 200
/** A log gets its first line after this time, and then one at this interval. */
const LOG_FIRST_MS = 10_000
const LOG_EVERY_MS = 15_000
/** A defect gets a line at once, unless the command is so young that its report may be about to follow. */
const LOG_DEFECT_MS = 2_000

/** The progress line of a command. */
export interface Progress {
  /** Keeps showing what this function returns. It gets the seconds since the command began. */
  readonly follow: (activity: (seconds: number) => Activity) => void
  /** Removes the line. */
  readonly clear: () => void
}

/** Starts the clock of a command. */
export const startProgress = ({ progress: output }: Pick<Io, 'progress'>): Progress => {
  if (output === undefined) return { follow: () => undefined, clear: () => undefined }
  const isLog = output.columns === undefined
  const beganMs = performance.now()
  let dueMs = isLog ? LOG_FIRST_MS : 0
  let lookedMs = LOG_DEFECT_MS - REDRAW_MS
  let logged: string | undefined
  let timer: NodeJS.Timeout | undefined
  const drawIfDue = (activity: (seconds: number) => Activity): void => {
    const ms = performance.now() - beganMs
    if (ms < Math.min(dueMs, lookedMs + REDRAW_MS)) return
    lookedMs = ms
    const now = activity(ms / 1_000)
    const defect = now.isDefect === true ? now.seen : logged
    if (ms < dueMs && defect === logged) return
    logged = defect
    dueMs = ms + (isLog ? LOG_EVERY_MS : REDRAW_MS)
    output.show(printable(progressLine(now, ms / 1_000, output.columns)))
  }
  return {
    follow(activity) {
      const look = (): void => withoutTraps(() => drawIfDue(activity))
      clearInterval(timer)
      timer = setInterval(look, REDRAW_MS / 2).unref()
      // No timer fires while this thread itself loads or runs a lock.
      listenToHeartbeat(look)
      if (!isLog) dueMs = 0
      look()
    },
    clear() {
      clearInterval(timer)
      listenToHeartbeat(undefined)
      if (!isLog) output.show('')
    },
  }
}

/** A campaign with a progress line that can be interrupted. */
export interface LiveCampaign extends Progress {
  /** Aborted by the first Ctrl-C. A second one ends the process. */
  readonly signal: AbortSignal
  /** Takes the finished share of the runs, from 0 to 1, for the message after an interruption. */
  readonly noteShare: (share: number) => void
  /** The same, and shows it as a bar. For work that ends with its runs. */
  readonly showShare: (subject: string, share: number) => void
  /** The exit code of the command, from that of the results. Prints a message if not everything was run. */
  readonly exitCode: (ofResults: number, isComplete?: boolean) => number
}

const interruptionText = (share: number): string => {
  if (share === 0) return 'before its first runs were done'
  return share === 1
    ? 'after its runs; the answer may be incomplete'
    : `after ${Math.floor(share * 100)} %; the output is about the runs that were done`
}

/** From now on, Ctrl-C ends only the campaigns of a command. */
export const liveCampaign = (io: Io, progress = startProgress(io)): LiveCampaign => {
  const signal = io.interrupt()
  let done = 0
  return {
    ...progress,
    signal,
    noteShare(share) {
      done = share
    },
    showShare(subject, share) {
      done = share
      progress.follow((seconds) => shareActivity(subject, share, seconds, io.unicode))
    },
    exitCode(ofResults, isComplete = done === 1) {
      progress.clear()
      if (!signal.aborted || isComplete) return ofResults
      io.err(`locksim: interrupted ${interruptionText(done)}\n`)
      return INTERRUPTED
    },
  }
}
