/** The text of the progress line. */

/** What a command is doing. */
export interface Activity {
  /** The lock or the folder. */
  readonly subject?: string
  readonly phase: string
  /** What has been found so far. */
  readonly seen?: string | undefined
  /** Whether that is the sentence of a defect, which matters more than the phase. */
  readonly isDefect?: boolean
  /** Only for terminals. */
  readonly hint?: string | undefined
}

const BAR_COLUMNS = 20
/** One turn per second. */
const SPINNER = '-\\|/'

/** `1:05` for a minute and five seconds. */
export const clockOf = (seconds: number): string => {
  const whole = Math.max(0, Math.round(seconds))
  const hours = Math.floor(whole / 3_600)
  const minutes = String(Math.floor((whole % 3_600) / 60))
  const rest = String(whole % 60).padStart(2, '0')
  return hours > 0 ? `${hours}:${minutes.padStart(2, '0')}:${rest}` : `${minutes}:${rest}`
}

/** A bar for the finished share of some work, with the time that the rest will take at the same speed. */
export const shareActivity = (
  subject: string,
  share: number,
  seconds: number,
  unicode: boolean,
): Activity => {
  const full = Math.floor(share * BAR_COLUMNS)
  const [on, off] = unicode ? ['█', '░'] : ['#', '.']
  const bar = on.repeat(full) + off.repeat(BAR_COLUMNS - full)
  const left = share > 0 && share < 1 ? `  ${clockOf((seconds / share) * (1 - share))} left` : ''
  return { subject, phase: `${bar}  ${Math.floor(share * 100)} %${left}` }
}

const joined = (parts: readonly (string | undefined)[]): string =>
  parts.filter((part) => part !== undefined).join('  ')

/** The line for a terminal of this width, or else for a log. A narrow terminal loses the subject first, then the hint, then what was seen, or the phase after a defect. */
export const progressLine = (
  { subject, phase, seen, isDefect = false, hint }: Activity,
  seconds: number,
  columns: number | undefined,
): string => {
  const soFar = seen && `so far: ${seen}`
  if (columns === undefined) return joined([subject, clockOf(seconds), phase, soFar])
  const clock = `${clockOf(seconds)} ${SPINNER[Math.floor((seconds % 1) * SPINNER.length)]}`
  const main = `${clock} ${phase}`
  const lines = [
    [subject, main, soFar, hint],
    [main, soFar, hint],
    [main, soFar],
  ].map(joined)
  return (
    lines.find(({ length }) => length < columns) ??
    (isDefect ? `${clock} ${soFar}` : main).slice(0, columns - 1)
  )
}
