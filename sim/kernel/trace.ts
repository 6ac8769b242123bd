/** The events of a run: facts, which the checkers read, and traffic, which only a full trace keeps. */

import * as v from 'valibot'

// The types, the parser of trace files and the JSON schema follow from the two tables. Nothing is validated during a simulation.

const text = v.string()
// JSON can write numbers that are read as infinity.
const number = v.pipe(v.number(), v.finite())
const flag = v.boolean()
/** A time that may never come: JSON has null for infinity. */
const endless = v.pipe(
  v.nullable(number),
  v.transform((ms) => ms ?? Infinity),
)

const origin = v.object({
  client: text,
  hold: text,
  /** What the client was doing when it sent the request. */
  activity: v.picklist(['opening', 'acquiring', 'holding', 'releasing']),
})

/**
 * The client and hold on whose behalf a request is made. It travels with every request, invisible to the lock. `hold` names one call of
 * acquire and, if it succeeds, the resulting hold: `client-1#2` is the second attempt of client-1. Services store it with each change and
 * never read it. From it, checkers know whose grant a server has in its data.
 */
export type Origin = Readonly<v.InferOutput<typeof origin>>

/** What a client is doing when it sends a request. */
export type Activity = Origin['activity']

const revokeCause = v.picklist([
  /** A request asked for it (`by` says whose). */
  'request',
  /** The server's own clock passed the end of the lease. */
  'expired',
  /** The session or the connection that carried the grant ended. */
  'session-ended',
  /** The server lost what it had acknowledged: a crash without disk, a failover to a replica that was behind. */
  'lost',
  /** Real code: the grant belongs to another hold in the same process, whose acquire has returned it. The server changed nothing. */
  'reassigned',
])

/** The causes that a service may state. */
export const STATED_CAUSES = revokeCause.options.filter((cause) => cause !== 'reassigned')

/** Why a server no longer has the lock granted to a client. */
export type RevokeCause = v.InferOutput<typeof revokeCause>

const decision = v.picklist(['commit', 'abort'])

/** The outcome of a transaction. */
export type Decision = v.InferOutput<typeof decision>

const decisionCause = v.picklist([
  /** Of a coordinator: the votes that it had, or lacked. Of a participant: its own vote was no. */
  'votes',
  /** Of a participant that had voted yes and then could not execute. */
  'unable',
  /** The decision of the coordinator. */
  'coordinator',
  /** A timeout ended and no other process was asked. */
  'timeout',
  /** The participants agreed without the coordinator. */
  'peer',
  /** Of a coordinator that was down: its log, or what the participants answered when it came back. */
  'recovery',
])

/** Why a process decided as it did. */
export type DecisionCause = v.InferOutput<typeof decisionCause>

const hold = {
  /** The attempt that asks for the lock or has it: `client-1#2` is the second attempt of client-1. */
  hold: text,
}
const owner = { client: text, hold: text }
/** The fencing token, if the lock issues one. */
const token = v.exactOptional(number)
const releaseOutcome = v.picklist(['ok', 'not-held', 'unknown'])
const lockWait = v.object({
  ...hold,
  /** The statement that waits. */
  statement: text,
  /** The number of its request. */
  message: v.exactOptional(number),
  /** What it waits for: `the row (id)=(1) of tickets`, `advisory lock 7`. */
  lock: text,
  /** The table, if that is a row. */
  table: v.exactOptional(text),
  /** Set if the check of a foreign key asks for the lock. */
  isForeignKey: v.exactOptional(flag),
  /** Set if an exclusion constraint has found that row. */
  isExclusion: v.exactOptional(flag),
})

/** A statement in the cycle of a deadlock. */
export type LockWait = Readonly<v.InferOutput<typeof lockWait>>

const ofFault = {
  fault: number,
  /** The kind of the fault. */
  what: text,
  text,
}

/**
 * Facts, by kind: everything that a checker can read. `node` of the event is the client, the server whose change caused the fact, the
 * store, or the node that a fault affects. The trace hash numbers the kinds in this order: add new ones at the end.
 */
