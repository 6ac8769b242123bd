/** A situation: what a run of the first level tries, without its times and requests. It means the same for every version of a lock. */

import type { MoveName, RootName, SituationPhase } from './situation-words.ts'

export interface Situation {
  readonly root: RootName
  /** Left out for the root's own run. */
  readonly move?: {
    readonly name: MoveName
    readonly variant: string | number | undefined
    readonly phase: SituationPhase
  }
}

/** `alone, lost, release`. Records store it, so it changes only with `EXAMINATION_EDITION`. Variants that are only numbered share one. */
export const situationName = ({ root, move }: Situation): string => {
  if (move === undefined) return root
  const { name, variant, phase } = move
  return [root, typeof variant === 'string' ? `${name} ${variant}` : name, phase].join(', ')
}
