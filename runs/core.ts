/** `locksim/core`: the simulator with its locks, faults and checkers, without Node APIs. It runs in a browser, in one thread. */

// Locks and commit protocols.
export { algorithms, isProtocol } from '#algorithms'
export type { AnyAlgorithm } from '#algorithms'
export { algorithmNamed } from './plan/resolve.ts'
export { scenarioNamed, scenarios } from './scenarios/index.ts'
export type { Overrides, Scenario } from './scenarios/index.ts'
export { faultClasses, faultClassNamed } from './draw/classes/index.ts'
export type { FaultClass } from './draw/classes/index.ts'
export { parsePlan, PLAN_FORMAT } from './plan/plan.ts'
export type { Plan, PlanInput } from './plan/plan.ts'
export { sparsePlan } from './plan/sparse.ts'

// A run, its facts and its verdicts.
export type { RunOptions, RunResult } from './run/run-plan.ts'
export { outcomeOf } from './run/outcome.ts'
export type { Outcome } from './run/outcome.ts'
export { checkers, commitCheckers, lockCheckers } from '#checkers'
export type { GuaranteeName, Verdict, VerdictName, Witness } from '#checkers'
export type { FactEvent, TraceEvent } from '#sim'

// A run as a story: what each client believed next to the grants of the servers, as plain data.
export { storyOf } from './story/story.ts'
export type { Story, StoryInput } from './story/story.ts'
export type { Advice } from './endings/endings.ts'
export { pictureOf } from './explore/run-page.ts'
export type { Moment, Picture, PictureInput, PictureVerdict } from './story/picture/picture.ts'
export type { DecisionMark, Doubt } from './story/picture/commits.ts'
export type { Disturbance } from './story/picture/disturbances.ts'
export type { Headline } from './story/picture/headline.ts'
export type { Belief, Grant, Overlap } from './story/picture/holds.ts'
export type { Lease } from './story/picture/leases.ts'
export type { Message } from './story/picture/message-lines.ts'
export type { Operation } from './story/picture/operations.ts'
export type { Span } from './story/picture/span.ts'
export type { Vote } from './story/picture/votes.ts'
export type { Anchor, Scale } from './story/picture/scale.ts'
export type { ClosestRun, CopyText, RunPage, RunPageOptions } from './explore/run-page.ts'
export { closestRunOf } from './explore/closest-run.ts'

// The closest run that did not fail, to show it below one that did.
export { closestHeld } from './shrink/closest.ts'
export type { Closest } from './shrink/closest.ts'
export { firstDifferenceMs } from './story/first-difference.ts'

// A run to paste elsewhere: a diagram, and a test.
export { mermaidOf } from './story/mermaid.ts'
export { testOf } from './story/test-source.ts'

// What takes options.
export { drawPlan, planScenario, run, runPageOf } from './core-calls.ts'

// Errors.
export { InputError } from './plan/errors.ts'
export { LocksimBug, SimulationError } from '#sim'