export const FACTS = {
  /** The client asks for the lock. */
  acquiring: {
    ...hold,
    /** The due time for which it asks, if work is due at certain times. */
    dueMs: v.exactOptional(number),
  },
  /** `acquire` returned a grant: from here on the client believes that it holds the lock. */
  granted: {
    ...hold,
    token,
    /** End of the validity that the client computed, on its own `validityClock`; null if it never ends. */
    validUntilMs: v.exactOptional(endless),
    validityClock: v.exactOptional(v.picklist(['wall', 'monotonic'])),
    /** The latest due time by its wall clock, if work is due at certain times. */
    dueMs: v.exactOptional(number),
    /** Set for a reader of a read/write lock, who may hold it together with other readers. */
    shared: v.exactOptional(flag),
  },
  /** `acquire` returned without the lock. */
  denied: hold,
  /** The client's own clock passed `validUntilMs` (stated by the world; the client need not have looked). */
  'validity-ended': hold,
  /** The client was told that it no longer holds the lock. */
  lost: {
    ...hold,
    /** How the client learned it. */
    why: text,
  },
  /** The client begins to release the lock. */
  releasing: hold,
  /** `release` returned: it worked, there was nothing of this client to release, or the answer never came. */
  released: { ...hold, outcome: releaseOutcome },
  /** The client noticed that its lease had expired, and did not write. */
  'write-skipped': { ...hold, why: text },
  /** The client has read the protected counter. */
  'read-returned': { ...hold, value: number },
  /** The client could not read the protected counter. */
  'read-failed': { ...hold, why: text },
  /** The client sends its write to the store. */
  'write-sent': { ...hold, value: number },
  /** The store acknowledged the write. */
  'write-acknowledged': { ...hold, value: number },
  /** The store refused the write. */
  'write-refused': { ...hold, why: text },
  /** The write timed out: it may have happened. */
  'write-unknown': hold,
  /** The client has done all its rounds. */
  finished: {},
  /** A note from the lock's own code. */
  note: { text },
  /** The servers' data now grant the lock to this hold. */
  'service-granted': owner,
  /** A request of the holder changed what the servers have of its grant: mostly it renewed its lease. */
  'service-renewed': owner,
  /** The servers' data no longer grant the lock to this hold. */
  'service-revoked': {
    ...owner,
    cause: revokeCause,
    /** The request that did it, if `cause` is `request`. */
    by: v.exactOptional(origin),
  },
  /** The store answered a read. */
  'store-read': { ...owner, token, value: number, what: v.exactOptional(text) },
  /** The store applied a write. */
  'store-written': {
    ...owner,
    token,
    value: number,
    /** The previous value. */
    before: number,
    /** The request, where the holder's own code sent one: `POST /charges at payments`. Each counts as one write. */
    what: v.exactOptional(text),
  },
  /** The store refused an operation because of its token. */
  'store-refused': {
    ...owner,
    operation: v.picklist(['read', 'write']),
    token,
    /** The highest token that the store had seen. */
    highest: number,
  },
  /** Fault number `fault` of the plan took effect. */
  'fault-began': ofFault,
  /** Fault number `fault` of the plan ended. */
  'fault-ended': ofFault,
  /** The node is paused. */
  paused: {
    /** Whether the monotonic clock stops as well, as on a suspended machine. */
    clocksStop: flag,
  },
  /** The node runs again. */
  resumed: {},
  /** The process of the node crashed, or ended in another way. */
  crashed: {
    /** A loss of power: the peers' connections are not reset. */
    silent: flag,
    losesDisk: v.exactOptional(flag),
    /** The reason, if the process ended by itself (a supervisor restarts it) or was stopped. */
    why: v.exactOptional(text),
    /** Set if the reason is an error in a timer or a promise of the lock, which no caller could catch. */
    inBackground: v.exactOptional(flag),
    /** How it ended, if it was asked to: within its grace period, or by SIGKILL. */
    stopped: v.exactOptional(v.picklist(['exited', 'killed'])),
  },
  /** The process of the node was started again. */
  restarted: {},
  /** The wall clock was set, or its rate changed. */
  'clock-changed': { byMs: number, driftPpm: number },
  /** A replica became the primary. */
  promoted: { insteadOf: text },
  /** The holder asks for the lock again. */
  reentering: hold,
  /** The holder got the lock again; `token` is that of the inner grant. */
  reentered: { ...hold, token },
  /** The holder did not get the lock again. */
  'reentry-denied': hold,
  /** The holder began to release the inner grant. It still holds the outer one. */
  'leaving-inner': hold,
  /** The release of the inner grant returned. */
  'left-inner': { ...hold, outcome: releaseOutcome },
  /** A hold has got its position in the lock's queue. */
  queued: owner,
  /** A hold has left the lock's queue. */
  unqueued: owner,
  /** A coordinator began a transaction. `hold` is the name of the transaction in this and the following kinds. */
  'transaction-began': hold,
  /** A participant voted. `client` is the coordinator. */
  voted: {
    ...owner,
    vote: v.picklist(['yes', 'no']),
    /** Whether it keeps its row locked from here on until it has decided. */
    locked: flag,
  },
  /** A participant knows that all have voted yes. It holds its lock, if it did not before. */
  'pre-committed': owner,
  /** A process decided, for good. */
  decided: { ...owner, decision, cause: decisionCause },
  /** The outcome that the coordinator reported to its application. */
  'transaction-ended': { ...hold, outcome: v.picklist(['committed', 'aborted', 'unknown']) },
  /** A request of another client moved the end of this hold's lease further away. */
  'service-prolonged': {
    ...owner,
    /** The request that did it. */
    by: origin,
  },
  /** The process of the node got SIGTERM. */
  stopping: {},
  /** The client no longer asks for the lock: its process is going to end, or its script gives up. */
  withdrew: {},
  /** The wall clock of the client has reached a due time (stated by the world; the client may be paused or busy). */
  due: { dueMs: number },
  /** In a run without faults, the work of real code makes no progress. */
  'work-blocked': {
    ...hold,
    /** What it waits for. */
    on: text,
    /** Whether a timeout has ended the wait, and with it the work. */
    timedOut: flag,
  },
  /** In a run without faults, a job has failed, because its transaction did not see the write of an earlier holder. */
  'stale-read': hold,
  /** The `setup` of an operation is over, and its clients start. */
  'data-prepared': {
    /** The Redis servers in which it has left keys. */
    filled: v.array(text),
    /** The message of its error, if it threw. */
    why: v.exactOptional(text),
  },
  /** The client calls `job(n)` of an operation. `hold` names that job in this and the following kinds. */
  'job-began': { ...hold, n: number },
  /** A process of an operation is about to send a request, in the words of its protocol. */
  'job-asks': {
    ...hold,
    to: text,
    text,
    /** The line of the code that sends it. Full traces only. */
    source: v.exactOptional(text),
  },
  /** The job returned or threw. */
  'job-ended': {
    ...hold,
    n: number,
    /** If it threw: `failed` before any fault, `unknown` after one. */
    outcome: v.picklist(['ok', 'failed', 'unknown']),
    /** The beginning of its value as JSON, or the message of its error. */
    text,
    /** The SQLSTATEs with which its statements have failed, in order. */
    codes: v.exactOptional(v.array(text)),
    /** Set if PostgreSQL aborted it in a deadlock, and it did not try again. It is the first, and each waits for the next. */
    deadlock: v.exactOptional(v.array(lockWait)),
  },
  /** A job has given a key of Redis its first TTL. */
  'key-leased': { ...owner, key: text, ttlMs: number },
  /** That key is gone. */
  'key-ended': {
    ...owner,
    key: text,
    ttlMs: number,
    cause: revokeCause,
    /** The request that removed it. */
    by: v.exactOptional(origin),
  },
  /** All jobs have ended, or none gets on. locksim now ends the processes of the clients. */
  'jobs-over': {},
  /** The invariant has judged the data. */
  'data-checked': {
    /** Its message, if it failed. */
    why: v.exactOptional(text),
    /** The line of the assertion that failed. */
    source: v.exactOptional(text),
    /** Set if it fails only because the outcome of a job is unknown. */
    forgetsUnknown: v.exactOptional(flag),
    /** Set instead if it may just as well demand that the work of such a job is finished or undone. */
    dependsOnUnknown: v.exactOptional(flag),
    /** If it has waited or tried to write: when it had its result. Later requests belong to calls with other outcomes. */
    actedUntilMs: v.exactOptional(number),
  },
  /** The `invariant` of a model has failed for the first time, after a step of this server or peer. */
  'invariant-failed': {
    /** Its message, if it has given one. */
    why: v.exactOptional(text),
    /** The request that the server has handled in that step, if it was one. */
    by: v.exactOptional(origin),
    /** Set if the handler of a peer has failed instead: it has thrown an error, or entered although its node does not wait. */
    handler: v.exactOptional(v.picklist(['threw', 'entered'])),
  },
  /** The counter of work in the lock's transaction has changed without a write, because a server lacks commits. */
  'store-reset': { value: number, before: number },
  /** locksim has given up waiting for the invariant of an operation. */
  'invariant-unended': {
    waitedMs: number,
    /** The line of its latest request if that is known, or else the line at which it begins. */
    source: v.exactOptional(text),
    /** That request. */
    request: v.exactOptional(text),
  },
} as const satisfies EventTable

