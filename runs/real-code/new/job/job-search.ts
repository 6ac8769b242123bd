/** Improves the draft of an operation: it keeps each reading of the source and each example row with which the job gets further. */

import { UNBUILT } from '../../adapter/operation/unfit-operation.ts'
import { shapeOfText } from '../../../engine/requests/job-requests.ts'
import { isSqlQuery } from '../../../engine/requests/sql-text.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { missingPglite } from '../../dump/pglite.ts'
import type { Target } from '../draft/draft.ts'
import { KEY_QUESTION } from '../draft/example-values.ts'
import { otherReadings } from '../search/get-running.ts'
import { serverErrorsIn } from '../search/trial-run.ts'
import type { Workbench } from '../search/workbench.ts'
import { declaringFiles } from '../source/nearby-exports.ts'
import { wantedDump } from '../source/wanted-dump.ts'
import { usesIn } from '../surroundings/variable-uses.ts'
import { keyFilling } from './data-access.ts'
import { exampleRows } from './example-rows.ts'
import type { RowRequest } from './example-rows.ts'
import { writeJob } from './job-text.ts'
import type { JobDraft } from './job-text.ts'
import { tryJob } from './job-trial.ts'
import type { JobTrial } from './job-trial.ts'
import { behaviourIn, requestKeysIn } from './repeated-keys.ts'
import { otherStates, wishesOf, withWish } from './row-wishes.ts'
import { usedKeys } from './used-data.ts'
import type { UsedKey } from './used-data.ts'

export interface TriedJob {
  readonly draft: JobDraft
  readonly trial: JobTrial
}

/** A limit in runs and not in seconds, so that every machine writes the same module. */
const RUNS_MAX = 40
const STATES_MAX = 12
const KEYS_MAX = 8
/** It does not match the error for the HTTP interface of a store, which no stub may replace. */
const MISSING_HOST = / to (\S+), but no service answers there; /

/** The keys that may be data, on the first server that has any. */
export const dataKeysIn = (trial: JobTrial): readonly UsedKey[] => {
  const keys = usedKeys(trial).filter(({ isTemporary, endpoint }) => !isTemporary && endpoint)
  return keys.filter(({ endpoint }) => endpoint === keys[0]?.endpoint).slice(0, KEYS_MAX)
}

/** Runs a draft; again if it lacked a table or a service. */
export const runJob = (bench: Workbench, draft: JobDraft): TriedJob => {
  bench.save(writeJob(bench, draft).text)
  bench.runs++
  const trial = tryJob(bench.target.module)
  const [, host] = MISSING_HOST.exec(trial.problem ?? '') ?? []
  if (host !== undefined && !draft.hosts.includes(host) && bench.runs < 2 * RUNS_MAX)
    return runJob(bench, { ...draft, hosts: [...draft.hosts, host] })
  if (bench.tables.addMissing(trial.serverErrors, trial.problem)) return runJob(bench, draft)
  const usesSql =
    draft.usesSql === true || trial.requests.some(({ sent }) => isSqlQuery(sent?.body))
  return {
    trial,
    draft: { ...draft, usesSql, redis: draft.redis ?? dataKeysIn(trial)[0]?.endpoint },
  }
}

/** The kinds of requests that have succeeded count most: a job may also return because it has found nothing to do. */
const progressOf = ({ trial: { requests, events, problem } }: TriedJob): number => {
  const done = requests.filter(
    ({ answered }) => answered && serverErrorsIn([answered]).length === 0,
  )
  const hasEnded = events.some(({ kind }) => kind === 'job-ended')
  return (
    3 * new Set(done.map(({ asked }) => shapeOfText(asked))).size +
    Number(requests.length > 0) +
    Number(hasEnded) +
    Number(problem === undefined)
  )
}

/** For each key that the job has used, the statement for `setup`. */
export const keySeedsFor = (target: Target, trial: JobTrial): readonly JobDraft['seeds'][] =>
  dataKeysIn(trial).flatMap((key) => {
    const call = keyFilling(target, key)
    return call === undefined ? [] : new Map([[`key ${key.name}`, call]])
  })

/** Variables that may have the address or the key of a service. */
const serviceVariablesOf = ({ file }: Target): readonly string[] =>
  declaringFiles(file)
    .flatMap(usesIn)
    .filter(
      ({ name, hasDefault }) =>
        !hasDefault && /(?:URL|ENDPOINT|API|API_KEY|SECRET_KEY)$/.test(name),
    )
    .map(({ name }) => name)

const lacksService = ({ problem }: JobTrial): boolean => problem?.includes(UNBUILT) === true

/** Whether a job has come as far as something that only the user can supply. Without its data, it would hide that. */
const findsObstacle = (before: JobTrial, trial: JobTrial): boolean =>
  lacksService(trial) ||
  (trial.isRefused === true && trial.requests.length > before.requests.length)

