/** Times as first screens and pages write them. Full reports have the exact ones. */

import { numeral } from '#checkers'

/** `15 s`, `1.5 s`, `20 ms`, `2.1 ms`. */
export const shortTime = (ms: number): string => {
  if (ms >= 1_000) return `${numeral(Math.round(ms / 100) / 10)} s`
  return `${numeral(ms < 10 ? Math.round(ms * 10) / 10 : Math.round(ms))} ms`
}

/** It works on finished text, because proofs, errors and the notes of a lock exist only as text. */
export const withShortTimes = (text: string): string =>
  text
    .replace('restarts after 0 ms', 'restarts at once')
    .replace(/\b(\d[\d,]*(?:\.\d+)?) ms\b/g, (_exact, digits: string) =>
      shortTime(Number(digits.replaceAll(',', ''))),
    )

/** Keeps each time on one line with its unit. Such a time is no longer rounded by `withShortTimes`. */
export const withUnbrokenTimes = (text: string): string =>
  text.replaceAll(/(?<=\d) (?=m?s\b)/g, '\u00A0')

/** A column of times. Those that would look the same get their ms. */
export const distinctTimes = (times: readonly number[]): readonly string[] => {
  const whole = times.map(Math.round)
  return whole.map((ms) =>
    whole.some((other) => other !== ms && shortTime(other) === shortTime(ms))
      ? `${numeral(Math.floor(ms / 1_000))}.${String(ms % 1_000).padStart(3, '0')} s`
      : shortTime(ms),
  )
}