const sent = { message: number, to: text }
const received = { message: number, from: text }
const body = v.exactOptional(v.unknown())
/** A field without a value was deleted, or is undefined. */
const changes = v.array(v.object({ field: text, value: body }))

/** What else happens, by kind: messages, clock readings, sleeps, and the grants of each server. Kept in full traces only. */
export const TRAFFIC = {
  /** A node sent a request. */
  'request-sent': {
    ...sent,
    body,
    /** The line of the lock's code that sent it, e.g. `my-lock.ts:12`, if it is in a file. */
    source: v.exactOptional(text),
  },
  /** The request arrived. */
  'request-arrived': received,
  /** The receiver answered. */
  'reply-sent': { ...sent, body },
  /** The answer arrived. */
  'reply-arrived': received,
  /** The caller stopped waiting for the answer. */
  'timed-out': received,
  /** A request or reply was lost. */
  'message-lost': { ...sent, why: text },
  /** A request or reply arrives later. */
  'message-delayed': { ...sent, byMs: number },
  /** A request or reply arrives twice. */
  'message-duplicated': sent,
  /** A message that a service pushed to a client. */
  'push-arrived': { from: text, body },
  /** A message from another server of the same service. */
  'peer-arrived': {
    from: text,
    body,
    /** When it was sent; only for a service of your own. */
    sentMs: v.exactOptional(number),
  },
  /** That message has changed these fields in the state of a server of your own. */
  'state-changed': { fields: v.array(v.object({ field: text, text })) },
  /** A peer has run one of its handlers. */
  'peer-stepped': {
    /** `timer` is `receive` for a timer. */
    handler: v.picklist(['start', 'request', 'release', 'receive', 'timer']),
    /** For `receive`: the number of the message, and its sender. */
    message: v.exactOptional(number),
    from: v.exactOptional(text),
    body,
    /** The fields of its state that have changed, with their new values; for `start`, all fields. */
    changes,
    /** The messages that it has sent to other nodes, each with the line that sent it, if that is in a file. */
    sent: v.array(v.object({ ...sent, body, source: v.exactOptional(text) })),
    /** The timers that it has set. */
    timers: v.exactOptional(v.array(v.object({ ms: number, body }))),
    /** Set if it has called `enter`. */
    enters: v.exactOptional(flag),
    /** The line at which it has entered the critical section or thrown an error, if it is in a file. */
    source: v.exactOptional(text),
  },
  /** A node read one of its clocks. */
  'clock-read': { clock: v.picklist(['wall', 'monotonic']), valueMs: number },
  /** A process slept; null is forever. */
  slept: { ms: endless },
  /** The data of this one server now grant the lock to this hold, or the end of its grant has changed. */
  'server-granted': {
    ...owner,
    /** True time at which the grant ends unless it is renewed; null if it never ends by itself, left out if the server does not know. */
    untilMs: v.exactOptional(endless),
  },
  /** The data of this one server no longer grant the lock to this hold. */
  'server-revoked': owner,
} as const satisfies EventTable

