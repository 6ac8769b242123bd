/** `locksim`: the public API. docs/reference/exports.md lists every name. Other modules may change at any time. */

import './load/node-host.ts'

// To define a lock or a commit protocol.
export { defineAlgorithm, defineProtocol } from './load/defined-at.ts'
export { count, duration, flag, isProtocol, oneOf } from '#algorithms'
export { all, clock, monotonic, note, post, race, receive, sleep, spawn, stop } from '#sim'

// To test a whole operation.
export { isOperation } from '#algorithms'
export type { JobResult } from '#algorithms'

// To define a service, or to change a built-in one.
export { defineService, ok, refused, services } from '#sim'
export type {
  Connection,
  Disk,
  Input,
  Outbox,
  Port,
  RequestInput,
  ServerConfig,
  Service,
  StubEnvironment,
} from '#sim'
export type {
  Algorithm,
  AnyAlgorithm,
  Claim,
  Client,
  Coordinator,
  Fencing,
  Due,
  Gives,
  Grant,
  Needs,
  Outsider,
  Protocol,
  ReleaseOutcome,
  Views,
} from '#algorithms'
export type {
  ChoiceParameter,
  CountParameter,
  DurationParameter,
  FlagParameter,
  ParameterValues,
} from '#algorithms'
export type { Effect, Mailbox, Origin, Process, Reply, Task } from '#sim'

// The services that a lock uses: their clients, and their data for `holders`.
export {
  consulOwner,
  dynamodbOwners,
  etcdFirstOwner,
  etcdOwners,
  hazelcastOwner,
  memcachedOwners,
  redisMajorityOwners,
  redisOwners,
  redisQuorumOwners,
  sqlAdvisoryOwners,
  sqlRowOwners,
  zookeeperFirstOwner,
  zookeeperOwners,
} from '#algorithms'
export type {
  ConsulClient,
  DynamoDbClient,
  DynamoDbItem,
  DynamoDbTable,
  EtcdClient,
  EtcdEvent,
  EtcdKeyValue,
  EtcdSession,
  EtcdWatch,
  HazelcastClient,
  MemcachedClient,
  MemcachedRing,
  RedisClient,
  ServerView,
  ServiceClients,
  ServiceViews,
  SqlClient,
  SqlConnection,
  SqlPool,
  SqlRow,
  ZooKeeperClient,
  ZooKeeperEvent,
  ZooKeeperSession,
  ZooKeeperStat,
} from '#sim'

// The built-in locks.
export { algorithms } from '#algorithms'
export { algorithmNamed } from './plan/resolve.ts'

// Your own locks, loaded from files.
export { loadAlgorithms } from './load/load-locks.ts'
export { referenceOf } from './plan/loaded.ts'

// Plans, and how to get them.
export { parsePlan, PLAN_FORMAT } from './plan/plan.ts'
export type { Plan, PlanInput } from './plan/plan.ts'
export { readPlan, writePlan } from './files/plan-file.ts'
export { sparsePlan } from './plan/sparse.ts'
export { faultClasses, faultClassNamed } from './draw/classes/index.ts'
export type { FaultClass } from './draw/classes/index.ts'
export { defineScenario } from './scenarios/scenario.ts'
export { scenarioNamed, scenarios } from './scenarios/index.ts'
export type { Overrides, LockSetup, Scenario, ScenarioPlan } from './scenarios/index.ts'

// Runs.
export type { RunOptions, RunResult } from './run/run-plan.ts'
export type { Outcome } from './run/outcome.ts'
export { randomChoice, recordingChoice, replayingChoice } from '#sim'
export type { Choice, FactEvent, Recording, Stream, TraceEvent } from '#sim'

// Checkers.
export { checkers, commitCheckers, lockCheckers, operationCheckers } from '#checkers'
export type {
  Checker,
  Judgement,
  GuaranteeName,
  RunEnd,
  RunHeader,
  SharedHistory,
  Verdict,
  VerdictName,
  Witness,
} from '#checkers'

// Finding and shrinking counterexamples.
export type {
  Coverage,
  FuzzRequest,
  FuzzResult,
  ViolatedGuarantee,
} from './campaign/fuzz-request.ts'
export type { DiffRequest, DiffResult } from './diff/diff-versions.ts'
export type { FoundDifference } from './diff/diff-jobs.ts'
export type { PlanOptions } from './draw/draw.ts'
export type { PlanSource, RunRange } from './explore/campaign.ts'
export type { CampaignSum } from './explore/sum.ts'
export { breaks, failsWhere } from './shrink/shrink-plan.ts'
export type { Fails, ShrinkOptions, Shrunk } from './shrink/shrink-plan.ts'
export { weakenings } from './shrink/weaken.ts'
export { necessaryFaults } from './shrink/necessary.ts'
export { causeOf } from './shrink/cause.ts'
export { closestHeld } from './shrink/closest.ts'
export type { Closest } from './shrink/closest.ts'
export type { AuditRequest, Nondeterminism } from './threads/audit.ts'

// Saving counterexamples.
export type { Counterexample, NecessaryFault } from './shrink/counterexample.ts'
export type { Recheck } from './check/recheck.ts'
export type { CheckRequest, CheckResult } from './check/check-folder.ts'

// Traces.
export { openTrace, readTrace } from './files/trace-file.ts'
export type { Trace, TraceWriter } from './files/trace-file.ts'
export type { TraceEnd } from './run/trace.ts'
export type { JudgedTrace } from './files/judge-trace.ts'
export type { Difference, Replay } from './files/replay-file.ts'

// Formatting runs.
export { storyOf } from './story/story.ts'
export type { Clash, Story, StoryInput, StoryNode } from './story/story.ts'
export type { Row } from './story/rows.ts'
export { firstDifferenceMs } from './story/first-difference.ts'
export { mermaidOf } from './story/mermaid.ts'
export { testOf } from './story/test-source.ts'
export type { FormatOptions } from './format-run.ts'
export type { HtmlReportOptions } from './html-report.ts'
export { matrixOfLock } from './report/text/matrix-text.ts'
export { asciiGlyphs, plainPaint, plainStyle, unicodeGlyphs } from './report/text/style.ts'
export type { Style } from './report/text/style.ts'

// What takes options.
export { drawPlan, planScenario, run } from './core-calls.ts'
export {
  auditDeterminism,
  check,
  diff,
  formatRun,
  fuzz,
  fuzzHere,
  htmlReport,
  plansFor,
  replay,
  shrink,
} from './library-calls.ts'

// Functions that also take and return the names of release 7df8c2d. The last two, and the types, are only for its programs.
export {
  counterexampleOf,
  defineChecker,
  judgeTrace,
  outcomeOf,
  readCounterexample,
  recheck,
  runCampaign,
  runJson,
  writeCounterexample,
  drawClassPlan,
  tell,
} from './earlier-release.ts'
export type { CampaignResult, Found, PromiseName, Role, TellOptions } from './earlier-release.ts'

// Errors and the version.
export { InputError } from './plan/errors.ts'
export { LocksimBug, SimulationError } from '#sim'
export { VERSION } from './files/version.ts'
