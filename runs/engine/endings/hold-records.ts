/** What the facts of a run say about each hold up to some time: its grant on the servers, and what its client did. */

import type { FactEvent, FactOf, Origin } from '#sim'
import type { HoldStage } from './endings.ts'

/** The beginning of the note on work that has failed. */
export const WORK_THREW = 'work threw '

/** The errors that the calls of a client's lock have thrown. */
export const errorsOfCalls = (facts: readonly FactEvent[], client: string) =>
  facts
    .filter((one) => one.kind === 'note')
    .filter(
      ({ node, text }) =>
        node === client && /^\w+ threw /.test(text) && !text.startsWith(WORK_THREW),
    )

/** One attempt to get the lock, and the hold that it led to. */
export interface HoldRecord {
  readonly name: string
  readonly client: string
  askedMs: number
  /** When the servers first granted it, and when they last granted or renewed it. */
  grantedMs?: number
  renewedMs?: number
  /** The end of its grant, unless it got the grant back. */
  revoked?: FactOf<'service-revoked'> | undefined
  /** Whether its client waits for an inner acquire. */
  isReentering?: boolean
  /** The grant that it had lost when an inner acquire got a new one. */
  outerGrant?: Pick<HoldRecord, 'renewedMs' | 'revoked'>
  /** The request of another client that last prolonged its grant. */
  prolonged?: FactOf<'service-prolonged'>
  /** When acquire returned the lock, and with what. */
  enteredMs?: number
  token?: number | undefined
  validUntilMs?: number | undefined
  isShared?: boolean | undefined
  /** When its client was told that it had lost the lock. */
  toldMs?: number
  /** Whether its work has thrown an error. */
  hasFailed?: boolean
  releasingMs?: number
  /** The end of its release, or its refusal. */
  left?: FactOf<'released'> | FactOf<'denied'>
  isCrashed?: boolean
}

/** Whether a request of the hold itself has ended its grant. */
const isGivenBack = ({ name, revoked }: HoldRecord): boolean =>
  revoked?.by?.hold === name && revoked.cause !== 'expired' && revoked.cause !== 'lost'

/** Notes a grant of the servers. `isRestored`: a server has just restarted, so no request has asked for it. */
const noteGrant = (hold: HoldRecord, atMs: number, isRestored: boolean): void => {
  const { revoked, renewedMs = atMs, isReentering = false } = hold
  if (isReentering && revoked !== undefined && !isGivenBack(hold) && !isRestored)
    hold.outerGrant ??= { renewedMs, revoked }
  // A server that restarts has the old grant again. That does not make it younger.
  if (revoked?.cause !== 'lost') hold.renewedMs = atMs
  hold.grantedMs ??= atMs
  hold.revoked = undefined
}

/** The holds of a run by name, as they were at this time. */
export const holdRecordsAt = (
  facts: readonly FactEvent[],
  untilMs: number,
): ReadonlyMap<string, HoldRecord> => {
  const holds = new Map<string, HoldRecord>()
  /** Each record before its latest grant, which may turn out to belong to another hold. */
  const ungranted = new Map<string, HoldRecord>()
  let restartedMs: number | undefined
  for (const event of facts) {
    const { atMs, node } = event
    if (atMs > untilMs) break
    if (event.kind === 'restarted') restartedMs = atMs
    if (event.kind === 'crashed') {
      for (const hold of holds.values()) if (hold.client === node) hold.isCrashed = true
    }
    if (event.kind === 'note' && event.text.startsWith(WORK_THREW)) {
      const latest = [...holds.values()].findLast(({ client }) => client === node)
      if (latest !== undefined) latest.hasFailed = true
    }
    if (!('hold' in event)) continue
    const client = 'client' in event ? event.client : node
    const hold = holds.get(event.hold) ?? { name: event.hold, client, askedMs: atMs }
    holds.set(hold.name, hold)
    switch (event.kind) {
      case 'service-granted':
        ungranted.set(hold.name, { ...hold })
        noteGrant(hold, atMs, atMs === restartedMs)
        break
      case 'service-renewed':
        hold.renewedMs = atMs
        break
      case 'service-prolonged':
        hold.prolonged = event
        break
      case 'service-revoked':
        if (event.cause === 'reassigned') {
          const { grantedMs, renewedMs, revoked } = ungranted.get(hold.name) ?? hold
          Object.assign(hold, { grantedMs, renewedMs, revoked })
        } else if (event.by !== undefined || hold.revoked?.atMs !== atMs) {
          // A second report of the same end, without its request, would hide who has caused it.
          hold.revoked = event
        }
        break
      case 'granted':
        hold.enteredMs = atMs
        hold.token = event.token
        hold.isShared = event.shared
        hold.validUntilMs = event.validUntilMs
        break
      case 'reentering':
      case 'reentered':
      case 'reentry-denied':
        hold.isReentering = event.kind === 'reentering'
        break
      case 'lost':
        hold.toldMs = atMs
        break
      case 'releasing':
        hold.releasingMs = atMs
        break
      case 'released':
      case 'denied':
        hold.left = event
        break
      default:
    }
  }
  return holds
}

/** Whether the servers have its grant. */
export const isGranted = ({ grantedMs, revoked }: HoldRecord): boolean =>
  grantedMs !== undefined && revoked === undefined

/** Whether its client is in its critical section. */
export const isWorking = ({ enteredMs, releasingMs, isCrashed }: HoldRecord): boolean =>
  enteredMs !== undefined && releasingMs === undefined && isCrashed !== true

/** A hold as the servers know it. In etcd and ZooKeeper a client may have the lock through what an earlier attempt of its own left there. */
export const withOwnGrant = (
  holds: ReadonlyMap<string, HoldRecord>,
  hold: HoldRecord,
): HoldRecord => {
  if (hold.grantedMs !== undefined) return hold
  // A wrapper that repeats failed work sends all requests for its first hold, whose grant may have expired since.
  const isRepeated = ({ hasFailed, left, revoked }: HoldRecord): boolean =>
    hasFailed === true && left?.atMs === hold.enteredMs && revoked?.by?.client !== hold.client
  const earlier = [...holds.values()].findLast(
    (one) =>
      one.client === hold.client &&
      one.grantedMs !== undefined &&
      ((one.revoked?.atMs ?? Infinity) > hold.askedMs || isRepeated(one)),
  )
  if (earlier === undefined) return hold
  const { releasingMs: _releasingMs, ...grant } = earlier
  return { ...grant, ...hold, name: earlier.name }
}

/** A hold with the end of its outer grant, if its inner release has only given back the new grant of its inner acquire. */
export const withOuterGrant = (hold: HoldRecord): HoldRecord => {
  const { outerGrant, revoked, releasingMs = Infinity } = hold
  return isGivenBack(hold) && (revoked?.atMs ?? Infinity) < releasingMs
    ? { ...hold, ...outerGrant }
    : hold
}

/** The same hold at the end of the run. */
export const finalRecordOf = (facts: readonly FactEvent[], hold: HoldRecord): HoldRecord =>
  holdRecordsAt(facts, Infinity).get(hold.name) ?? hold

/** The stage to which a request belongs. A timer that `acquire` has started acts for the work. */
export const stageOf = ({ activity }: Origin, hasEntered: boolean): HoldStage => {
  if (activity === 'releasing') return 'release'
  return hasEntered ? 'work' : 'acquire'
}
