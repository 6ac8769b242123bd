/** The result of a check as text: a line for each lock, the differences with their stories, and what to do next. */

import { countOf } from '#checkers'
import { listOf } from '#sim'
import type { CheckResult } from '../../commands/check/check-folder.ts'
import { FRESH_RUNS } from '../../commands/check/differences.ts'
import type { CheckDifference, Rechecked } from '../../commands/check/differences.ts'
import type { LockCheck } from '../../commands/check/lock-task.ts'
import { shardText } from '../../commands/check/shard.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { serviceFlags, withStatedText } from '../../engine/plan/service-options.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { worsenedSentence } from '../../explain/story/worsened.ts'
import { gapBehind, signed, signOfViolated, statement } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { conditionLines } from './answer-text.ts'
import { commandAfter, hanging, indented, pageOf, printable } from './style.ts'
import type { Style } from './style.ts'
import { warningsOfCheck } from '../operation-warnings.ts'
import type { ShownFailure } from './counterexample-text.ts'
import { counterexampleLines, furtherLines, noteLines } from './counterexample-text.ts'
import { profileSentence } from './profile-text.ts'
import { acceptedLines } from './recorded-text.ts'
import { searchTexts } from './search-text.ts'

/** The counterexamples, by the difference that they show. */
export type CheckFailures = ReadonlyMap<CheckDifference, ShownFailure>

/** The pages that were written, by the difference that they show. */
export type Pages = ReadonlyMap<CheckDifference, string>

/** A violation has the sign of its kind. Other differences are not violations. */
const signOfDifferences = (differences: readonly CheckDifference[]): Sign => {
  const violated = differences.flatMap(({ kind, guarantee }) =>
    kind === 'broken' && guarantee !== undefined ? [guarantee] : [],
  )
  return violated.length > 0 ? signOfViolated(violated) : 'failed'
}

/** The result for one lock in a line, and below it the changes in its code. `all` are the names of all locks. */
export const checkLine = (check: LockCheck, all: readonly string[], style: Style): string => {
  const { edits, update, notes } = check
  const warnings = warningsOfCheck(check).flatMap((text) =>
    indented(2, `WARNING: ${text}`, style, style.paint.strong),
  )
  // With many locks, each gets one line.
  const worth =
    all.length === 1 && check.differences.length === 0 && update === undefined
      ? searchTexts(check.search)
      : []
  const caveats = [...(check.caveats ?? []), ...worth].flatMap((text) =>
    indented(2, text, style, style.paint.dim),
  )
  const line = pageOf([
    resultLine(check, all, style).trimEnd(),
    ...conditionLines(check, style),
    ...warnings,
    ...caveats,
  ])
  // With --update, the code is recorded as well.
  if (update !== undefined) return line + pageOf(acceptedLines(check, style))
  const changed =
    edits.length === 0
      ? []
      : [`changed since its counterexamples were recorded: ${edits.join(', ')}`]
  return pageOf([
    line.trimEnd(),
    ...changed.flatMap((text) => indented(2, text, style, style.paint.dim)),
    ...notes.flatMap((text) => indented(2, text, style)),
  ])
}

