/** The texts on the lanes of a picture, in the browser and in the terminal. */

import type { BeliefPart } from './belief-parts.ts'
import type { Disturbance } from './disturbances.ts'

const BELIEFS = {
  true: ['has the lock', 'has it'],
  shared: ['has the lock as a reader', 'reader'],
  noLonger: ['still believes it has the lock', 'still believes it'],
  notYet: ['believes it has the lock', 'believes it'],
} as const

/** What to write on a part of a belief, the longest text first. */
export const beliefTexts = ({ isTrue, wasTrue, isShared }: BeliefPart): readonly string[] =>
  BELIEFS[isTrue ? (isShared === true ? 'shared' : 'true') : wasTrue ? 'noLonger' : 'notYet']

const INSTANTS = ['clock', 'promoted', 'signal', 'refused', 'evicted'] as const

/** Whether a disturbance has no length, so that it is drawn as a mark. */
export const isInstant = (kind: Disturbance['kind']): kind is (typeof INSTANTS)[number] =>
  INSTANTS.some((one) => one === kind)

/** What a fault does to a node, in a few words. `lengthText` writes a duration. */
export const disturbanceText = (
  { kind, fromMs, toMs, byMs = 0, driftPpm = 0, stopped, error }: Disturbance,
  lengthText: (ms: number) => string,
): string => {
  switch (kind) {
    case 'paused':
    case 'suspended':
      return `${kind} ${lengthText(toMs - fromMs)}`
    case 'crashed':
      return stopped ?? 'crashed'
    case 'signal':
      return 'SIGTERM'
    case 'cut':
      return 'partitioned'
    case 'disk':
      return 'slow disk'
    case 'stall':
      return 'statement stalls'
    case 'lag':
      return 'lags'
    case 'refused':
    case 'refusing':
      return `error ${error}`
    case 'evicted':
      return 'evicts keys'
    case 'promoted':
      return 'takes over'
    case 'clock':
      if (byMs === 0) return `clock runs ${driftPpm < 0 ? 'slow' : 'fast'}`
      return `clock ${byMs > 0 ? '+' : '-'}${lengthText(Math.abs(byMs))}`
  }
}
