/** Mutants of the commit protocols and of their participants. */

import type { AnyMutant, PlanProbe } from './mutant.ts'

/** The first participant pre-commits and crashes with the coordinator; the others abort and crash; then the first restarts. */
const backWhenAllAreGone = {
  clients: 1,
  network: { latencyMs: { minMs: 1, maxMs: 1 } },
  parameters: { betweenSendsMs: 4 },
  faults: [
    { kind: 'crash', node: 'client-1', at: { node: 'participant-1', event: 'pre-committed' } },
    {
      kind: 'crash',
      node: 'participant-1',
      at: { node: 'participant-1', event: 'pre-committed' },
      forMs: 1_000,
    },
    { kind: 'crash', node: 'participant-2', at: { node: 'participant-3', event: 'decided' } },
    { kind: 'crash', node: 'participant-3', at: { node: 'participant-3', event: 'decided' } },
  ],
} satisfies PlanProbe['plan']

/** One or two for each rule. */
export const commitMutants: readonly AnyMutant[] = [
  {
    fault: 'a missing vote counts as yes',
    file: 'algorithms/commit/commit-rounds.ts',
    find: "reply.ok && reply.value !== 'aborted'",
    replace: "!reply.ok || reply.value !== 'aborted'",
    probe: { lock: 'two-phase-commit', under: 'partition', guarantee: 'commit-validity' },
  },
  {
    fault: 'one yes is enough for a commit',
    file: 'algorithms/commit/two-phase-commit.ts',
    find: 'votes.every(isYes)',
    replace: 'votes.some(isYes)',
    probe: { sequence: 'A19.3/repaired' },
  },
  {
    fault: 'the decision is sent before it is in the log',
    file: 'algorithms/commit/two-phase-commit.ts',
    find: "if (decision === 'commit')",
    replace: 'if (false)',
    probe: {
      lock: 'two-phase-commit',
      scenario: 'coordinator-crash-mid-decision',
      guarantee: 'agreement',
    },
  },
  {
    fault: 'a restarted coordinator commits transactions that it had only begun',
    file: 'algorithms/commit/two-phase-commit.ts',
    find: "record === 'commit' ? 'commit' : 'abort'",
    replace: "record === 'abort' ? 'abort' : 'commit'",
    probe: { lock: 'two-phase-commit', under: 'client-crash', guarantee: 'commit-validity' },
  },
  {
    fault: 'the decision is sent only once, and not again to participants that missed it',
    file: 'algorithms/commit/commit-rounds.ts',
    find: 'if (left.length === 0)',
    replace: 'if (true)',
    probe: { lock: 'two-phase-commit', under: 'partition', guarantee: 'termination' },
  },
  {
    fault: 'a restarted coordinator ignores the decisions of the participants',
    file: 'algorithms/commit/three-phase-commit.ts',
    find: "record === 'pre-commit'",
    replace: 'false',
    probe: { lock: 'three-phase-commit', under: 'client-crash', guarantee: 'agreement' },
  },
  {
    fault: 'the coordinator does not check at the pre-commit whether a participant has aborted',
    file: 'algorithms/commit/three-phase-commit.ts',
    find: "if (stages.includes('aborted'))",
    replace: "if (stages.includes('never'))",
    probe: {
      lock: 'three-phase-commit',
      under: 'client-pause',
      guarantee: 'agreement',
    },
  },
  {
    fault: 'the row is unlocked after the vote',
    file: 'sim/services/participant/transactions.ts',
    find: "state.options.executesAt === 'vote'",
    replace: 'false',
    probe: { sequence: 'A20.R3/repaired' },
  },
  {
    fault: 'an abort of an unknown transaction is not stored',
    file: 'sim/services/participant/transactions.ts',
    find: "decide(state, transaction, 'abort', 'coordinator', nowMs, out)",
    replace: "if (known) decide(state, transaction, 'abort', 'coordinator', nowMs, out)",
    probe: { lock: 'two-phase-commit', under: 'late-message', guarantee: 'termination' },
  },
  {
    fault: 'the new coordinator does not ask whether a participant has pre-committed',
    file: 'sim/services/participant/termination.ts',
    find: "stages.has('pre-committed')",
    replace: 'false',
    probe: {
      lock: 'three-phase-commit',
      guarantee: 'agreement',
      plan: {
        clients: 1,
        faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'decided' } }],
      },
    },
  },
  {
    fault: 'a participant that was down counts as up to date',
    file: 'sim/services/participant/participant.ts',
    find: 'transaction.isRecovering = true',
    replace: 'transaction.isRecovering = false',
    probe: { lock: 'three-phase-commit', guarantee: 'agreement', plan: backWhenAllAreGone },
  },
  {
    fault: 'a participant aborts after it has pre-committed',
    file: 'sim/services/participant/termination.ts',
    find: "transaction.stage === 'pre-committed' ? 'commit' : 'abort'",
    replace: "transaction.stage === 'pre-committed' ? 'abort' : 'abort'",
    probe: { sequence: 'A20.R1/repaired' },
  },
  {
    fault: 'a run ends with its last coordinator',
    file: 'runs/engine/run/run-plan.ts',
    find: 'workload.deserted?.()',
    replace: 'world.kernel.halt()',
    probe: { sequence: 'A20.3/repaired' },
  },
  {
    fault: 'a vote is lost in a crash',
    file: 'sim/services/participant/participant.ts',
    find: 'state.waiting = []',
    replace: 'state.waiting = []; state.open = []; state.transactions.clear(); state.locks.clear()',
    probe: { lock: 'two-phase-commit', scenario: 'participant-crash', guarantee: 'termination' },
  },
  {
    fault: 'two transactions lock the same row',
    file: 'sim/services/participant/transactions.ts',
    find: '!transaction.isLocking && locks.has(transaction.row)',
    replace: 'false',
    probe: { sequence: 'A20.2' },
  },
  {
    fault: 'always aborts after a restart, whatever the log says',
    file: 'algorithms/commit/two-phase-commit.ts',
    find: "record === 'commit' ? 'commit' : 'abort'",
    replace: "'abort'",
    probe: {
      lock: 'two-phase-commit',
      scenario: 'coordinator-crash-mid-decision',
      guarantee: 'agreement',
    },
  },
  {
    fault: 'a no counts as a yes',
    file: 'algorithms/commit/commit-rounds.ts',
    find: "reply.ok && reply.value !== 'aborted'",
    replace: 'reply.ok',
    probe: { lock: 'two-phase-commit', scenario: 'commit-calm', guarantee: 'commit-validity' },
  },
  {
    fault: 'one yes is enough for the decision',
    file: 'algorithms/commit/three-phase-commit.ts',
    find: 'votes.every(isYes)',
    replace: 'votes.some(isYes)',
    probe: { lock: 'three-phase-commit', under: 'late-message', guarantee: 'commit-validity' },
  },
  {
    fault: 'all become coordinators at the same time',
    file: 'sim/services/participant/state.ts',
    find: 'timeoutMs * (1 + index)',
    replace: 'timeoutMs',
    probe: { lock: 'three-phase-commit', scenario: 'coordinator-crash', guarantee: 'blocking' },
  },
]
