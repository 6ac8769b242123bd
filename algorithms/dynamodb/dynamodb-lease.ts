/** The awslabs DynamoDB lock client: heartbeats change an item's version; if it stays the same, others take the lock. */

import { monotonic, post, receive, sleep, spawn, stop } from '#sim'
import type { DynamoDbTable, Process, ServiceClients, Task } from '#sim'
import { defineAlgorithm } from '../algorithm.ts'
import type { Client, Grant, Outsider } from '../algorithm.ts'
import { dynamodbOwners } from '../holders.ts'
import { count, duration, flag } from '../parameters.ts'
import type { ParameterValues } from '../parameters.ts'

const README = 'awslabs/amazon-dynamodb-lock-client 1.4.0 README.md, "How we handle clock skew"'
const SOURCE =
  'awslabs/amazon-dynamodb-lock-client 1.4.0 AmazonDynamoDBLockClient.java, LockItem.java'
const SDK = 'AWS SDK for Java 2 (2026), DynamoDbRetryPolicy.java, SdkHttpConfigurationOption.java'

const parameters = {
  leaseMs: duration(
    20_000,
    'how long the version must stay unchanged before another client may take the item',
  ),
  heartbeatMs: duration(5_000, 'how often the background thread changes the version'),
  refreshMs: duration(1_000, 'how often a waiting client reads the item'),
  patienceMs: duration(1_000, 'how long acquire waits, plus one lease if the item is taken'),
  skipWait: flag(
    false,
    'return at once if the item is taken, unless an earlier call saw the same version more than a lease ago ' +
      '(shouldSkipBlockingWait)',
  ),
  remembers: flag(
    true,
    'whether a call of acquire knows what earlier calls saw; false for a process that is started for each attempt',
  ),
  consistentRead: flag(true, 'read the item consistently, as the library always does'),
  sdkAttempts: count(
    4,
    'how often the AWS SDK for Java 2 sends a request that gets no answer (9 before its retry rules of November 2026)',
  ),
  attemptTimeoutMs: duration(30_000, 'how long the SDK waits for each answer (its read timeout)'),
  deleteOnRelease: flag(true, 'delete the item on release; otherwise mark it isReleased'),
  serialised: flag(true, 'a release waits until a running heartbeat of the same item has ended'),
  adoptOwn: flag(
    false,
    'take an item whose version this process itself tried to write, instead of waiting for a lease; the library does not do that',
  ),
  acceptAttempted: flag(
    false,
    'a heartbeat also accepts the versions of earlier heartbeats that got no answer; the library does not do that',
  ),
  sessionMonitorMs: duration(
    0,
    'report the lock as lost when no heartbeat succeeded for this long, before the lease expires (safeTimeWithoutHeartbeat); 0: never',
  ),
}

/** What a client last saw of an item, and when, by its own monotonic clock. */
interface Sighting {
  readonly version: string
  readonly atMs: number
  readonly leaseMs: number
}

/** An item that this client holds. */
interface Held extends Grant {
  version: string
  /** Versions of heartbeats that got no answer. */
  attempted: readonly string[]
  validUntilMs: number
  readonly validityClock: 'monotonic'
  lookedUpAtMs: number
  /** Whether a heartbeat for it is in progress. */
  beating: boolean
  monitor: Task | undefined
}

interface Session {
  readonly owner: string
  readonly table: DynamoDbTable
  /** The item that the background thread sends heartbeats for. */
  held: Held | undefined
  /** What an earlier call saw of another client's item. */
  seen: Sighting | undefined
  /** Versions that this process tried to write, and when. A grant clears them. */
  readonly tried: Map<string, number>
  /** Gets a message when a heartbeat has ended. */
  readonly beaten: ReturnType<ServiceClients['dynamodb']['mailbox']>
}

type Values = ParameterValues<typeof parameters>
type Me = Client<{ dynamodb: 1 }, Session>

const isOver = ({ atMs, leaseMs }: Sighting, nowMs: number): boolean => nowMs - atMs > leaseMs

/** One heartbeat: writes a new version if the item still has the last one. */
function* sendHeartbeat(
  me: Outsider<{ dynamodb: 1 }>,
  session: Session,
  held: Held,
  values: Values,
): Process {
  const { leaseMs, acceptAttempted } = values
  const atMs = yield* monotonic()
  if (atMs - held.lookedUpAtMs > leaseMs) {
    session.held = undefined
    return
  }
  const version = me.token()
  const versions = acceptAttempted ? [held.version, ...held.attempted] : held.version
  const where = { owner: session.owner, version: versions }
  const updated = yield* session.table.update(
    me.lock,
    { version, leaseMs },
    { exists: true, where },
  )
  if (updated.ok) {
    held.version = version
    held.attempted = []
    held.lookedUpAtMs = atMs
    held.validUntilMs = atMs + leaseMs
  } else if (me.services.dynamodb.isConditionFailed(updated)) session.held = undefined
  else if (updated.why === 'timeout') held.attempted = [...held.attempted, version]
}

/** The background thread: runs as long as the process. */
function* heartbeats(me: Outsider<{ dynamodb: 1 }>, session: Session, values: Values): Process {
  for (;;) {
    const beganAtMs = yield* monotonic()
    const { held } = session
    if (held !== undefined) {
      held.beating = true
      yield* sendHeartbeat(me, session, held, values)
      held.beating = false
      yield* post(session.beaten, true)
    }
    const tookMs = (yield* monotonic()) - beganAtMs
    yield* sleep(Math.max(values.heartbeatMs - tookMs, 0))
  }
}

/** The session monitor: reports the lock as lost when the last successful heartbeat is too long ago. */
function* watchOver(me: Me, held: Held, safeMs: number): Process {
  for (;;) {
    const leftMs = held.lookedUpAtMs + safeMs - (yield* monotonic())
    if (leftMs <= 0) break
    yield* sleep(leftMs)
  }
  yield* me.lost('no heartbeat got through for too long')
}

