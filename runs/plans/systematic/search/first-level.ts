/** The first level of the search: which sites of a root belong to it, their phases, and the order of its runs. */

import { applied, FIRST_LEVEL_COST } from '../moves/move.ts'
import type { Move } from '../moves/move.ts'
import type { SearchRoot, SiteKind } from '../roots/root.ts'
import type { Scene } from '../scene.ts'
import type { SituationPhase } from '../situation-words.ts'
import type { AttemptSite } from './sites.ts'

/** A site with all that the search needs to know of it. */
export interface NamedSite {
  readonly kind: SiteKind
  /** Undefined for a request of a job. */
  readonly attempt?: AttemptSite
  readonly atMs: number
  readonly names: readonly string[]
  moves(): readonly Move[]
}

/** In a call with more kinds of requests, the first level has only the first and the last ones. */
const KINDS_MAX = 12
/** Of the repeated requests of a call, the first level has only the last ones. */
const REPEATED_MAX = 3

/** The order of the first level. What needs no fault also shows under many, so it comes first. */
export const ORDER = { noFault: 0, likely: 1, rare: 2, timeline: 3, limit: 4, last: 5 }
const LIKELY_COST_MAX = 3
/** Beyond this, even a move without a fault is rare: days of work, or a dozen jobs. */
const USUAL_COST_MAX = 7

export const orderOf = (move: Move, parent: Scene): number => {
  if (move.seeks !== undefined) return ORDER.limit
  if (move.cost === FIRST_LEVEL_COST) return ORDER.last
  const { faults, clocks } = applied(parent, move)
  if (move.cost <= USUAL_COST_MAX && faults === parent.faults && clocks === parent.clocks)
    return ORDER.noFault
  return move.cost <= LIKELY_COST_MAX ? ORDER.likely : ORDER.rare
}

export const firstOfEach = <Item>(
  items: readonly Item[],
  keyOf: (item: Item) => unknown,
): Item[] => {
  const seen = new Set()
  return items.filter((one) => seen.size < seen.add(keyOf(one)).size)
}

const inFocus = (sites: readonly NamedSite[], { focus = 0, turn = 0 }: SearchRoot) =>
  sites.filter(
    ({ attempt }) => attempt === undefined || (attempt.who === focus && attempt.turn === turn),
  )

/** The sites of a root that belong to the first level: the first of each name. */
export const firstSites = (sites: readonly NamedSite[], root: SearchRoot, level: number) => {
  const own = firstOfEach(inFocus(sites, root), ({ names }) => names[level] ?? names[0])
  return own.filter((site) => {
    const alike = own.filter(({ kind }) => kind === site.kind)
    const index = alike.indexOf(site)
    return Math.min(index, alike.length - 1 - index) < KINDS_MAX / 2
  })
}

/** The request that takes the lock is often not the first of its kind. Of the renewals, only the second one counts. */
export const repeatedSites = (sites: readonly NamedSite[], root: SearchRoot) => {
  const own = inFocus(sites, root)
  const first = firstOfEach(own, ({ names }) => names[0])
  const repeated = own.filter(
    (site) => site.attempt?.enteredMs !== undefined && !first.includes(site),
  )
  return (['acquire', 'renewal', 'release'] as const).flatMap((phase) => {
    const all =
      root.first?.[phase] === undefined ? [] : repeated.filter(({ kind }) => kind === phase)
    return phase === 'renewal' ? all.slice(0, 1) : all.slice(-REPEATED_MAX)
  })
}

/** A pause after the grant is another matter than one before it. */
export const phaseOf = ({ kind, attempt, atMs }: NamedSite): SituationPhase =>
  kind === 'acquire' && (attempt?.grantedMs ?? Infinity) < atMs ? 'granted' : kind
