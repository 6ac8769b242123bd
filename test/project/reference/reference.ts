/** Generates the pages of docs/reference from the registries. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkers } from '#checkers'
import type { VerdictName } from '#checkers'
import { services } from '#sim'
import { lockPages } from '../../../docs/generate/lock-pages.ts'
import { cell, code, page, sentence, table } from '../../../docs/generate/markdown.ts'
import { unicodeGlyphs } from '../../../runs/output/text/style.ts'
import {
  KIND_MEANINGS,
  STUCK_MEANING,
  VERDICT_MEANINGS,
} from '../../../runs/output/verdict-meanings.ts'
import { scenarios } from '../../../runs/plans/scenarios/index.ts'
import { sections } from '../../../runs/plans/published/index.ts'
import type { Sequence, Shows } from '../../../runs/plans/published/sequence.ts'
import { conformancePage } from '../../fidelity/conformance/page.ts'
import { commentsIn } from '../../support/helpers/comments.ts'
import { commandsPage } from './commands-page.ts'
import { exportsPage } from './exports-page.ts'
import { faultsPage } from './faults-page.ts'
import { modelPage } from './model-page.ts'
import { modulePage } from './module-page.ts'
import { outputPage } from './output-page.ts'
import { peersPage } from './peers-page.ts'
import { planPage } from './plan-page.ts'
import { rulesPage } from './rules-page.ts'
import { contents, ROOT, sourceLink } from './fields.ts'
import { neededServices, servicePages } from './service-pages.ts'

const sourceOf = (path: string): string => readFileSync(join(ROOT, path), 'utf8')

const scenarioFile = (name: string): string => {
  const files = readdirSync(join(ROOT, 'runs/plans/scenarios')).filter((file) =>
    /^[^.]+\.ts$/.test(file),
  )
  const found = files.find((file) =>
    sourceOf(`runs/plans/scenarios/${file}`).includes(`name: '${name}'`),
  )
  if (found === undefined) throw new Error(`no file defines the scenario ${name}`)
  return `runs/plans/scenarios/${found}`
}

const scenariosPage = (): string =>
  page(
    'Scenarios',
    `${contents(scenarios)}

A scenario is a prepared timeline of faults, such as a GC pause while a client holds the lock. Its times are relative to the lock’s lease, so
the same scenario fits locks with different TTLs. If a scenario does not apply to a lock, [that lock’s page](locks.md) says why.

When you run a scenario, locksim turns it into a [plan](../guides/plans.md), the JSON document that determines a run. To save the plan
and edit it, run \`locksim run redlock --scenario gc-pause --save plan.json\`.

If a lock has no lease, the times are relative to 10 s. A lock that is tied to a connection survives such short faults, because the server
needs hours to notice a dead connection. To see a partition that lasts long enough, run \`locksim run postgres-advisory --column holder-cut-off\`.`,
    scenarios.map(({ name, summary, source, about }) =>
      [
        `## ${name}`,
        sentence(summary),
        [
          `- For: ${about === 'commits' ? 'commit protocols' : (about ?? 'locks')}`,
          `- Source: ${source}`,
          `- Plan: ${sourceLink(scenarioFile(name))}`,
        ].join('\n'),
      ].join('\n\n'),
    ),
  )

const verdictRow = (verdict: VerdictName, sign: string) => [
  code(verdict),
  sign,
  VERDICT_MEANINGS[verdict],
]

const VERDICTS = [
  verdictRow('held', unicodeGlyphs.good),
  verdictRow('violated', unicodeGlyphs.unsafe),
  ['', unicodeGlyphs.stuck, STUCK_MEANING],
  [
    '',
    unicodeGlyphs.aside,
    'In a summary, this sign replaces the two above if the violated guarantee does not affect the exit code.',
  ],
  verdictRow('untested', unicodeGlyphs.unsure),
  verdictRow('inconclusive', unicodeGlyphs.unsure),
  verdictRow('not offered', unicodeGlyphs.none),
]

const checkersPage = (): string =>
  page(
    'Guarantees and verdicts',
    `${contents(checkers.map(({ guarantee }) => ({ name: guarantee })))}

A guarantee is a property that a lock may claim, such as mutual exclusion. [Each lock’s page](locks.md) lists the guarantees that the lock
documents, and their verdicts determine [the exit code](json.md#exit-codes).

Each guarantee has a checker. The checker does not know which lock ran: it only reads the [facts](output.md#facts) of the run, which are events
such as a client getting the lock. It then gives one of these verdicts:

${table(['verdict', 'sign', 'meaning'], VERDICTS)}`,
    checkers.map(({ guarantee, about, summary, source, kind, sees }) =>
      [
        `## ${guarantee}`,
        sentence(summary),
        [
          `- For: ${about === 'commits' ? 'commit protocols' : 'locks'}`,
          `- Kind: ${kind} (${KIND_MEANINGS[kind]})`,
          `- Defined by: ${source}`,
          ...(sees.length === 0 ? [] : [`- Reads: ${[...sees].map(code).join(', ')}`]),
          `- Source: ${sourceLink(`checkers/${guarantee.replace('/', '-')}.ts`)}`,
        ].join('\n'),
      ].join('\n\n'),
    ),
  )

/** The folder or file of a service. */
const serviceSources = (name: string): { readonly path: string; readonly text: string } => {
  const entries = readdirSync(join(ROOT, 'sim/services'), { withFileTypes: true })
  if (!entries.some((entry) => entry.isDirectory() && entry.name === name)) {
    return { path: `sim/services/${name}.ts`, text: sourceOf(`sim/services/${name}.ts`) }
  }
  const folder = `sim/services/${name}`
  const files = readdirSync(join(ROOT, folder)).filter((file) => /(?<!\.test)\.ts$/.test(file))
  return {
    path: folder,
    text: files
      .sort()
      .map((file) => sourceOf(join(folder, file)))
      .join('\n'),
  }
}

