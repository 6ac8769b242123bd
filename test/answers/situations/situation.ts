/** A situation whose correct verdicts are known: a sentence, the verdicts with the reason, and a plan that creates the situation. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName, VerdictName } from '#checkers'
import type { FactEvent, FactKind } from '#sim'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import type { Plan, PlanInput } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import type { ExitCode } from '../../../runs/engine/run/outcome.ts'

/** An event of a node, e.g. `client-1 store-written`: of a client, one of its holds (`client-1#2`), or a server. */
export type Sighting = `${string} ${FactKind}`

/** One row of the table, including the fields of a plan. */
export interface Situation extends Omit<PlanInput, 'format' | 'algorithm'> {
  readonly when: string
  readonly held?: readonly GuaranteeName[]
  readonly violated?: readonly GuaranteeName[]
  readonly untested?: readonly GuaranteeName[]
  readonly notOffered?: readonly GuaranteeName[]
  /** The reason. It follows from the situation, not from a run. */
  readonly because: string
  /** The exit code of `locksim run`, if the row checks it. */
  readonly exits?: ExitCode
  /** `redis-set-px` if left out. */
  readonly lock?: string | AnyAlgorithm
  /** Events that must happen in this order. Otherwise the plan does not show the situation. */
  readonly shows: readonly Sighting[]
  /** Events that must not happen. */
  readonly never?: readonly Sighting[]
}

/** The lease of the locks in the table, unless a row changes it. */
export const LEASE_MS = 10_000

/** The lock of a situation. */
export const lockOf = ({ lock = 'redis-set-px' }: Situation): AnyAlgorithm =>
  typeof lock === 'string' ? algorithmNamed(lock) : lock

/** Fields of a row that do not belong to its plan. */
const ABOUT: ReadonlySet<string> = new Set<keyof Situation>([
  'when',
  'held',
  'violated',
  'untested',
  'notOffered',
  'because',
  'exits',
  'lock',
  'shows',
  'never',
])

/** The plan of a row. By default client-1 takes the lock for a second, and client-2 requests it meanwhile. */
export const planOf = (situation: Situation): Plan =>
  parsePlan({
    ...Object.fromEntries(Object.entries(situation).filter(([field]) => !ABOUT.has(field))),
    format: PLAN_FORMAT,
    algorithm: lockOf(situation).name,
    workload: { startMs: [0, 100], workMs: 1_000, ...situation.workload },
  })

/** The expected verdicts, by guarantee. */
export const truthOf = ({
  held = [],
  violated = [],
  untested = [],
  notOffered = [],
}: Situation): Partial<Record<GuaranteeName, VerdictName>> =>
  Object.fromEntries([
    ...violated.map((guarantee) => [guarantee, 'violated']),
    ...held.map((guarantee) => [guarantee, 'held']),
    ...untested.map((guarantee) => [guarantee, 'untested']),
    ...notOffered.map((guarantee) => [guarantee, 'not offered']),
  ])

const isSeen = (event: FactEvent, sighting: Sighting): boolean => {
  const [who, kind] = sighting.split(' ')
  if (event.kind !== kind) return false
  const client = 'client' in event ? event.client : event.node
  return who === client || ('hold' in event && who === event.hold)
}

/** The events that did not happen in their order. */
export const missingFrom = (
  facts: readonly FactEvent[],
  sightings: readonly Sighting[],
): readonly Sighting[] => {
  let next = 0
  return sightings.filter((sighting) => {
    const found = facts.findIndex((event, index) => index >= next && isSeen(event, sighting))
    if (found >= 0) next = found + 1
    return found < 0
  })
}