/** The grant for an accepted put. The lease counts from before the put was sent. */
function* grant(me: Me, version: string, atMs: number, values: Values): Process<Held> {
  const held: Held = {
    version,
    attempted: [],
    validUntilMs: atMs + values.leaseMs,
    validityClock: 'monotonic',
    lookedUpAtMs: atMs,
    beating: false,
    monitor: undefined,
  }
  me.session.held = held
  me.session.tried.clear()
  if (values.sessionMonitorMs > 0) {
    held.monitor = yield* spawn('session monitor', watchOver(me, held, values.sessionMonitorMs))
  }
  return held
}

/**
 * No absolute time is stored: each client checks by its own monotonic clock whether the version changes, so only
 * the rates of clocks matter. A holder that is paused for longer than its lease finds out only if it checks.
 * Versions have no order, so there is no fencing token.
 */
export const dynamodbLease = defineAlgorithm({
  name: 'dynamodb-lease',
  summary: 'DynamoDB item with a version; taken over when the version is unchanged for a lease',
  sources: [SOURCE, README, SDK],
  steps: [
    'Acquire: read the item consistently. If there is none, put one with a random version, on condition that there is still none.',
    'If there is one, remember its version and the time on our own monotonic clock, and read it again every second.',
    'If the version has not changed for the lease that the item names, put our own item, on condition that the version is still the same.',
    'Hold: a background thread writes a new version every few seconds, on condition that the item still has our last one. The work is not told when that fails, unless `sessionMonitorMs` is set (off by default).',
    'Release: delete the item, on condition that owner and version are still ours.',
  ],
  useWhen:
    'To coordinate work among machines that use DynamoDB anyway, if running it twice is rare and harmless. Not when it must never run twice: there is no token that a store could check.',
  claims: [
    {
      guarantee: 'exclusion/validity',
      from: `${README}: machines may disagree about what time it is. It does not cover a clock that stops`,
    },
    { guarantee: 'deadlock-freedom', from: README },
    { guarantee: 'ownership', from: SOURCE },
  ],
  assumes: ['steady-clocks'],
  needs: { dynamodb: 1 },
  parameters,
  gives: () => ({ token: false, validity: true }),
  leaseMs: ({ leaseMs }) => leaseMs,
  ttlParameter: () => ({ name: 'leaseMs', renewal: 'heartbeatMs' }),
  holdMaxMs: () => Infinity,

  *open(me, values): Process<Session> {
    const { dynamodb } = me.services
    const session: Session = {
      // A unique name for every process, such as host name and UUID.
      owner: me.token(),
      table: dynamodb.table(values.sdkAttempts, values.attemptTimeoutMs),
      held: undefined,
      seen: undefined,
      tried: new Map<string, number>(),
      beaten: dynamodb.mailbox(),
    }
    yield* spawn('heartbeats', heartbeats(me, session, values))
    return session
  },

  *acquire(me, values): Process<Held | undefined> {
    const { leaseMs, refreshMs, skipWait, consistentRead, adoptOwn, remembers } = values
    const { session } = me
    const { table, owner } = session
    const beganAtMs = yield* monotonic()
    let { patienceMs } = values
    let seen: Sighting | undefined
    if (!remembers) session.seen = undefined

    for (;;) {
      const read = yield* table.get(me.lock, consistentRead)
      const nowMs = yield* monotonic()
      if (read.ok) {
        const found = read.value
        let mayTake:
          | { readonly exists: boolean; readonly where?: Record<string, string | true> }
          | undefined
        if (found === undefined) mayTake = { exists: false }
        else if (found.isReleased === true) mayTake = { exists: true, where: { isReleased: true } }
        else {
          const version = found.version as string
          const triedAtMs = session.tried.get(version)
          if (adoptOwn && triedAtMs !== undefined)
            return yield* grant(me, version, triedAtMs, values)
          const sighting = { version, atMs: nowMs, leaseMs: found.leaseMs as number }
          if (skipWait) {
            if (session.seen?.version !== version) session.seen = sighting
            if (!isOver(session.seen, nowMs)) return undefined
            seen = session.seen
          }
          // The holder has the item for at least one lease.
          if (seen === undefined) patienceMs += sighting.leaseMs
          if (seen?.version !== version) seen = sighting
          if (isOver(seen, nowMs)) mayTake = { exists: true, where: { version } }
        }
        if (mayTake !== undefined) {
          const version = me.token()
          const atMs = yield* monotonic()
          session.tried.set(version, atMs)
          const written = yield* table.put(me.lock, { owner, version, leaseMs }, mayTake)
          // If another client was faster, or no answer came, read the item again.
          if (written.ok) return yield* grant(me, version, atMs, values)
        }
      }
      if ((yield* monotonic()) - beganAtMs > patienceMs) return undefined
      yield* sleep(refreshMs)
    }
  },

  *release(me, held, { deleteOnRelease, serialised }) {
    const { session } = me
    if (serialised) while (held.beating) yield* receive(session.beaten)
    session.held = undefined
    if (held.monitor !== undefined) yield* stop(held.monitor)
    const condition = { exists: true, where: { owner: session.owner, version: held.version } }
    const released = deleteOnRelease
      ? yield* session.table.delete(me.lock, condition)
      : yield* session.table.update(me.lock, { isReleased: true }, condition)
    if (released.ok) return 'ok'
    return me.services.dynamodb.isConditionFailed(released) ? 'not-held' : 'unknown'
  },

  holders: ({ dynamodb }, lock) =>
    dynamodbOwners(dynamodb, lock, ({ isReleased }) => isReleased !== true),
})
