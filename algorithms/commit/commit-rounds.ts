/** Rounds of a commit protocol: ask every participant, write to the log, and repeat the decision until all confirm it. */

import { all, sleep, spawn } from '#sim'
import type { Decision, Effect, ParticipantStub, Process, StageReply } from '#sim'
import { duration } from '../parameters.ts'
import type { Coordinator, LogRecord } from '../protocol.ts'

export type Committer = Coordinator<{ participant: number }>

/** Timing parameters of every coordinator. */
export const paces = {
  voteTimeoutMs: duration(50, 'how long the coordinator waits for the answers of a round'),
  betweenSendsMs: duration(
    1,
    'delay between sending a message to one participant and to the next; the coordinator can crash in between',
  ),
  forceMs: duration(1, 'how long a forced write to the coordinator’s log takes'),
  resendMs: duration(
    100,
    'delay before the decision is sent again to participants that have not confirmed it; doubles each time',
  ),
}

/** Values of the timing parameters. */
export interface Paces {
  readonly voteTimeoutMs: number
  readonly betweenSendsMs: number
  readonly forceMs: number
  readonly resendMs: number
}

/** Writes a record to the log and waits until it is on disk. A crash before that loses the record. */
export function* force(me: Committer, record: LogRecord, { forceMs }: Paces): Process {
  if (forceMs > 0) yield* sleep(forceMs)
  me.log.set(me.transaction, record)
}

function* askOne(
  waitMs: number,
  stub: ParticipantStub,
  question: (stub: ParticipantStub) => Effect<StageReply>,
): Process<StageReply> {
  if (waitMs > 0) yield* sleep(waitMs)
  return yield* question(stub)
}

/** Sends a request to one participant after another, and waits for all answers. */
export const askAll = (
  stubs: readonly ParticipantStub[],
  { betweenSendsMs }: Paces,
  question: (stub: ParticipantStub) => Effect<StageReply>,
): Effect<StageReply[]> =>
  all(stubs.map((stub, index) => askOne(index * betweenSendsMs, stub, question)))

/** Whether a participant voted yes. A missing answer is not a yes. */
export const isYes = (reply: StageReply): boolean => reply.ok && reply.value !== 'aborted'

/** Sends the decision once; returns the participants that did not confirm it. */
function* sendDecision(
  me: Committer,
  decision: Decision,
  stubs: readonly ParticipantStub[],
  paces: Paces,
): Process<readonly ParticipantStub[]> {
  const replies = yield* askAll(stubs, paces, (stub) =>
    stub[decision](me.transaction, paces.voteTimeoutMs),
  )
  return stubs.filter((_stub, index) => replies[index]?.ok !== true)
}

function* resendDecision(
  me: Committer,
  decision: Decision,
  stubs: readonly ParticipantStub[],
  paces: Paces,
): Process {
  let left = stubs
  for (let waitMs = paces.resendMs; left.length > 0; waitMs *= 2) {
    yield* sleep(waitMs)
    left = yield* sendDecision(me, decision, left, paces)
  }
  me.log.delete(me.transaction)
}

/**
 * Sends the decision to all participants, and again in the background to those that do not confirm it. After the
 * last confirmation the transaction is deleted from the log.
 */
export function* carryOut(me: Committer, decision: Decision, paces: Paces): Process {
  const left = yield* sendDecision(me, decision, me.services.participant.all, paces)
  if (left.length === 0) me.log.delete(me.transaction)
  else yield* spawn(`${decision} ${me.transaction}`, resendDecision(me, decision, left, paces))
}
