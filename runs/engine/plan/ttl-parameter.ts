/** The parameter that is the TTL of a lock, and its value for a time. */

import type { AnyAlgorithm, TtlParameter } from '#algorithms'
import { isRealCode } from '#algorithms'
import { inMs } from '#checkers'
import { InputError } from './errors.ts'
import type { Parameters } from './fencing.ts'
import { describeValue } from './issues.ts'
import { parametersOf } from './resolve.ts'

/** A parameter with one of these names needs no declaration. In the order of preference. */
const USUAL_NAMES: readonly string[] = ['ttlMs', 'leaseMs', 'sessionTimeoutMs']

const usualName = ({ parameters }: AnyAlgorithm): string | undefined =>
  USUAL_NAMES.find((name) => Object.hasOwn(parameters, name))

/** The TTL of a lock. */
export interface Ttl extends TtlParameter {
  readonly unitMs: number
  /** Its present value. */
  readonly ms: number
}

const namesOf = ({ parameters }: AnyAlgorithm): string =>
  Object.keys(parameters).join(', ') || 'none'

const declaredBy = (lock: AnyAlgorithm, parameters: Parameters): TtlParameter | undefined => {
  if (lock.ttlParameter === undefined) return undefined
  const declared = lock.ttlParameter(parameters as never) as TtlParameter | undefined
  const names = [declared?.name, ...(declared?.renewal === undefined ? [] : [declared.renewal])]
  for (const name of names) {
    if (typeof parameters[name ?? ''] === 'number') continue
    throw new InputError(
      `ttlParameter() of ${lock.name}: found ${describeValue(name ?? declared)}, expected { name: '…' } with the name of a duration or a count; its parameters are: ${namesOf(lock)}`,
    )
  }
  return declared
}

/**
 * The TTL of a lock with these parameters; undefined if no parameter sets it.
 *
 * @throws InputError if the lock declares a parameter that it does not have
 */
export const ttlOf = (lock: AnyAlgorithm, given: Parameters): Ttl | undefined => {
  const parameters = parametersOf(lock, given)
  const name = usualName(lock)
  const declared = declaredBy(lock, parameters) ?? (name === undefined ? undefined : { name })
  if (declared === undefined) return undefined
  const { unitMs = 1 }: TtlParameter = declared
  return { ...declared, unitMs, ms: unitMs * Number(parameters[declared.name]) }
}

/**
 * The parameter that `--ttl` sets, with its value. A usual name comes before the declared one: for Redisson, `--ttl` is the lease that the
 * caller sets, which turns the watchdog off.
 *
 * @throws InputError if the lock has no such parameter, or counts in larger units
 */
export const ttlSetting = (lock: AnyAlgorithm, ms: number, given: Parameters): Parameters => {
  const usual = usualName(lock)
  if (usual !== undefined) return { [usual]: ms }
  const ttl = ttlOf(lock, given)
  if (ttl === undefined) {
    const hint = isRealCode(lock)
      ? 'it is real code: change the TTL there'
      : `its parameters are: ${namesOf(lock)}`
    throw new InputError(`${lock.name} has no TTL to set; ${hint}`)
  }
  const { name, unitMs } = ttl
  if (unitMs === 1 || ms % unitMs === 0) return { [name]: ms / unitMs }
  throw new InputError(
    `--ttl: found ${inMs(ms)}, expected a multiple of ${inMs(unitMs)}, the unit of ${name} in ${lock.name}`,
  )
}
