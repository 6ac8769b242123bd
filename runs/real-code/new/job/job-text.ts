/** Puts the text of an operation together. Types are enclosed in «…». */

import { UNWRITTEN } from '../../adapter/operation/unfit-operation.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { writeApplicationStart } from '../draft/application-start.ts'
import type { ModuleDraft, Target } from '../draft/draft.ts'
import type { ModuleBuilder } from '../draft/module-builder.ts'
import {
  importingText,
  paragraphs,
  processStart,
  settingsLines,
  variablesIn,
} from '../draft/module-text.ts'
import { CallWriter } from '../draft/write-calls.ts'
import { reachOf } from '../search/candidates.ts'
import type { Workbench } from '../search/workbench.ts'
import { skipOwnSync } from '../source/own-sync.ts'
import type { Surroundings } from '../surroundings/find-surroundings.ts'
import { indent } from '../text.ts'
import { OPEN_REDIS, openRedisLine, queryCall, queryLines, servicesLines } from './data-access.ts'
import type { ExampleRow, RowRequest } from './example-rows.ts'
import { keyLines } from './repeated-keys.ts'

export interface JobDraft extends ModuleDraft {
  /** Variables of the environment that get a value although the files load without one. */
  readonly variables: readonly string[]
  readonly hosts: readonly string[]
  /** The rows that `setup` inserts, and what they are made from. */
  readonly rows: readonly ExampleRow[]
  readonly wanted: RowRequest
  /** Its other statements, by the key that they fill. */
  readonly seeds: ReadonlyMap<string, string>
  readonly usesSql?: boolean
  /** The address of the Redis server that has data. */
  readonly redis?: string | undefined
  /** Statements that `setup` and `invariant` show as comments. */
  readonly suggested?: { readonly seeds: readonly string[]; readonly reads: readonly string[] }
  /** Statements with which the invariant of a trial looks at the data. */
  readonly probes?: readonly string[]
}

const importsFor = ({ typescript }: Target): readonly string[] => [
  `import assert from 'node:assert/strict'`,
  ...(typescript ? [`import type { JobResult } from 'locksim'`] : []),
]

/** Statements and comments. The connection to Redis is opened before the first one that needs it. */
const bodyLines = (
  statements: readonly string[],
  comments: readonly string[] = [],
): readonly string[] => {
  const lines = [...statements, ...comments.map((line) => `// ${line}`)]
  const first = lines.findIndex((line) => line.includes('await keys.'))
  if (first >= 0)
    lines.splice(first, 0, first < statements.length ? OPEN_REDIS : `// ${OPEN_REDIS}`)
  return lines.map(indent)
}

const setupLines = (body: readonly string[]): readonly string[] => [
  'export const setup = async () => {',
  '  // TODO: check that setup creates the data that exist before the first job.',
  ...body,
  '}',
]

const rowLines = ({ table, sql, refusal }: ExampleRow): readonly string[] =>
  refusal === undefined
    ? [queryCall(sql)]
    : [
        `// TODO: correct this made-up row of ${table}, and insert it: ${refusal}.`,
        `// ${queryCall(sql)}`,
      ]

const COUNTS_JOBS = [
  `  const ok = jobs.filter(({ outcome }) => outcome === 'ok').length`,
  '  // After a fault, a job that threw or was cut off may or may not have taken effect.',
  `  const unknown = jobs.filter(({ outcome }) => outcome === 'unknown').length`,
]

const COUNTS_REQUESTS = [
  '  const requestsWith = (...outcomes«: string[]») =>',
  '    new Set(jobs.filter((one) => outcomes.includes(one.outcome)).map((one) => requestOf(one.n))).size',
  `  const ok = requestsWith('ok')`,
  '  // After a fault, a job that threw or was cut off may or may not have taken effect.',
  `  const unknown = requestsWith('ok', 'unknown') - ok`,
]

/**
 * Without its placeholder it does not run either, so it is never green by accident.
 *
 * @param repeats whether two jobs are one request, which must take effect only once
 */
const invariantLines = (reads: readonly string[], repeats = false): readonly string[] => [
  '// It runs in a new process after all jobs, and throws if the data are wrong.',
  'export const invariant = async (jobs«: readonly JobResult[]») => {',
  '  // TODO: in `invariant`, read your data and set the variable `booked` to the number of jobs that took effect.',
  ...reads,
  `  const booked«: number» = assert.fail('${UNWRITTEN}')`,
  '',
  '  // A job is `ok` if it returned; if yours can return without an effect, test its `value`, too.',
  ...(repeats ? COUNTS_REQUESTS : COUNTS_JOBS),
  '  assert.ok(ok <= booked && booked <= ok + unknown, `${booked} booked, ${ok} ok, ${unknown} unknown`)',
  '}',
]

const writeCall = (built: ModuleBuilder): string => {
  writeApplicationStart(built)
  const { call } = new CallWriter(built)
  skipOwnSync(built)
  return (built.draft.opensTransaction && built.enclosure?.(`await ${call}`)) || `return ${call}`
}

export const writeJob = (bench: Workbench, draft: JobDraft) => {
  const { candidate, variables, hosts, seeds, usesSql, redis, suggested, probes = [] } = draft
  const built = bench.builderFor(draft)
  const body = ownWork(() => writeCall(built))
  const around = bench.around(built, variables)
  const tables = ownWork(() => bench.tables.settingFor([...reachOf(candidate)], true))
  const access = [
    ...(usesSql === true ? queryLines(built) : []),
    ...(redis === undefined ? [] : [openRedisLine(built, redis)]),
  ]
  const used = variablesIn(body)
  const start = processStart(built, used)
  const examples = [...built.examples].join(', ')
  const text = paragraphs(
    [...importsFor(bench.target), ...around.imports, ...built.importLines()],
    settingsLines([...built.settings, ...around.settings, ...tables]),
    servicesLines(hosts),
    [
      ...[...built.unbuilt].map(
        (name) => `// TODO: replace missing('${name}'), which locksim could not build.`,
      ),
      ...start.lines,
    ],
    access.length === 0
      ? []
      : [
          '// For setup and invariant. They can also use the functions of your application.',
          ...access,
        ],
    setupLines([
      ...processStart(built, new Set()).waiting,
      ...bodyLines([...draft.rows.flatMap(rowLines), ...seeds.values()], suggested?.seeds),
    ]),
    keyLines(used),
    [
      '// Several processes call it at once. Its argument counts the jobs from 1.',
      `export const job = async (${used.has('n') ? '' : '_'}n«: number») => {`,
      ...start.waiting,
      ...(examples === '' ? [] : [`  // TODO: check the example values for ${examples}.`]),
      indent(body),
      '}',
    ],
    invariantLines(bodyLines(probes, suggested?.reads), keyLines(used).length > 0),
  )
  return { text, built, around }
}

/** The module for a file that does not load. */
export const jobSkeleton = (target: Target, around: Surroundings): string =>
  paragraphs(
    [...importsFor(target), importingText(target, around).trimEnd()],
    setupLines([]),
    [
      'export const job = async () => {',
      `  // TODO: call ${target.chosen} of \`code\`.`,
      `  throw new Error('the job is not written yet')`,
      '}',
    ],
    invariantLines([]),
  )
