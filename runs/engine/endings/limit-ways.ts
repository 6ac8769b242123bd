/** The ways in which a correct lock meets the limits of its kind, each with its words. */

import type { AnyAlgorithm } from '#algorithms'
import { isNewService, servicesOf } from '../plan/lock-setup.ts'
import type { Ending, EndingName } from './endings.ts'

interface Way {
  readonly name: EndingName
  /** What happens, in the present tense. `hasDisk`: a crash alone loses no data. */
  readonly what: (servers: string, hasDisk: boolean) => string
}

const WAYS = {
  repeated: { name: 'repeated', what: () => 'a fault can make due work run twice' },
  missed: { name: 'missed', what: () => 'a fault can make all clients miss due work' },
  'overlaps-next': { name: 'late', what: () => 'work lasts until the next due time' },
  'long-work': { name: 'long-work', what: () => 'a job takes longer than the lease' },
  paused: { name: 'late', what: () => 'a client is paused until its lease ends' },
  delayed: { name: 'late', what: () => 'a write arrives after its lock has ended' },
  'waits-for-standby': { name: 'late', what: () => 'a commit waits long for its standby' },
  'slow-takeover': { name: 'late', what: () => 'the lock is taken over too slowly' },
  connection: { name: 'connection', what: () => 'the connection of the holder breaks' },
  aborted: { name: 'connection', what: () => "an error ends the holder's transaction" },
  'cut-off': { name: 'cut-off', what: (servers) => `the holder cannot reach ${servers}` },
  forgets: {
    name: 'forgets',
    what: (servers, hasDisk) =>
      `${servers} ${hasDisk ? 'loses its disk' : 'restarts without its data'}`,
  },
  'own-server-forgets': {
    name: 'forgets',
    what: (servers) => `${servers} restarts and forgets the lock`,
  },
  'member-forgets': {
    name: 'forgets',
    what: (servers) => `servers of ${servers} lose their disks`,
  },
  'unsafe-commit': { name: 'forgets', what: (servers) => `${servers} loses its last commits` },
  unlogged: { name: 'forgets', what: (servers) => `${servers} loses its unlogged tables` },
  evicted: { name: 'evicted', what: () => 'redis is full and evicts keys' },
  failover: { name: 'failover', what: () => 'a replica is promoted in a failover' },
  'two-primaries': { name: 'failover', what: () => 'two primaries accept writes' },
  'waits-for-old-leader': { name: 'failover', what: () => 'a client waits for a replaced leader' },
  clock: { name: 'clock', what: () => 'a clock jumps or is wrong' },
  'dead-connection': { name: 'stuck', what: () => 'the machine of the holder loses power' },
  'half-open': { name: 'stuck', what: () => 'a broken connection seems to be alive' },
  'waits-for-dead-server': {
    name: 'stuck',
    what: (servers) => `workers keep waiting after ${servers} has lost power`,
  },
  'waits-for-dead-database': {
    name: 'stuck',
    what: () => 'clients wait for a server that lost power',
  },
  'tcp-backoff': { name: 'stuck', what: () => 'TCP retries late after a power loss' },
  'cancelled-unlock': { name: 'cancelled', what: () => 'an unlock is cancelled, which is rare' },
  pooler: { name: 'setting', what: () => 'a pooler shares sessions (PgBouncer)' },
  'pooler-refuses': { name: 'setting', what: () => 'PgBouncer: "unsupported startup parameter"' },
  setting: { name: 'setting', what: (servers) => `${servers} runs with a special setting` },
  unfair: { name: 'unfair', what: () => 'other clients keep getting the lock first' },
  reordered: { name: 'reordered', what: () => 'messages are reordered' },
  duplicated: { name: 'duplicated', what: () => 'a message is duplicated' },
  lost: { name: 'lost', what: () => 'a message is lost' },
  crashed: { name: 'crashed', what: () => 'a node crashes' },
} as const satisfies Readonly<Record<string, Way>>

/** The failures of an operation. */
const JOB_WAYS = {
  'job-race': { name: 'race', what: () => 'nothing fails' },
  'job-deadlock': { name: 'race', what: () => 'nothing fails' },
  'job-interrupted': {
    name: 'interrupted',
    what: () => 'a connection breaks or a process crashes',
  },
  'job-late': { name: 'late', what: () => 'a job or its request is held up for long' },
  'job-forgets': { name: 'forgets', what: () => 'a server restarts without its locks' },
  'job-evicted': WAYS.evicted,
  'job-failover': WAYS.failover,
  'job-clock': WAYS.clock,
} as const satisfies Readonly<Record<string, Way>>

const ALL_WAYS = { ...WAYS, ...JOB_WAYS }

/** One of the ways to a limit. */
export type WayName = keyof typeof WAYS

/** The ending to which this way leads. */
export const endingBy = (
  way: keyof typeof ALL_WAYS,
  parties: Pick<Ending, 'client'> = {},
): Ending => ({
  name: ALL_WAYS[way].name,
  way,
  ...parties,
})

/** What happens: "client-1 renews the lock of client-2", "redis restarts without its data". */
export const endingText = (algorithm: AnyAlgorithm, ending: Ending): string => {
  const { way, breach, situation } = ending
  if (breach !== undefined) return breach.text
  if (situation !== undefined) return situation
  const [first] = servicesOf(algorithm).values()
  const { what }: Way = ALL_WAYS[way as WayName]
  const hasDisk =
    first !== undefined && (first.service.name === 'sql' || isNewService(first.service))
  return what(first?.service.nodeName ?? 'the server', hasDisk)
}
