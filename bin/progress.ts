/** The progress line of a campaign. After Ctrl-C, the results so far are still reported. */

import { numeral } from '#checkers'
import { INTERRUPTED } from './io.ts'
import type { Io } from './io.ts'

const BAR_COLUMNS = 20
/** For terminals that do not report their width. */
const COLUMNS_DEFAULT = 80

/** The progress of a campaign. */
export interface Progress {
  /** From 0 to 1. */
  readonly share: number
  /** Finished runs, and guarantees that they violated, if known. */
  readonly runs?: number
  readonly found?: number
}

/** A campaign with a progress line that can be interrupted. */
export interface LiveCampaign {
  /** Aborted by the first Ctrl-C. A second one ends the process. */
  readonly signal: AbortSignal
  /** Updates the line, if there is a terminal. */
  readonly show: (lock: string, progress: Progress) => void
  /** Removes the line, before other output and at the end. */
  readonly clear: () => void
  /** The exit code of the command, from that of the results. Prints a message if not everything was run. */
  readonly exitCode: (ofResults: number, isComplete?: boolean) => number
}

/** `1:05` for a minute and five seconds. */
export const clockOf = (seconds: number): string => {
  const whole = Math.max(0, Math.round(seconds))
  const hours = Math.floor(whole / 3_600)
  const minutes = String(Math.floor((whole % 3_600) / 60))
  const rest = String(whole % 60).padStart(2, '0')
  return hours > 0 ? `${hours}:${minutes.padStart(2, '0')}:${rest}` : `${minutes}:${rest}`
}

/** The progress line. `seconds` is the elapsed time. */
export const progressLine = (
  lock: string,
  { runs, share, found }: Progress,
  seconds: number,
  unicode: boolean,
): string => {
  const full = Math.floor(share * BAR_COLUMNS)
  const [on, off] = unicode ? ['█', '░'] : ['#', '.']
  const isShrinking = share === 1 && found !== undefined && found > 0
  return [
    lock,
    on.repeat(full) + off.repeat(BAR_COLUMNS - full),
    `${Math.floor(share * 100)} %`,
    ...(runs !== undefined && seconds > 0 ? [`${numeral(Math.round(runs / seconds))} runs/s`] : []),
    ...(found === undefined ? [] : [`${found} found`]),
    ...(isShrinking ? ['shrinking'] : []),
    ...(share > 0 && share < 1 ? [`${clockOf((seconds / share) * (1 - share))} left`] : []),
  ].join('  ')
}

/** Starts the progress line for the campaigns of a command. */
export const liveCampaign = async ({
  live,
  unicode,
  err,
  interrupt,
}: Io): Promise<LiveCampaign> => {
  const signal = interrupt()
  // Loaded only for a terminal, because it takes time. To hide the cursor, it would listen for Ctrl-C.
  const update =
    live === undefined
      ? undefined
      : (await import('log-update')).createLogUpdate(live, { showCursor: true })
  let done = 0
  let lock: string | undefined
  let beganMs = performance.now()
  let runsBefore = 0
  const clear = (): void => update?.clear()
  return {
    signal,
    clear,
    show(name, progress) {
      done = progress.share
      const { runs = 0 } = progress
      if (name !== lock) {
        if (lock !== undefined) beganMs = performance.now()
        lock = name
        // A campaign that was resumed from a folder already has runs.
        runsBefore = runs
      }
      const fresh =
        progress.runs === undefined ? progress : { ...progress, runs: runs - runsBefore }
      const line = progressLine(name, fresh, (performance.now() - beganMs) / 1_000, unicode)
      update?.(line.slice(0, (live?.columns || COLUMNS_DEFAULT) - 1))
    },
    exitCode(ofResults, isComplete = done === 1) {
      clear()
      if (!signal.aborted || isComplete) return ofResults
      err(
        done === 0
          ? 'locksim: interrupted before its first runs were done\n'
          : `locksim: interrupted after ${Math.floor(done * 100)} %; the output is about the runs that were done\n`,
      )
      return INTERRUPTED
    },
  }
}

/** Shows a word on a terminal during work whose end is not known. Ctrl-C ends the process. */
export const whileShowing = async <Result>(
  word: string,
  { live }: Io,
  work: () => Promise<Result>,
): Promise<Result> => {
  live?.write(`${word}...\r`)
  try {
    return await work()
  } finally {
    live?.clearLine(0)
  }
}
