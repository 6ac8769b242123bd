/** The right answers on the operations of this folder. They are model-labelled; `whole-operations.search` runs each on a real server. */

import { join } from 'node:path'

type Truth = 'red' | 'warned of' | 'green'

/** `statements#seat` as the path of its module. */
export const referenceTo = (name: string): string =>
  join(import.meta.dirname, name.replace(/#|$/, '.sim.mjs$&'))

const withRepairs = (file: string, names: readonly string[], truth: Truth = 'red') =>
  names.flatMap(
    (name) =>
      [
        [`${file}#${name}`, truth],
        [`${file}#${name}Fixed`, 'green'],
      ] as const,
  )

const afterPublicCode = (truth: Truth, names: string) =>
  names.split(' ').map((name) => [`public/${name}`, truth] as const)

export const POSTGRES_TRUTH: Readonly<Record<string, Truth>> = Object.fromEntries([
  ...withRepairs('statements', [
    'seat',
    'tryLock',
    'unlogged',
    'quota',
    'stamp',
    'twoKeys',
    'missingRow',
    'doubleBooking',
  ]),
  ...withRepairs('statements', ['claim'], 'warned of'),
  ...withRepairs('deadlocks', [
    'bulk',
    'joined',
    'keyOrder',
    'upgrade',
    'unordered',
    'overlapping',
    'sameStay',
  ]),
  ...withRepairs('replica', ['stale']),
  ...withRepairs('times', ['millis', 'key', 'cursor']),
  ['times#micros', 'green'],
  ...withRepairs('lag', ['readers']),
  ['lag#caughtUp', 'green'],
  ['lag#tooEarly', 'red'],
  ['lag#wrongReplica', 'red'],
  ['lag#onlyReceived', 'red'],
  ['statements#laterPair', 'red'],
  ['deadlocks#recorded', 'red'],
  ['deadlocks#skipped', 'red'],
  ['deadlocks#rethrown', 'red'],
  ['deadlocks#parallel', 'red'],
  ['replica#unnamed', 'warned of'],
  ['deadlocks#retried', 'green'],
  ['deadlocks#impatient', 'green'],
  ['deadlocks#mixedStay', 'green'],
  ...afterPublicCode(
    'red',
    'booking-kit money-credits money-refill outbox-orders queue-push queue-steps',
  ),
  ...afterPublicCode(
    'green',
    'booking-class booking-limit money-posting outbox-cursor outbox-streams queue-broker',
  ),
])
