/** What can be changed in a plan with simple controls: its lease, fencing and faults, as far as the lock allows. */

import { leaseMsOf } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { faults, whenWords } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { ttlOf } from '../../engine/plan/ttl-parameter.ts'
import { inSeconds } from '../../engine/plan/fault-words.ts'
import { settingsForFencing } from '../../engine/plan/fencing.ts'
import type { Parameters } from '../../engine/plan/fencing.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { priceWarnings } from '../../engine/plan/priced-settings.ts'
import { lockSetupOf, withClients } from '../../engine/run/resolve-plan.ts'
import type { RunSetup } from '../../engine/run/setup.ts'
import { workloadOf } from '../../engine/workloads/index.ts'

/** A moment at which a fault can begin, in words: `after client-1 had read the store`. */
interface AimText {
  readonly node: string
  readonly event: string
  readonly nth?: number
  readonly text: string
}

/** A fault of the plan in words. */
interface FaultText {
  readonly text: string
  /** The event or step that it waits for, without the delay after it; missing if it begins at a time. */
  readonly after?: string
  /** Whether it had an effect in this run. */
  readonly tookEffect: boolean
}

/** The controls for a plan. */
export interface Controls {
  /** The lease, and the parameter that sets it; missing if the lock has none. */
  readonly lease?: { readonly parameter: string; readonly ms: number }
  /** Missing for a commit protocol, which has no store, and for a lock whose store compares values instead of tokens. */
  readonly fencing?: {
    readonly isOn: boolean
    /** Parameters that the lock needs to give tokens; missing if it cannot give any. */
    readonly parameters?: Readonly<Record<string, boolean | string>>
    /** What these parameters cost, if the lock has declared that. */
    readonly price?: string
  }
  /** Whether the lock needs due times, or can have them; missing if it cannot. */
  readonly due?: 'needed' | 'possible'
  readonly faults: readonly FaultText[]
  readonly aims: readonly AimText[]
}

const STEP_MS = 1_000

/** The parameter that sets the lease as the others are now: of a lock with a watchdog, that of the watchdog. */
const leaseOf = (lock: AnyAlgorithm, parameters: Parameters): Controls['lease'] => {
  const leaseWith = (changed: Parameters): number => leaseMsOf(lock, { ...parameters, ...changed })
  const ms = leaseWith({})
  const ttl = ttlOf(lock, parameters)
  const names = [...(ttl === undefined ? [] : [ttl.name]), ...Object.keys(lock.parameters)]
  // A lock may round its lease to whole seconds.
  const isNear = (value: unknown): boolean =>
    value === ms || (typeof value === 'number' && value > 0 && Math.abs(value - ms) < STEP_MS)
  const parameter = names.find(
    (name) => isNear(parameters[name]) && leaseWith({ [name]: ms + STEP_MS }) === ms + STEP_MS,
  )
  return parameter === undefined ? undefined : { parameter, ms }
}

const withoutDelay = (at: Exclude<AnyFaultPlan['at'], number>): string =>
  whenWords({ ...at, afterMs: 0 }).replace(/^right /, '')

/** More would make a list too long to choose from. */
const CLIENTS_MAX = 8

const aimsOf = (algorithm: AnyAlgorithm, parameters: Parameters, plan: Plan): Controls['aims'] => {
  const setup = lockSetupOf(algorithm, parameters, plan.servers)
  const targets = withClients(setup, Math.min(plan.clients, CLIENTS_MAX))
  const aims = workloadOf(algorithm).plans.aims(targets)
  return aims.map((aim) => ({ ...aim, text: withoutDelay(aim) }))
}

/** The controls for the plan of a run. */
export const controlsOf = (
  algorithm: AnyAlgorithm,
  plan: Plan,
  { lock, fencing }: RunSetup,
  landed: readonly number[],
): Controls => {
  const { parameters } = lock
  const {
    clients: { stores },
    settings,
  } = workloadOf(algorithm)
  const { refusal } = workloadOf(algorithm, { due: { everyMs: STEP_MS } })
  const lease = leaseOf(algorithm, parameters)
  const needed = settingsForFencing(algorithm, parameters)
  const [price] = priceWarnings(algorithm, { ...parameters, ...needed })
  return {
    ...(lease === undefined ? {} : { lease }),
    ...(stores.length === 0 || fencing === 'compare'
      ? {}
      : {
          fencing: {
            isOn: fencing !== 'off',
            ...(needed === undefined ? {} : { parameters: needed }),
            ...(needed === undefined || price === undefined ? {} : { price }),
          },
        }),
    ...(refusal === undefined && { due: settings?.due ? 'needed' : 'possible' }),
    faults: plan.faults.map((fault, index) => ({
      text: inSeconds(faults[fault.kind].text(fault)),
      ...(typeof fault.at === 'number' ? {} : { after: withoutDelay(fault.at) }),
      tookEffect: landed.includes(index),
    })),
    aims: aimsOf(algorithm, parameters, plan),
  }
}
