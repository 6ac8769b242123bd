/** Generates the page about the exports of the package, from the doc comments in the sources. */

import { cell, code, page, sentence, table } from '../../../docs/generate/markdown.ts'
import type { Declaration, SourceFile } from '../../support/helpers/declarations.ts'
import { declared, fieldsOf, sourceAt } from './fields.ts'

/** The exports of `locksim`, functions before types. A name that is not here cannot be exported. */
const GROUPS: Readonly<Record<string, string>> = {
  'Write a lock': `
    defineAlgorithm defineProtocol isProtocol duration count flag oneOf clock monotonic sleep all race spawn stop post receive note majorityOf
    Algorithm AnyAlgorithm Protocol Client Coordinator Decision Outsider Grant SharedGrant Gives Due Claim Needs Fencing ReleaseOutcome
    Process Effect Task Mailbox Reply Origin DurationParameter CountParameter FlagParameter ChoiceParameter ParameterValues`,
  'Write peers': `definePeers Peers Peer PeerSetup PeerFault PeerLock`,
  'Test an operation': `isOperation JobResult`,
  'Who holds the lock': `
    redisOwners redisMajorityOwners redisQuorumOwners sqlRowOwners sqlAdvisoryOwners zookeeperFirstOwner zookeeperOwners
    etcdFirstOwner etcdOwners consulOwner dynamodbOwners hazelcastOwner memcachedOwners Views ServerView ServiceViews`,
  'Clients of the services': `
    ServiceClients RedisClient SqlClient SqlPool SqlConnection SqlRow ZooKeeperClient ZooKeeperSession ZooKeeperEvent ZooKeeperStat
    EtcdClient EtcdSession EtcdWatch EtcdEvent EtcdKeyValue ConsulClient HazelcastClient DynamoDbClient DynamoDbTable DynamoDbItem
    MemcachedClient MemcachedRing ParticipantStub StageReply`,
  'Write a service': `
    defineService ok refused services
    Service ServerConfig Input RequestInput Connection Outbox Port StubEnvironment Disk`,
  'Locks, plans and scenarios': `
    algorithms algorithmNamed loadAlgorithms referenceOf parsePlan PLAN_FORMAT readPlan writePlan sparsePlan drawPlan faultClasses
    faultClassNamed defineScenario planScenario scenarios scenarioNamed
    Plan PlanInput FaultClass Scenario ScenarioPlan LockSetup Overrides`,
  'Run a plan': `
    run outcomeOf randomChoice recordingChoice replayingChoice
    RunOptions RunResult Outcome Choice Stream Recording TraceEvent FactEvent`,
  'Check guarantees': `
    defineChecker checkers lockCheckers commitCheckers operationCheckers
    Checker Judgement RunHeader RunEnd SharedHistory Verdict VerdictName Witness GuaranteeName AskedGuarantee`,
  'Find and shrink counterexamples': `
    fuzz fuzzHere diff plansFor runCampaign shrink breaks failsWhere weakenings necessaryFaults causeOf closestHeld auditDeterminism
    FuzzRequest FuzzResult ViolatedGuarantee Coverage DiffRequest DiffResult FoundDifference PlanOptions PlanSource RunRange CampaignSum
    Fails Shrunk ShrinkOptions Closest AuditRequest Nondeterminism`,
  'Save and check counterexamples': `
    counterexampleOf readCounterexample writeCounterexample recheck check
    Counterexample NecessaryFault Recheck CheckRequest CheckResult`,
  Traces: `
    openTrace readTrace judgeTrace replay
    Trace TraceWriter TraceEnd JudgedTrace Replay Difference`,
  Reports: `
    formatRun htmlReport storyOf firstDifferenceMs mermaidOf testOf runJson matrixOfLock plainStyle plainPaint unicodeGlyphs asciiGlyphs
    FormatOptions HtmlReportOptions Style Story StoryInput StoryNode Row Clash`,
  'Errors and the version': 'InputError SimulationError LocksimBug VERSION',
}

