/** Two-phase commit that needs only a majority of yes votes: it commits although some participants have aborted. */

import { askAll, carryOut, force, isYes, paces } from './commit-rounds.ts'
import { defineProtocol } from '../protocol.ts'
import { twoPhaseCommit } from './two-phase-commit.ts'

const ARTICLE =
  '聂鹏程 (Nie Pengcheng), Geekbang, questions and answers no. 14 (2019): "in practice usually a majority"'

/** A majority can agree on a value, but it cannot commit for participants that were unable to. */
export const majorityCommit = defineProtocol({
  name: 'majority-commit',
  summary:
    'two-phase commit with only a majority of yes votes; participants that said no have aborted',
  sources: [ARTICLE],
  steps: [
    'Vote: the coordinator asks all participants to prepare. Each one answers yes and keeps its row locked, or aborts and answers no.',
    'Decide: if more than half of them said yes, commit; otherwise abort.',
    'Send the decision, as in two-phase commit. Participants that voted no have aborted and stay aborted.',
  ],
  useWhen:
    'Never: it is broken on purpose, to test the checkers. A majority is enough for replicas of one value (Paxos, Raft), but not for participants that each do a different part.',
  claims: [
    { guarantee: 'agreement', from: ARTICLE },
    {
      guarantee: 'commit-validity',
      from: 'the definition of atomic commitment that it claims to implement',
    },
  ],
  canary: true,
  needs: { participant: 3 },
  scales: 'participant',
  parameters: paces,
  timeoutMs: ({ voteTimeoutMs }) => 2 * voteTimeoutMs,

  *coordinate(me, parameters) {
    yield* force(me, 'began', parameters)
    const stubs = me.services.participant.all
    const votes = yield* askAll(stubs, parameters, (stub) =>
      stub.prepare(me.transaction, me.row, parameters.voteTimeoutMs),
    )
    const decision = votes.filter(isYes).length > stubs.length / 2 ? 'commit' : 'abort'
    if (decision === 'commit') yield* force(me, 'commit', parameters)
    yield* me.decided(decision, 'votes')
    yield* carryOut(me, decision, parameters)
    return decision === 'commit' ? 'committed' : 'aborted'
  },

  recover: (me, record, parameters) =>
    twoPhaseCommit.recover(me, record, { ...parameters, timeoutMs: 0, onTimeout: 'wait' }),
})