/** The body of `interface XOptions { … }` or `type XOptions = { … }` of service `x`. */
const optionsDeclaration = (text: string, service: string): string =>
  new RegExp(`(?:interface|type) ${service}Options (?:= )?\\{\\n([^]*?)\\n\\}`, 'i').exec(
    text,
  )?.[1] ?? ''

const OTHER_OPTIONS: Readonly<Record<string, string>> = {
  'store.fencing': 'which fencing tokens the store checks; a plan sets this under `store`',
  'sql.flavour': 'the database whose locking rules the server follows',
  'sql.maxConnections': 'the maximum number of connections; the server refuses further ones',
  'etcd.heartbeatMs': 'how often the leader sends heartbeats',
  'etcd.electionTimeoutMs':
    'how long a member waits for a heartbeat before it becomes a candidate; the actual wait is random, between this time and twice this time',
  'hazelcast.sessionTtlMs': 'how long a session lives without a heartbeat',
  'hazelcast.sessionHeartbeatMs': 'how often a client sends a heartbeat',
  'hazelcast.leaderHeartbeatMs': 'how often the leader sends heartbeats',
  'hazelcast.missedHeartbeatsMax': 'how many missed heartbeats start an election',
  'hazelcast.leaderElectionMs': 'how long an election may take before it is restarted',
  'sql.replication':
    '`asynchronous`: server 1 starts as the primary and the others as its replicas',
}

/** The declared type of an option. Names of union types are replaced by their members. */
const typeOfOption = (text: string, declaration: string, name: string): string => {
  const written = new RegExp(`readonly ${name}: (.+)$`, 'm').exec(declaration)?.[1] ?? ''
  const parts = written
    .split(' | ')
    .map((part) => new RegExp(`type ${part} = ('.+)$`, 'm').exec(text)?.[1] ?? part)
  return parts.join(' | ').replaceAll("'", '`')
}

/** The description of an option of a service. */
export const aboutOption = (service: string, option: string): string => {
  const { path, text } = serviceSources(service)
  const comments = commentsIn(optionsDeclaration(text, service))
  const said = comments.get(option) ?? OTHER_OPTIONS[`${service}.${option}`]
  if (said === undefined) throw new Error(`${path} says nothing about ${option}`)
  return sentence(said)
}