/** The drafts to try next, each with the progress that it must add. An UPDATE also succeeds without its row, so a row need add none. */
function* variantsOf(
  bench: Workbench,
  { draft, trial }: TriedJob,
): Generator<readonly [JobDraft, gain: number]> {
  const questions = [...writeJob(bench, draft).built.questions].filter(
    ([question]) => !question.startsWith(KEY_QUESTION),
  )
  if (lacksService(trial)) {
    // With other data, the job would only avoid that service.
    for (const question of questions.filter(([name]) => name.startsWith('service ')))
      for (const reading of otherReadings(draft, question)) yield [reading, 1]
    return
  }
  const hangs =
    trial.isRefused !== true &&
    !trial.events.some(
      (one) => one.kind === 'job-ended' || (one.kind === 'crashed' && one.why !== undefined),
    )
  if (hangs) yield [{ ...draft, returnsResponse: true }, 1]
  const seeded = (seeds: JobDraft['seeds']) => ({
    ...draft,
    seeds: new Map([...draft.seeds, ...seeds]),
  })
  const { wanted } = draft
  const withRows = (request: RowRequest): JobDraft => ({
    ...draft,
    wanted: request,
    rows: exampleRows(trial.schema, request),
  })
  const wishes = wishesOf(trial, draft.rows)
  for (const wish of wishes)
    yield [withRows({ ...wanted, wishes: withWish(wanted.wishes, wish) }), 0]
  for (const seeds of keySeedsFor(bench.target, trial)) yield [seeded(seeds), 1]
  yield [{ ...draft, variables: serviceVariablesOf(bench.target) }, 1]
  if (trial.problem === undefined && trial.serverErrors.length === 0) return
  yield [withRows({ ...wanted, isRich: true }), 1]
  // A lookup may have found a row only because its made-up value is the job's.
  const ofRows = wishes.filter(({ table }) => draft.rows.some((row) => row.table === table))
  yield [withRows({ ...wanted, wishes: ofRows.reduce(withWish, wanted.wishes), areApart: true }), 1]
  const values = questions.filter(([question]) => question.startsWith('value '))
  // One statement may take several ids.
  for (const reading of [1, 2]) {
    const choices = Object.fromEntries(values.map(([question]) => [question, reading]))
    yield [{ ...draft, choices: { ...choices, ...draft.choices } }, 1]
  }
  const states = otherStates(trial, wanted.wishes).map(
    (wish) => () => withRows({ ...wanted, wishes: withWish(wanted.wishes, wish) }),
  )
  // After an error of the server, an argument is the more likely cause.
  if (trial.serverErrors.length === 0)
    for (const state of states.slice(0, STATES_MAX)) yield [state(), 1]
  for (const question of trial.requests.length > 0 ? [...values, ...questions] : questions)
    for (const reading of otherReadings(draft, question)) yield [reading, 1]
}

/** The search begins again with the dump. */
const waitsForDump = ({ target, tables }: Workbench): boolean =>
  target.dump === undefined &&
  ownWork(() => wantedDump(tables)) !== undefined &&
  missingPglite(target.module) === undefined

/** Returns the draft that came furthest. */
export const improveJob = (
  bench: Workbench,
  best: TriedJob,
  seen = new Set<string>(),
): TriedJob => {
  seen.add(writeJob(bench, best.draft).text)
  for (const [draft, gain] of variantsOf(bench, best)) {
    if (bench.runs >= RUNS_MAX || best.trial.code === 'other-backend' || waitsForDump(bench)) break
    const { text } = writeJob(bench, draft)
    if (seen.has(text)) continue
    seen.add(text)
    const tried = runJob(bench, draft)
    const hasOtherData = draft.seeds !== best.draft.seeds || draft.rows !== best.draft.rows
    if (
      (hasOtherData && findsObstacle(best.trial, tried.trial)) ||
      progressOf(tried) >= progressOf(best) + gain
    )
      return improveJob(bench, tried, seen)
  }
  return best
}

/** Jobs share a key that is named for that purpose, or whose repetition changes what a second job does. */
export const withRequestKeys = (bench: Workbench, tried: TriedJob): TriedJob => {
  const twoJobs = (draft: JobDraft): string => {
    bench.save(writeJob(bench, draft).text)
    return behaviourIn(tryJob(bench.target.module, 2))
  }
  let { draft } = tried
  for (const { question, name, isShared } of requestKeysIn(writeJob(bench, draft).built)) {
    if (!isShared || tried.trial.problem !== undefined) continue
    const own = { ...draft, choices: { ...draft.choices, [question]: 1 } }
    if (!name.toLowerCase().includes('idempoten') && twoJobs(own) === twoJobs(draft)) draft = own
  }
  return { ...tried, draft }
}
