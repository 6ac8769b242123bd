/** The registry of faults: one line each. */

import { clock } from './clock.ts'
import { crash } from './crash.ts'
import { disk } from './disk.ts'
import { evict } from './evict.ts'
import { failover } from './failover.ts'
import type { FaultKind, FaultPlan } from './fault.ts'
import { lag } from './lag.ts'
import { message } from './message.ts'
import { partition } from './partition.ts'
import { pause } from './pause.ts'
import { refuse } from './refuse.ts'
import { shutdown } from './shutdown.ts'
import { stall } from './stall.ts'
import { stop } from './stop.ts'
import { suspend } from './suspend.ts'

export { evictingServers } from './evict.ts'
export {
  CLIENT_AIMS,
  defineFault,
  drawLength,
  drawMoment,
  drawMomentAfter,
  pickMs,
  pickOne,
  sqlServersOf,
} from './fault.ts'
export type { Aim, FaultTargets, FaultEffect, FaultKind, FaultPlan, HoldUp } from './fault.ts'
export type { Form } from './fields.ts'
export { armFaults } from './inject.ts'
export type { Injection } from './inject.ts'
export { serversWithShutdown } from './shutdown.ts'
export { durationWords, listOf, ordinalWord, whenWords } from './words.ts'

const registry = {
  pause,
  suspend,
  crash,
  partition,
  message,
  clock,
  failover,
  disk,
  stop,
  refuse,
  evict,
  shutdown,
  stall,
  lag,
}

/** Any fault that a plan can state. */
export type AnyFaultPlan = {
  [Kind in keyof typeof registry]: (typeof registry)[Kind] extends FaultKind<infer Plan>
    ? Plan
    : never
}[keyof typeof registry]

/** Every fault, by kind. Each is handed only plans of its own kind, which its schema has read. */
export const faults = registry as unknown as Readonly<
  Record<AnyFaultPlan['kind'], FaultKind<FaultPlan>>
>