/** Names of release 7df8c2d, which only its programs use. */
export const OLD_NAMES =
  'drawClassPlan tell CampaignResult Found PromiseName Role TellOptions'.split(' ')

const groups = Object.entries(GROUPS).map(
  ([title, names]) => [title, names.trim().split(/\s+/)] as const,
)

/** The names of all exports of `locksim` that have a place on the page. */
export const exportedNames = groups.flatMap(([, names]) => names)

const descriptionOf = (name: string, { file, syntax }: Declaration): string => {
  const text = file.docOf(syntax)?.text.replace(/\s*@.*/, '') ?? ''
  if (text === '') throw new Error(`${file.path}: the export ${name} has no doc comment`)
  return sentence(text)
}

/** The exports of a module with their descriptions. */
const descriptionsIn = (path: string): ReadonlyMap<string, string> => {
  const file = sourceAt(path)
  const names = [...file.exported].filter((name) => !OLD_NAMES.includes(name))
  return new Map(
    names.map((name) => {
      const found = file.find(name)
      if (found === undefined) throw new Error(`${path} exports ${name}, which is declared nowhere`)
      return [name, descriptionOf(name, found)]
    }),
  )
}

const rows = (entries: readonly (readonly [name: string, about: string])[]): string =>
  table(
    ['name', 'what it is'],
    entries.map(([name, about]) => [code(name), cell(about)]),
  )

/** The methods or fields of an interface. */
const membersOf = (file: SourceFile, type: string): string =>
  rows(
    fieldsOf(declared(file, type)).map((field) => [field.name, descriptionOf(field.name, field)]),
  )

const vitestSection = (): string => {
  const file = sourceAt('runs/api/vitest/index.ts')
  return [
    '## locksim/vitest',
    'Importing `locksim/vitest` adds these [matchers](../guides/library.md#test-a-lock-with-vitest) to `expect`:',
    membersOf(file, 'LockMatchers'),
    'The options of `toHold` and `toBeNoWorseThan` (type `HoldOptions`):',
    membersOf(file, 'HoldOptions'),
  ].join('\n\n')
}

const isType = ([name]: readonly [string, string]): boolean => /^[A-Z][a-z]/.test(name)

const functionsFirst = (one: readonly [string, string], other: readonly [string, string]): number =>
  Number(isType(one)) - Number(isType(other))

const coreSection = (library: ReadonlyMap<string, string>): string => {
  const all = [...descriptionsIn('runs/api/core.ts')].sort(functionsFirst)
  const isShared = ([name, about]: readonly [string, string]): boolean =>
    library.get(name) === about
  const shared = all.filter(isShared).map(([name]) => code(name))
  return [
    '## locksim/core',
    `\`locksim/core\` is the simulator [for browsers](../guides/library.md#in-a-browser). It exports these names from the lists above: ${shared.join(', ')}.`,
    'It also exports these names, which help you to show a run on a web page:',
    rows(all.filter((each) => !isShared(each))),
  ].join('\n\n')
}

/** The page. */
export const exportsPage = (): string => {
  const library = descriptionsIn('runs/api/library.ts')
  const withoutGroup = [...library.keys()].filter((name) => !exportedNames.includes(name))
  if (withoutGroup.length > 0) throw new Error(`in no group: ${withoutGroup.join(', ')}`)
  return page(
    'Exports of the package',
    `This page lists every name that a program can import. The last two sections cover \`locksim/core\` and \`locksim/vitest\`, and all other names come from
\`locksim\` itself. Your editor shows their parameters, fields and exceptions. For examples, see [the guide to the library](../guides/library.md).`,
    [
      ...groups.map(([title, names]) => {
        const entries = names.map((name) => {
          const about = library.get(name)
          if (about === undefined) throw new Error(`locksim does not export ${name}`)
          return [name, about] as const
        })
        return `## ${title}\n\n${rows(entries)}`
      }),
      coreSection(library),
      vitestSection(),
    ],
  )
}
