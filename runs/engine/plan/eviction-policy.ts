/** The eviction policy of Redis in plans and campaigns: stated, assumed, or chosen for a fault that needs one. */

import type { AnyAlgorithm } from '#algorithms'
import { servicesOf } from './lock-setup.ts'
import type { Plan } from './plan.ts'
import type { StatedOptions } from './service-options.ts'

export const NO_EVICTION = 'noeviction'

/** The policy that is tried if eviction is asked for and none is stated: it can evict any key. */
export const WORST_POLICY = 'allkeys-lru'

/** Whether the user has stated a policy that evicts keys. */
export const statesEviction = ({ eviction = NO_EVICTION }: StatedOptions): boolean =>
  eviction !== NO_EVICTION

/** Whether a lock is kept in Redis, and nothing is stated about its policy. */
export const hasUnknownPolicy = (lock: AnyAlgorithm, { eviction }: StatedOptions): boolean =>
  eviction === undefined && [...servicesOf(lock).keys()][0] === 'redis'

export const hasEviction = ({ faults }: Plan): boolean =>
  faults.some(({ kind }) => kind === 'evict')

/** The plan with this policy. */
export const withPolicy = (plan: Plan, eviction: string): Plan => ({
  ...plan,
  services: { ...plan.services, redis: { ...plan.services['redis'], eviction } },
})
