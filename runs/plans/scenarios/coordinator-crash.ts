/** `coordinator-crash` and variants: the coordinator crashes before, while or after it sends its decision. */

import type { AnyFaultPlan } from '#sim'
import { given } from '../../engine/plan/defaults.ts'
import type { ScenarioPlan } from '../../engine/plan/plan.ts'
import { defineScenario } from './scenario.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'

const ARTICLE = '聂鹏程 (Nie Pengcheng), Geekbang, questions and answers no. 14'
const BOOK = 'Bernstein, Hadzilacos, Goodman (1987), section 7.4'

/** The participant that usually votes last. */
export const lastOf = ({ servers }: LockSetup): string => servers.at(-1) as string

/**
 * The transaction that the case is about, and another that finds the rows locked and is refused. A participant may be in
 * doubt for ten timeouts.
 */
export const twoTransactions = ({ leaseMs }: LockSetup): ScenarioPlan => ({
  clients: 2,
  workload: { startMs: [0, 5] },
  progressWithinMs: leaseMs * 10,
})

/** Two transactions, and a node that crashes. It restarts after so many timeouts, or never. */
export const withCrash = (
  setup: LockSetup,
  node: string,
  at: AnyFaultPlan['at'],
  timeouts?: number,
): ScenarioPlan => {
  const end = given({ forMs: timeouts && timeouts * setup.leaseMs })
  return { ...twoTransactions(setup), faults: [{ kind: 'crash', node, at, ...end }] }
}

/** Time between two messages of a round. */
const gapMs = ({ parameters }: LockSetup): number => parameters['betweenSendsMs'] as number

/** All participants have voted yes and keep their rows locked, and none of them knows the decision. */
export const coordinatorCrash = defineScenario({
  name: 'coordinator-crash',
  summary: 'the coordinator crashes after all votes, before it decides; it restarts later',
  source: `${BOOK}: uncertainty and blocking`,
  about: 'commits',
  plan: (setup) => withCrash(setup, 'client-1', { node: lastOf(setup), event: 'voted' }, 20),
})

/** The same without a restart: participants that need the coordinator wait forever. */
export const coordinatorLost = defineScenario({
  name: 'coordinator-lost',
  summary: 'the coordinator crashes after all votes, before it decides; it never restarts',
  source: `${ARTICLE}: a participant without instruction waits forever`,
  about: 'commits',
  plan: (setup) => withCrash(setup, 'client-1', { node: lastOf(setup), event: 'voted' }),
})

/** Only the first participant has the decision. */
export const coordinatorCrashMidDecision = defineScenario({
  name: 'coordinator-crash-mid-decision',
  summary: 'the coordinator crashes after it has sent its decision to the first participant only',
  source: `${ARTICLE}: 5 of 10 are told and commit, 5 are blocked`,
  about: 'commits',
  plan: (setup) =>
    withCrash(
      setup,
      'client-1',
      { node: 'client-1', event: 'decided', afterMs: gapMs(setup) / 2 },
      20,
    ),
})

/** The participants no longer need the coordinator, but it does not know that. */
export const coordinatorCrashAfterDecision = defineScenario({
  name: 'coordinator-crash-after-decision',
  summary:
    'the coordinator crashes after it has sent its decision to all, restarts and sends it again',
  source: BOOK,
  about: 'commits',
  plan: (setup) =>
    withCrash(
      setup,
      'client-1',
      { node: 'client-1', event: 'decided', afterMs: gapMs(setup) * setup.servers.length },
      2,
    ),
})