const resultLine = (check: LockCheck, all: readonly string[], style: Style): string => {
  const { algorithm, budget, files, verdicts, differences, notes, recorded, update, operation } =
    check
  const systematic = operation?.runs ?? check.systematicRuns ?? 0
  const fixed = systematic === 0 ? '' : `${countOf(systematic, 'systematic run')}, `
  const accepted = operation?.accepts.length ? `; it accepts ${listOf(operation.accepts)}` : ''
  const name = printable(algorithm).padEnd(Math.max(...all.map(({ length }) => length)))
  // "0 counterexamples" would contradict the warning on a failure that is being recorded.
  const saved =
    (operation ?? update) && files.length === 0
      ? ''
      : `${countOf(files.length, 'counterexample')}, `
  const tested = `${saved}${fixed}${countOf(budget.runs, 'random run')}${withStatedText(budget.service)}${accepted}`
  const violated = Object.keys(verdicts).filter((guarantee) => verdicts[guarantee] === 'violated')
  const skipped = check.isCached === true ? 'skipped (cached, inputs unchanged); ' : ''
  const first = `${check.needsUpdate === true ? 'its record needs --update; ' : ''}${skipped}`
  const line = (sign: Sign, told: string): string =>
    pageOf(
      hanging(
        `${signed(sign, style)}${gapBehind(sign)}${name}  `,
        `${first}${told}`,
        style,
        style.paint.dim,
      ),
    )
  if (differences.length > 0) {
    const found =
      recorded === undefined
        ? countOf(differences.length, 'problem')
        : `${countOf(differences.length, 'difference')} from the record`
    return line(signOfDifferences(differences), `${found}; checked: ${tested}`)
  }
  const passed = warningsOfCheck(check).length === 0 ? 'good' : 'aside'
  if (update !== undefined) return line(passed, `checked: ${tested}`)
  if (notes.length > 0) return line('aside', `no worse than recorded: ${tested}`)
  if (recorded !== undefined) return line(passed, `as recorded: ${tested}`)
  return violated.length === 0 || operation !== undefined
    ? line(passed, `held: ${tested}`)
    : line('aside', `violated, but not claimed: ${listOf(violated)}; checked: ${tested}`)
}

/** What is shown of the differences besides their messages. */
interface Shown {
  readonly failures: CheckFailures
  readonly pages: Pages
  /** The folder of the documentation, e.g. `docs/`. */
  readonly docs: string
}

/** The options of `run` for a plan that violates the guarantee now, if it is not the recorded one. */
const similarRun = ({ recheck, counterexample }: Rechecked): readonly string[] | undefined => {
  if (recheck.outcome !== 'still broken') return undefined
  const [now, recorded] = [recheck.plan, parsePlan(counterexample.plan)].map((plan) =>
    JSON.stringify(sparsePlan(plan)),
  )
  return now === undefined || now === recorded
    ? undefined
    : ['--plan', now, '--guarantee', counterexample.guarantee]
}

/** The command that shows a difference again: its counterexample, a similar plan, or the random runs of the lock. */
export const repeatCommand = (
  folder: string,
  { algorithm, files, budget: { seed, runs, effort, service } }: LockCheck,
  { file }: CheckDifference,
): string => {
  if (file === undefined) {
    const budget = [
      '--seed',
      String(seed),
      '--runs',
      String(runs),
      ...(effort === undefined ? [] : ['--effort', String(effort)]),
    ]
    return commandLine(['check', folder, '--only', algorithm, ...budget, ...serviceFlags(service)])
  }
  const repeated = files.find(({ path }) => path === file)
  const similar = repeated === undefined ? undefined : similarRun(repeated)
  return commandLine(similar === undefined ? ['replay', file] : ['run', algorithm, ...similar])
}

const differenceOf = (
  folder: string,
  lock: LockCheck,
  difference: CheckDifference,
  { failures, pages, docs }: Shown,
  style: Style,
): readonly string[] => {
  const { message, news = message, worsened } = difference
  const failure = failures.get(difference)
  const html = pages.get(difference)
  const isFirst = lock.differences.find((one) => failures.has(one)) === difference
  if (failure !== undefined) {
    const layout = { docs, notes: worsened === undefined ? noteLines(news, style) : [] }
    return [
      ...(worsened === undefined
        ? []
        : [...statement(signOfDifferences([difference]), worsenedSentence(worsened), style), '']),
      ...(isFirst ? counterexampleLines : furtherLines)({ ...failure, html }, layout, style),
      '',
    ]
  }
  return [
    ...statement(signOfDifferences([difference]), message, style),
    ...commandAfter('html:', html, style),
    ...commandAfter('again:', repeatCommand(folder, lock, difference), style),
    '',
  ]
}