const servicesPage = (): string =>
  page(
    'Services',
    `${contents(Object.values(services))}

A service is a kind of server that locksim simulates, such as Redis. Most of these simulations are [compared with the real server](conformance.md).
If your lock needs another kind of server, you can [write your own service](../guides/own-service.md).

Each service has the options below. Set one on the command line with [\`--service persistence=always\`](../guides/fuzzing.md#describe-your-servers),
or under \`services\` in a [plan](../guides/plans.md): \`{ "redis": { "persistence": "always" } }\`.`,
    Object.values(services).map(({ name, summary, sources, nodeName, clock, options }) => {
      const { path, text } = serviceSources(name)
      const declaration = optionsDeclaration(text, name)
      const rows = Object.entries(options).map(([option, byDefault]) => [
        code(option),
        cell(typeOfOption(text, declaration, option)),
        code(byDefault),
        cell(aboutOption(name, option)),
      ])
      return [
        `## ${name}`,
        sentence(summary),
        [
          `- Nodes: ${name === 'store' ? 'always the one node `store`' : `\`${nodeName}\`, or \`${nodeName}-1\`, \`${nodeName}-2\` … if there are several`}`,
          `- Clock: its own ${clock} clock${name === 'redis' ? ', unless an option changes it' : ''}`,
          `- Based on: ${sources.join('; ')}`,
          `- Source: \`${path}\``,
          ...(neededServices.some((each) => each.name === name)
            ? [`- Client: [the requests that a model can send](services/${name}.md)`]
            : []),
        ].join('\n'),
        table(['option', 'type', 'default', 'meaning'], rows),
      ].join('\n\n')
    }),
  )

const showsText = (shows: Shows): string =>
  Object.entries(shows)
    .map(([guarantee, verdict]) => `${guarantee} ${verdict}`)
    .join(', ')

const sequenceLine = (sequence: Sequence): readonly string[] => {
  const { row, tells, lock, shows, repaired, note } = sequence
  const repair =
    repaired === undefined
      ? []
      : [
          `Repaired: ${repaired.how}${repaired.lock === undefined ? '' : ` (${code(repaired.lock)})`}: ${showsText(repaired.shows)} (${code(`--sequence ${row}/repaired`)})`,
        ]
  const said = [
    `${showsText(shows)} (${code(`--sequence ${row}`)})`,
    ...repair,
    ...(note === undefined ? [] : [sentence(note)]),
  ]
  return [row, cell(tells), `[\`${lock}\`](locks/${lock}.md)`, cell(said.join('<br>'))]
}

const sequencesPage = (): string =>
  page(
    'Published fault sequences',
    `Each row below reproduces a sequence of faults from an article, a manual or a bug report, and gives the verdicts of that run. To see the trace
of a row, run \`npx locksim run --sequence A9.1\`. If the row names a repair, \`--sequence A9.1/repaired\` shows the run with that repair.
locksim’s tests run every sequence with three seeds.

Some published failures are missing, because they need something that the models do not simulate:

- the JVM’s memory model or its interrupts;
- a query planner;
- a semaphore;
- several locks, or several protected rows, in one run;
- a client that releases twice, or that repeats a write whose reply was lost.`,
    sections.map(({ section, title, sequences }) =>
      [
        `## ${section}: ${title}`,
        table(['row', 'what happens', 'lock', 'what the run shows'], sequences.map(sequenceLine)),
      ].join('\n\n'),
    ),
  )

/** The function that generates each page of docs/reference, by its file name. */
export const referencePages = (): ReadonlyMap<string, () => string> =>
  new Map([
    ...lockPages(),
    ['peers.md', peersPage],
    ['commands.md', commandsPage],
    ['module.md', modulePage],
    ['plan.md', planPage],
    ['model.md', modelPage],
    ['rules.md', rulesPage],
    ['scenarios.md', scenariosPage],
    ['faults.md', faultsPage],
    ['checkers.md', checkersPage],
    ['services.md', servicesPage],
    ...[...servicePages()].map(([name, text]) => [name, () => text] as const),
    ['sequences.md', sequencesPage],
    ['conformance.md', conformancePage],
    ['exports.md', exportsPage],
    ['output.md', outputPage],
  ])
