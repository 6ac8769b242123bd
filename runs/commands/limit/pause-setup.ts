/** What a search for the shortest pause works with: the user's options, and the defaults that follow from the lock. */

import { isRealCode, leaseMsOf } from '#algorithms'
import type { AnyAlgorithm, Fencing } from '#algorithms'
import type { FactKind } from '#sim'
import { InputError } from '../../engine/plan/errors.ts'
import { fencingOf } from '../../engine/plan/fencing.ts'
import type { Parameters } from '../../engine/plan/fencing.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import type { StatedOptions } from '../../engine/plan/service-options.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import type { PauseKind } from './pause-answer.ts'
import { planWith, runOfSearch } from './search-plan.ts'
import type { PlanBasis } from './search-plan.ts'

/** What the user may choose. */
export interface PauseOptions {
  readonly kind?: PauseKind | undefined
  /** The time between the read and the write; with `careful` the longest. */
  readonly workMs?: number | undefined
  /** The longest pause that the answer is about; by default 60 s, and at least two leases. */
  readonly longestMs?: number | undefined
  /** Whether the client checks its lease right before it writes. */
  readonly careful?: boolean | undefined
  readonly parameters?: Parameters | undefined
  readonly fencing?: Fencing | undefined
  readonly service?: StatedOptions | undefined
}

/** The options with their defaults. */
export interface PauseSetup extends PlanBasis {
  readonly kind: PauseKind
  /** Infinity if the lock has no lease. */
  readonly leaseMs: number
  readonly renews: boolean
  readonly workMs: number
  readonly longestMs: number
  /** The longest pause that is tried. It may be longer than asked, because the search needs a violation to start from. */
  readonly reachMs: number
}

const WORK_MS = 100
const LONGEST_MS = 60_000
const OWN_WORK_MAX_MS = 3_600_000

/**
 * Whether a client can work for two leases while another one waits, unless a model declares that. Many renew only if a parameter says so, and
 * real code counts as renewing whenever its key stays, also if the lease is in its value.
 */
const isRenewed = (basis: PlanBasis, leaseMs: number): boolean => {
  const { lock, parameters } = basis
  const isDeclared = lock.holdMaxMs?.(parametersOf(lock, parameters) as never) === Infinity
  if (lock.work !== undefined || (isDeclared && !isRealCode(lock))) return isDeclared
  const workMs = Math.ceil(2 * leaseMs)
  const workload = { startMs: [0, Math.ceil(leaseMs / 2)], workMs, retryMs: leaseMs / 10 }
  const order: string[] = []
  runOfSearch(basis.runner, planWith(basis, { clients: 2, workload }, 3 * workMs), {
    fact({ kind }) {
      if (kind === 'granted' || kind === 'releasing') order.push(kind)
    },
  })
  return order[1] === 'releasing'
}

/** How long the own work of a lock takes; undefined if it has none, or if it does not end. */
const ownWorkMs = (basis: PlanBasis): number | undefined => {
  if (basis.lock.work === undefined) return undefined
  const times = new Map<FactKind, number>()
  runOfSearch(basis.runner, planWith(basis, { clients: 1 }, OWN_WORK_MAX_MS), {
    fact: ({ kind, atMs }) => times.set(kind, atMs),
  })
  const endMs = times.get('releasing')
  return endMs === undefined ? undefined : Math.ceil(endMs - (times.get('granted') ?? 0))
}

const refuseForOwnWork = (lock: AnyAlgorithm, { workMs, careful }: PauseOptions): void => {
  if (lock.work === undefined || (workMs === undefined && careful !== true)) return
  const option = workMs === undefined ? '--careful' : '--work'
  throw new InputError(
    `${option} has no effect, because ${lock.name} does its own work; change its function work, or leave that out`,
  )
}

/**
 * Completes the options.
 *
 * @throws InputError for a commit protocol, and for options that do not fit the lock
 */
export const pauseSetupOf = (runner: Runner, options: PauseOptions): PauseSetup => {
  const { algorithm: lock } = runner
  const { whyNoLimit } = workloadOf(lock).search
  if (whyNoLimit !== undefined) throw new InputError(`${lock.name} ${whyNoLimit}`)
  refuseForOwnWork(lock, options)
  const { kind = 'pause', careful = false, parameters = {}, fencing, service } = options
  const values = parametersOf(lock, parameters)
  fencingOf(lock, values, fencing)
  const basis = { runner, lock, careful, parameters, fencing, stated: statedFor(lock, service) }
  // A lock without servers declares a lease only as a scale for scenarios.
  const leaseMs = Object.keys(lock.needs).length === 0 ? Infinity : leaseMsOf(lock, values)
  const leasesMs = leaseMs === Infinity ? 0 : Math.ceil(2 * leaseMs)
  const renews = leasesMs > 0 && isRenewed(basis, leaseMs)
  const workMs = options.workMs ?? ownWorkMs(basis) ?? (renews ? leasesMs : WORK_MS)
  const usualMs = Math.max(LONGEST_MS, leasesMs)
  const { longestMs = usualMs } = options
  return {
    ...basis,
    kind,
    leaseMs,
    renews,
    workMs,
    longestMs,
    reachMs: Math.max(usualMs, longestMs),
  }
}
