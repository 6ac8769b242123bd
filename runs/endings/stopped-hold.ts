/** Whether a lock gave up its grant because of SIGTERM, while its holder still worked. */

import type { WayName } from './endings.ts'
import type { HoldRecord } from './hold-records.ts'
import type { FailedRun, Revoked } from './lost-grant.ts'

/** Whether the process of a client had got SIGTERM by this time, and still ran. */
export const isStoppingAt = ({ facts }: FailedRun, client: string, untilMs: number): boolean =>
  facts.findLast(
    ({ node, kind, atMs }) =>
      node === client && atMs <= untilMs && (kind === 'stopping' || kind === 'crashed'),
  )?.kind === 'stopping'

const followsSignal = (run: FailedRun, { client, atMs }: Revoked): boolean =>
  run.nature.reactsToStop && isStoppingAt(run, client, atMs)

/** Whether the holder's process released the lock after the signal, and before the end of the work. */
export const isReleasedOnSignal = (
  run: FailedRun,
  { client, releasingMs = Infinity }: HoldRecord,
  revoked: Revoked,
): boolean =>
  revoked.by?.client === client && revoked.atMs < releasingMs && followsSignal(run, revoked)

/** Ways in which a grant ends although no fault kept its holder from keeping it. */
const UNEXCUSED: readonly WayName[] = ['no-renewal', 'renewal-stopped', 'idle-connection']

/** The way to name instead of the usual one, if the signal explains it. */
export const withSignal = (run: FailedRun, revoked: Revoked, usual: WayName): WayName => {
  if (!UNEXCUSED.includes(usual) || !followsSignal(run, revoked)) return usual
  if (revoked.cause === 'session-ended') return 'closed-on-signal'
  return run.nature.renews ? 'heartbeat-ends' : usual
}
