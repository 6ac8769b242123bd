/** The contract of a rule: what every correct lock does, judged on the holds that the facts fold to. */

// Rules see no traffic, so they cost nothing in runs that hold; the evidence comes from one more
// run with a full trace. A rule needs a violated guarantee, which is why the systematic runs have a
// rival that asks for the lock.

import type { GuaranteeName } from '#checkers'
import type { FactEvent, FactOf } from '#sim'
import { given } from '../../plan/defaults.ts'
import type { Breach, Ending, HoldStage } from '../endings.ts'
import type { FailedRun } from '../failed-run.ts'
import { holdRecordsAt, stageOf } from '../hold-records.ts'
import type { HoldRecord } from '../hold-records.ts'
import type { LongWait } from '../kept-grant.ts'
import type { LostGrant } from '../lost-grant.ts'

/** What a rule says about a run that breaks it. */
export type Broken = Pick<Ending, 'name' | 'way' | 'client' | 'by'> & Omit<Breach, 'demand'>

/** A rule judges some kinds of harm. It returns nothing if the harm is not its matter. */
export interface Rule {
  readonly name: string
  /** What it demands. */
  readonly demand: string
  /** A client worked without the lock, which violated this guarantee. */
  lostGrant?(run: FailedRun, lost: LostGrant, guarantee: GuaranteeName): Broken | undefined
  /** A request ended or renewed another hold. */
  foreignRequest?(run: FailedRun, change: ForeignChange): Broken | undefined
  /** A client waited for too long. */
  longWait?(run: FailedRun, wait: LongWait): Broken | undefined
  /** The work of a holder did not go on. */
  blockedWork?(run: FailedRun, blocked: FactOf<'work-blocked'>): Broken | undefined
  /** A client could not go on, if the witness of a wait is about that. */
  stoppedCaller?(run: FailedRun, witness: readonly FactEvent[]): Broken | undefined
  /** A job failed because it had read an old value. */
  staleRead?(run: FailedRun, stale: FactOf<'stale-read'>): Broken | undefined
  /** This client kept asking while others got the lock again and again. */
  starvedClient?(run: FailedRun, asked: FactOf<'acquiring'>, untilMs: number): Broken | undefined
  /** The data of the servers failed the invariant of the lock. */
  failedInvariant?(run: FailedRun, failed: FactOf<'invariant-failed'>): Broken | undefined
  /** The tokens did not protect the data. */
  wrongTokens?(run: FailedRun): Broken | undefined
}

/** What a request did to a grant of another hold. */
export type ForeignChange = FactOf<'service-revoked' | 'service-prolonged'>

/** The defect of a lock that breaks a rule. */
export const defectBy = (rule: Rule, { name, way, client, by, ...breach }: Broken): Ending => ({
  name,
  way,
  ...given({ client, by }),
  rule: rule.name,
  breach: { ...breach, demand: rule.demand },
})

/** The parties of a change, and the request that made it. */
export const requestBehind = ({ facts }: FailedRun, { client, by, atMs }: ForeignChange) => {
  const hasEntered = holdRecordsAt(facts, atMs).get(by?.hold ?? '')?.enteredMs !== undefined
  const stage = by === undefined ? 'acquire' : stageOf(by, hasEntered)
  return { client, by: by?.client ?? client, hold: by?.hold, stage, atMs }
}

/** A hold whose own requests of this stage decide. */
export const ownRequests = ({ client, name }: HoldRecord, stage: HoldStage, atMs?: number) => ({
  client,
  hold: name,
  stage,
  atMs,
})