const nounFor = (checks: readonly LockCheck[]): string => {
  const operations = checks.filter(({ operation }) => operation !== undefined)
  if (operations.length === 0) return 'lock'
  return operations.length === checks.length ? 'operation' : 'module'
}

const hintOf = (
  { folder, locks, service, shard }: CheckResult,
  style: Style,
): readonly string[] => {
  const kinds = new Set(locks.flatMap(({ differences }) => differences.map(({ kind }) => kind)))
  const noun = nounFor(locks.filter(({ differences }) => differences.length > 0))
  if (kinds.size === 1 && kinds.has('fails')) return [`Fix the code of the ${noun}.`]
  if (noun === 'operation' && kinds.has('untested'))
    return ['Too little was tested, so this cannot be recorded.']
  const advice = kinds.has('broken')
    ? `Fix the ${noun}. If the change is intended, record it and commit the files:`
    : 'If the change is intended, record it, and commit the files:'
  // The next check uses these parameters only if they are recorded.
  const asked = locks.find(
    ({ recorded, budget }) => recorded === undefined && budget.runs !== FRESH_RUNS,
  )
  const runs = asked === undefined ? [] : ['--runs', String(asked.budget.runs)]
  const part = shard === undefined ? [] : ['--shard', shardText(shard)]
  const update = commandLine([
    'check',
    folder,
    ...part,
    ...runs,
    ...serviceFlags(service),
    '--update',
  ])
  return [...indented(0, advice, style), `  ${printable(update)}`]
}

/** Which part of the locks was checked; empty without a shard. */
export const shardLine = ({ shard, locks }: CheckResult, style: Style): string => {
  if (shard === undefined) return ''
  const total = countOf(shard.totalLocks, nounFor(locks) === 'lock' ? 'lock' : 'module')
  const what =
    shard.index > shard.totalLocks
      ? `nothing to check, with only ${total} for ${shard.count} shards`
      : `checked ${locks.length} of ${total}`
  return pageOf(indented(0, `shard ${shardText(shard)}: ${what}`, style))
}

/** The differences, and what to do about them. */
export const checkDifferences = (result: CheckResult, shown: Shown, style: Style): string => {
  const lines = result.locks.flatMap((lock) =>
    lock.differences.length === 0
      ? []
      : [
          ...(result.locks.length === 1 ? [] : [style.paint.strong(printable(lock.algorithm)), '']),
          ...lock.differences.flatMap((one) =>
            differenceOf(result.folder, lock, one, shown, style),
          ),
        ],
  )
  const hasNews = lines.length > 0 || result.locks.some(({ notes }) => notes.length > 0)
  return hasNews ? pageOf(['', ...lines, ...hintOf(result, style)]) : ''
}

/** The changes that `--update` wrote. */
export const checkChanges = ({ changes }: CheckResult, style: Style): string =>
  changes.length === 0
    ? `\nnothing has changed, nothing was written\n`
    : pageOf([
        '',
        ...changes.flatMap(({ what, path, why }) => [
          `${style.paint.strong(what)} ${printable(path)}`,
          ...indented(2, why, style, style.paint.dim),
        ]),
      ])

/** The lines about a module that was just recorded. */
export const recordedLines = (check: LockCheck, style: Style): readonly string[] => {
  const { algorithm, operation, update } = check
  const profile = update?.record.profile
  const failing =
    operation === undefined
      ? 'it gets a new defect, or violates a guarantee that holds today'
      : 'its data go wrong, or its jobs get stuck, in a new way'
  return [
    ...indented(0, `${algorithm} is recorded: the check now fails if ${failing}.`, style),
    ...checkLine(check, [algorithm], style).trimEnd().split('\n'),
    ...(profile === undefined ? [] : indented(0, profileSentence(profile), style)),
  ]
}
