/** Writes the module for a job, and says what that job did in a trial run. */

import { STORE } from '../../../engine/plan/lock-setup.ts'
import { jobsIn } from '../../../engine/requests/job-requests.ts'
import type { Target } from '../draft/draft.ts'
import { listing } from '../search/guesses.ts'
import { Workbench } from '../search/workbench.ts'
import { finish } from '../search/write-module.ts'
import type { WrittenModule } from '../search/write-module.ts'
import { missedIn } from '../source/lock-tables.ts'
import { chooseJob, unnamedJobError } from './choose-job.ts'
import { hostReading, keyCall, keyReading, queryCall } from './data-access.ts'
import { exampleRows } from './example-rows.ts'
import { dataKeysIn, improveJob, keySeedsFor, runJob, withRequestKeys } from './job-search.ts'
import type { TriedJob } from './job-search.ts'
import { jobSkeleton, writeJob } from './job-text.ts'
import type { JobTrial } from './job-trial.ts'
import { withPassedUses } from './passed-parameters.ts'
import { keyGuesses } from './repeated-keys.ts'
import { wishesOf, withWish } from './row-wishes.ts'
import { sqlName } from './schema.ts'
import { usedKeys, usedTables } from './used-data.ts'

/** Around any other client, a transaction of the module would hide that the job has none. */
const TRANSACTION = /^(?:t|tr?x|transaction)$/

const NEEDS_DATA = 'If it needs rows or keys, create them in `setup`. Check its arguments, too.'

const stepsOf = (trial: JobTrial): readonly string[] => {
  const [job] = jobsIn(trial.events)
  const [tables, keys] = [usedTables(trial), usedKeys(trial)]
  const mayLackData = job?.endedMs !== undefined && !job.hasReturned
  return [
    ...(job?.hasReturned === true
      ? [
          `In a trial run, the job finished${job.text && ` and returned ${job.text.replace(/(?<=^.{48}).+/, '…')}`}.`,
        ]
      : []),
    ...(mayLackData && tables.length + keys.length > 0 ? [NEEDS_DATA] : []),
    ...listing(
      'Tables that it writes',
      tables.flatMap(({ table, isChanged }) => (isChanged ? table.id : [])),
    ),
    ...listing(
      'Tables that it only reads',
      tables.flatMap(({ table, isChanged }) => (isChanged ? [] : table.id)),
    ),
    ...listing(
      'Redis keys that it uses',
      keys.map(({ name, isTemporary }) => (isTemporary ? `${name} (temporary)` : name)),
    ),
    ...listing(
      'HTTP requests',
      trial.requests.flatMap(({ asked }) => (asked.to === STORE ? asked.text : [])),
    ),
    ...listing('Errors of its servers', trial.serverErrors),
  ]
}

const assigned = (name: string, values: readonly string[]): readonly string[] =>
  values.map((value, index) => `const ${name}${values.length > 1 ? index + 1 : ''} = ${value}`)

/** Commands do not show the type of a key that a script writes, so one more run asks for it. */
const suggestionsFor = (bench: Workbench, { draft, trial: plain }: TriedJob) => {
  const { target } = bench
  const probes = dataKeysIn(plain).map((key) => keyCall(target, key, 'type'))
  const trial = probes.length === 0 ? plain : runJob(bench, { ...draft, probes }).trial
  const wishes = wishesOf(trial, draft.rows).reduce(withWish, draft.wanted.wishes)
  const rows = exampleRows(trial.schema, { ...draft.wanted, wishes }).filter(
    ({ table, refusal }) => refusal === undefined && draft.rows.every((one) => one.table !== table),
  )
  const seeds = keySeedsFor(target, trial).flatMap((one) => [...one])
  return {
    seeds: [
      ...rows.map(({ sql }) => queryCall(sql)),
      ...seeds.flatMap(([name, call]) => (draft.seeds.has(name) ? [] : call)),
    ],
    reads: [
      ...assigned(
        'rows',
        usedTables(trial).map(({ table }) => queryCall(`SELECT * FROM ${sqlName(table.id)}`)),
      ),
      ...assigned(
        'value',
        dataKeysIn(trial).map((key) => keyReading(target, key)),
      ),
      ...assigned('requests', draft.hosts.map(hostReading)),
    ],
  }
}

/** @throws InputError if the user has named no function of the file */
export const writeJobModule = (target: Target): WrittenModule => {
  const bench = new Workbench(target)
  const alone = bench.around()
  if (alone.problem !== undefined) {
    if (target.chosen === undefined) throw unnamedJobError(target, [])
    return finish(bench, jobSkeleton(target, alone), alone.guesses, {
      steps: [],
      problem: alone.problem,
    })
  }
  const candidate = withPassedUses(chooseJob(bench))
  const first = runJob(bench, {
    candidate,
    form: 'job',
    opensTransaction: candidate.called.parameters.some(({ name }) => TRANSACTION.test(name)),
    choices: {},
    slots: {},
    variables: [],
    hosts: [],
    rows: [],
    wanted: { wishes: [] },
    seeds: new Map(),
  })
  const best = withRequestKeys(bench, improveJob(bench, first))
  const { draft, trial } = best
  const { text, built, around } = writeJob(bench, {
    ...draft,
    suggested: suggestionsFor(bench, best),
  })
  const guesses = [
    ...listing(
      '`setup` fills these with made-up data',
      new Set([
        ...draft.rows.flatMap(({ table, refusal }) => (refusal === undefined ? table : [])),
        ...draft.seeds.keys(),
      ]),
    ),
    ...keyGuesses(built),
    ...listing(
      'Made-up settings',
      built.slots.map(({ name, value }) => `${name}=${value}`),
    ),
    ...built.guesses,
    ...listing('Left to their defaults', built.omitted),
    ...listing('Stubs that do nothing', built.stubbed),
    ...listing('Stubs that log each request and answer with 200', draft.hosts),
    ...around.guesses,
  ]
  const [lacking] = missedIn(trial.serverErrors)
  const problem =
    around.problem ??
    trial.problem ??
    (lacking && `the table ${lacking} does not exist, and the job hides that error`)
  return finish(bench, text, guesses, {
    steps: stepsOf(trial),
    problem,
    code: trial.code,
    usedTables: usedTables(trial).map(({ table }) => table.id),
  })
}
