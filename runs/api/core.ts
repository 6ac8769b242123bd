/** `locksim/core`: the simulator with its locks, faults and checkers, without Node APIs. It runs in a browser, in one thread. */

import '../../sim/wire/redis-wire.ts'

// Locks and commit protocols.
export { algorithms, isProtocol } from '#algorithms'
export type { AnyAlgorithm } from '#algorithms'
export { algorithmNamed } from '../engine/plan/resolve.ts'
export { scenarioNamed, scenarios } from '../plans/scenarios/index.ts'
export type { Overrides, Scenario } from '../plans/scenarios/index.ts'
export { faultClasses, faultClassNamed } from '../plans/random/classes/index.ts'
export type { FaultClass } from '../plans/random/classes/index.ts'
export { parsePlan, PLAN_FORMAT } from '../engine/plan/plan.ts'
export type { Plan, PlanInput } from '../engine/plan/plan.ts'
export { sparsePlan } from '../engine/plan/sparse.ts'

// A run, its facts and its verdicts.
export type { RunOptions, RunResult } from '../engine/run/run-plan.ts'
export { outcomeOf } from '../engine/run/outcome.ts'
export type { Outcome } from '../engine/run/outcome.ts'
export { checkers, commitCheckers, lockCheckers } from '#checkers'
export type { GuaranteeName, Verdict, VerdictName, Witness } from '#checkers'
export type { FactEvent, TraceEvent } from '#sim'

// A run as a story: what each client believed next to the grants of the servers, as plain data.
export { storyOf } from '../explain/story/story.ts'
export type { Story, StoryInput } from '../explain/story/story.ts'
export type { Advice } from '../engine/endings/endings.ts'
export { pictureOf } from '../commands/play/run-page.ts'
export type {
  Moment,
  Picture,
  PictureInput,
  PictureVerdict,
} from '../explain/story/picture/picture.ts'
export type { DecisionMark, Doubt } from '../explain/story/picture/commits.ts'
export type { Disturbance } from '../explain/story/picture/disturbances.ts'
export type { Headline } from '../explain/story/picture/headline.ts'
export type { Belief, Grant, Overlap } from '../explain/story/picture/holds.ts'
export type { Lease } from '../explain/story/picture/leases.ts'
export type { Message } from '../explain/story/picture/message-lines.ts'
export type { Operation } from '../explain/story/picture/operations.ts'
export type { Span } from '../explain/story/picture/span.ts'
export type { Vote } from '../explain/story/picture/votes.ts'
export type { Wait } from '../explain/story/picture/wait-spans.ts'
export type { Anchor, Scale } from '../explain/story/picture/scale.ts'
export type {
  LaneMark,
  LaneStatus,
  SequenceDiagram,
  SequenceFold,
  SequenceLane,
  SequenceStep,
  SourceLines,
  StateEntry,
  StepReply,
} from '../explain/story/sequence/sequence-data.ts'
export type { ClosestRun, CopyText, RunPage, RunPageOptions } from '../commands/play/run-page.ts'
export { closestRunOf } from '../commands/play/closest-run.ts'

// The closest run that did not fail, to show it below one that did.
export { closestHeld } from '../explain/shrink/closest.ts'
export type { Closest } from '../explain/shrink/closest.ts'
export { firstDifferenceMs } from '../explain/story/first-difference.ts'

// A run to paste elsewhere: a diagram, and a test.
export { mermaidOf } from '../explain/story/mermaid.ts'
export { testOf } from '../explain/story/test-source.ts'

// What takes options.
export { drawPlan, planScenario, run, runPageOf } from './core-calls.ts'

// Errors.
export { InputError } from '../engine/plan/errors.ts'
export { LocksimBug, SimulationError } from '#sim'
