/** is-told: if a lock can tell its holder that it is lost, it does so within one lease after the servers answer again. This applies to leader elections, and to locks that use `lost`, `me.lost` or an AbortSignal. */

import type { AnyAlgorithm } from '#algorithms'
import { roundedDuration } from '../../plan/fault-words.ts'
import { isClient, isPlainLock } from '../../plan/lock-setup.ts'
import type { FaultSpan } from '../hindrances.ts'
import { HINTS } from '../hints.ts'
import { finalRecordOf } from '../hold-records.ts'
import { ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

/** After these faults, the holder surely hears from its servers again. */
const isNoticeable = ({ fault }: FaultSpan, isSession: boolean): boolean => {
  if (fault.kind === 'crash') return !isClient(fault.node) && fault.silent !== true
  if (fault.kind === 'refuse' || fault.kind === 'shutdown') return true
  if (fault.kind === 'message') return fault.action === 'lose' && !isSession
  return !isSession && (fault.kind === 'pause' || fault.kind === 'partition')
}

/** Clients wait longer and longer before they connect again, but no longer than this. */
const RECONNECT_MAX_MS = 6_000

const reconnectedMs = ({ fault, fromMs, toMs, lingersMs = 0 }: FaultSpan): number =>
  fault.kind === 'pause'
    ? toMs
    : toMs + lingersMs + Math.min(RECONNECT_MAX_MS, 2 * (toMs - fromMs) + 300)

const reporterOf = ({ realCode }: AnyAlgorithm): string =>
  realCode === undefined
    ? '`yield* me.lost(why)`'
    : (realCode.notes.lossReport?.by ?? 'a call of lost()')

const SILENT = { intent: 'the real lock cannot tell its holder', inModel: 'reportsLoss: false' }

export const isTold: Rule = {
  name: 'is-told',
  demand: 'a holder that has lost the lock must be told',
  lostGrant({ setup, measured, spans, facts }, { hold, revoked, excuse }, guarantee) {
    const { takesLost = false, ignoresSessionEnd = false, carrier } = measured
    const isSession = carrier === 'connection'
    if (guarantee !== 'exclusion/belief' || excuse === undefined || revoked === undefined)
      return undefined
    if (!isPlainLock(measured) || !(takesLost || ignoresSessionEnd) || !(setup.renews || isSession))
      return undefined
    if (!spans.every((span) => isNoticeable(span, isSession))) return undefined
    const { enteredMs = 0, toldMs = Infinity, releasingMs = 0 } = finalRecordOf(facts, hold)
    // A leader that keeps trying may get the lock back, and then has nothing to report.
    const back = facts.find(
      (one) =>
        one.kind === 'service-granted' && one.client === hold.client && one.atMs > revoked.atMs,
    )
    const untilMs = Math.min(toldMs, releasingMs, back?.atMs ?? Infinity)
    const overMs = Math.max(revoked.atMs, enteredMs, ...spans.map(reconnectedMs))
    if (untilMs - overMs <= setup.leaseMs) return undefined
    return {
      name: 'never-told',
      way: 'never-told',
      ...ownRequests(hold, 'work', untilMs),
      text: `${hold.client} has lost the lock, and works on for ${roundedDuration(untilMs - revoked.atMs)} without being told`,
      hint: HINTS.reportLoss(reporterOf(setup.algorithm)),
      declaration: takesLost ? undefined : SILENT,
    }
  },
}