/** Fields of events, by kind. */
export type EventTable = Readonly<Record<string, v.ObjectEntries>>

type EventsOf<Table extends EventTable> = {
  readonly [Kind in keyof Table]: { readonly kind: Kind } & Readonly<
    v.InferOutput<v.ObjectSchema<Table[Kind], undefined>>
  >
}

type Facts = EventsOf<typeof FACTS>

/** Everything that a checker can read. */
export type Fact = Facts[keyof Facts]

/** Events that are not facts. */
export type Traffic = EventsOf<typeof TRAFFIC>[keyof typeof TRAFFIC]

/** Facts about the protected store. `node` is the store; `client` and `hold` say whose operation it was. */
export type StoreFact = Facts['store-read' | 'store-written' | 'store-refused']

/** Facts about atomic commitment. `node` is the participant or coordinator that says so. */
export type CommitFact = Facts[
  | 'transaction-began'
  | 'voted'
  | 'pre-committed'
  | 'decided'
  | 'transaction-ended']

/** Where and when: the fields that every event has. */
export const STAMP = {
  /** True time, which no node ever sees. */
  atMs: v.pipe(number, v.minValue(0)),
  /** Where it happened. */
  node: text,
  /** The node's wall clock, where it differs from true time. Full traces only. */
  wallMs: v.exactOptional(number),
} as const

export type Stamp = Readonly<v.InferOutput<v.ObjectSchema<typeof STAMP, undefined>>>

/** A fact with its place and time: what checkers see. */
export type FactEvent = Stamp & Fact
/** One line of a full trace. */
export type TraceEvent = Stamp & (Fact | Traffic)
export type FactKind = Fact['kind']
export type EventKind = TraceEvent['kind']

/** Every kind of fact, in the order by which the trace hash numbers them. */
export const FACT_KINDS = Object.keys(FACTS) as readonly FactKind[]

/** The fact event of one kind, with its own fields. */
export type FactOf<Kind extends FactKind> = Extract<FactEvent, { readonly kind: Kind }>
