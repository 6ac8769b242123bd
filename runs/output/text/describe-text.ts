/** A lock on one page: its row in the table of locks, its steps, documented guarantees, requirements and costs, when to use it, and how it fails. */

import { checkers, countOf, inMs, roughly } from '#checkers'
import { cellsOf } from '../../commands/matrix/cells.ts'
import type { CommitCosts, LockCosts } from '../../commands/matrix/costs.ts'
import type { Description } from '../../commands/matrix/description.ts'
import type { NoTakeOver } from '../../commands/matrix/long-waits.ts'
import type { Requirement } from '../../commands/matrix/requirements.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { tableRowLines } from './table-row-text.ts'
import { matrixConclusions } from './matrix-conclusions.ts'
import { matrixOfLock } from './matrix-text.ts'
import { namedHarm } from '../../explain/story/harm-words.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import { capitalised } from '../../explain/story/wording.ts'
import { storyText } from './story-text.ts'
import { hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'
import { explorationLines } from './exploration-text.ts'
import { assumptionTexts } from '../../engine/run/assumptions.ts'
import { clockWords } from '../../explain/shrink/cause.ts'

const NAME_COLUMNS = 20

const entry = (name: string, text: string, style: Style): string[] =>
  hanging(`  ${style.paint.dim(name.padEnd(NAME_COLUMNS))}`, text, style)

const list = (items: readonly string[], style: Style): string[] =>
  items.flatMap((item) => hanging('  - ', item, style))

const footnote = (text: string, style: Style): string[] => indented(2, text, style, style.paint.dim)

/** Longer words for the guarantees whose summary assumes that the reader knows its terms. */
const MEANINGS: Readonly<Record<string, string>> = {
  'exclusion/validity':
    'each holder calculates with its own clock how long its lease is valid (its validity). Two holders never have a valid lease at the same time',
  once: 'each time a scheduled job is due, it is not done twice, and it is not missed while a client could do it',
}

/** What a documented guarantee means, with its condition, and below that its source. */
const claimLines = (
  { guarantee, from }: Description['row']['algorithm']['claims'][number],
  style: Style,
): string[] => {
  const [source, condition] = from.split(/: (?=only if )/)
  const meaning =
    MEANINGS[guarantee] ?? checkers.find((one) => one.guarantee === guarantee)?.summary
  const text = `${meaning ?? guarantee}${condition === undefined ? '' : `, but ${condition}`}`
  return [
    ...list(
      [`${capitalised(text)}${meaning === undefined ? '' : ` (guarantee "${guarantee}")`}.`],
      style,
    ),
    ...indented(4, `Source: ${source}`, style, style.paint.dim),
  ]
}

const requirementLine = (one: Requirement, style: Style): string[] => {
  const { requirement, answer, because, heldWithoutFaults } = one
  const { paint } = style
  const tint = answer === 'yes' ? paint.good : answer === 'no' ? paint.bad : paint.dim
  const word = heldWithoutFaults === true ? 'not always' : answer
  const [first = '', ...more] = entry(requirement, `${word}: ${because}`, style)
  return [first.replace(word, tint(word)), ...more]
}

const requirementLines = (requirements: readonly Requirement[], style: Style): string[] => [
  ...requirements.flatMap((one) => requirementLine(one, style)),
  '',
  ...footnote(
    'These answers are for the default parameters. A "yes" means that no run showed otherwise (evidence, not proof).',
    style,
  ),
]

const takeOverText = (ms: number | undefined, none: NoTakeOver | undefined): string => {
  switch (none?.reason) {
    case undefined:
      return `the next client got the lock after ${roughly(ms ?? 0)}`
    case 'never':
      return 'no other client ever gets the lock, because it does not expire'
    case 'not seen':
      return `no other client got the lock within ${roughly(none.waitedMs)}`
    case 'not needed':
      return 'the next client was in already, so it did not wait'
    case 'not measured':
      return 'not measured, because no holder crashed in the run'
  }
}

const costLines = (costs: LockCosts, style: Style): string[] => {
  const { acquireRoundTrips, firstAcquireRoundTrips } = costs
  const first =
    firstAcquireRoundTrips > acquireRoundTrips ? ` (${firstAcquireRoundTrips} the first time)` : ''
  return [
    ...entry(
      'to acquire it',
      `${countOf(costs.acquireRequests, 'request')} in ${countOf(acquireRoundTrips, 'round trip')}${first}${costs.peerMessages > 0 ? `; ${countOf(costs.peerMessages, 'message')} between the servers per grant` : ''}`,
      style,
    ),
    ...entry(
      'to release it',
      `${countOf(costs.releaseRequests, 'request')} in ${countOf(costs.releaseRoundTrips, 'round trip')}`,
      style,
    ),
    ...entry('with 10 clients', `${countOf(costs.crowdRequests, 'request')} per grant`, style),
    ...entry('holder crashes', takeOverText(costs.takeOverMs, costs.noTakeOver), style),
    ...entry(
      'holder loses power',
      takeOverText(costs.takeOverSilentMs, costs.noTakeOverSilent),
      style,
    ),
    '',
    ...footnote(
      'Each number is one measurement with a latency of 1 ms, not an upper bound.',
      style,
    ),
  ]
}

const blockedText = ({ blockedMs = 0, stillBlocked }: CommitCosts): string => {
  if (stillBlocked === undefined) return `rows stayed locked for ${roughly(blockedMs)}`
  return stillBlocked.isForever
    ? 'rows stay locked as long as it is down'
    : `rows were still locked after ${roughly(stillBlocked.waitedMs)} without it, when the run ended`
}

const commitCostLines = (costs: CommitCosts, style: Style): string[] => [
  ...entry(
    'per transaction',
    `${countOf(costs.requests, 'request')}${costs.peerMessages > 0 ? `, ${countOf(costs.peerMessages, 'message')} between the participants` : ''}; decided after ${inMs(costs.decidedMs)}, with a latency of 1 ms`,
    style,
  ),
  ...entry('coordinator crash', blockedText(costs), style),
]

type WithNulls<Costs> = {
  readonly [Name in keyof Costs]: undefined extends Costs[Name]
    ? NonNullable<Costs[Name]> | null
    : Costs[Name]
}

const withNulls = <Costs extends object>(costs: Costs) =>
  Object.fromEntries(
    Object.entries(costs).map(([name, value]) => [name, value ?? null]),
  ) as WithNulls<Costs>

/**
 * `costs` has the measured costs. A lock also has `requirements`, each with an `answer` (`yes`,
 * `no`, `not offered` or `not tested`) and its reason, `because`. A `no` has
 * `heldWithoutFaults: true` if only faults violate the guarantee. Peers have `exploration` instead,
 * as in the output of `fuzz`.
 */
const numbersOf = (measured: Description['measured']) => {
  if ('exploration' in measured) return measured
  if ('commitCosts' in measured) {
    return { costs: withNulls(measured.commitCosts) }
  }
  const { requirements, costs } = measured
  return { requirements, costs: withNulls(costs) }
}

const tableJson = (table: Description['table']) =>
  'skip' in table
    ? null
    : table.cells.map(({ column, outcome, waitMs, note, plan }) => ({
        column: column.name,
        word: outcome ?? null,
        waitMs: waitMs ?? null,
        note: note ?? null,
        plan: plan === undefined ? null : sparsePlan(plan),
      }))

/** The page as one JSON value. */
export const describeJson = ({ row, table, measured }: Description) => {
  const { algorithm } = row
  const cells = cellsOf(row)
  return {
    format: 'locksim-describe/2',
    /** The name of the lock. */
    algorithm: algorithm.name,
    /** The lock in one line. */
    summary: algorithm.summary,
    /** The documentation or code that it follows. */
    sources: algorithm.sources,
    /** How it is acquired, held and released. */
    steps: algorithm.steps ?? [],
    /** When to use it, or null. */
    useWhen: algorithm.useWhen ?? null,
    /** The guarantees that it documents. */
    claims: algorithm.claims,
    /** What these guarantees take for granted, such as `stable-storage`. */
    assumes: algorithm.assumes ?? [],
    ...numbersOf(measured),
    /**
     * Its row in the table of locks, or null if it has none. Each cell has its `column`, its
     * `word` (`ok`, `warned`, `fenced`, `untested`, `stuck`, `UNSAFE` or `error`) and its worst
     * `plan`; both are null if the fault cannot happen, and `note` says why. `waitMs` is how long
     * the next client waits after the holder has died.
     */
    table: tableJson(table),
    /**
     * Each violated `guarantee` with its `fault` class, the `seed` for `run --under`, and the
     * command of an `example`. The last two may be null.
     */
    breaks: cells
      .filter(({ verdict }) => verdict === 'violated')
      .map(({ guarantee, fault, violated, runs, failing, example }) => ({
        guarantee,
        fault,
        violated,
        runs,
        seed: failing?.seed ?? null,
        example: example?.command ?? null,
      })),
  }
}

/** The page as text. */
export const describeReport = (description: Description, style: Style): string => {
  const { row, table, measured, simplest } = description
  const { algorithm } = row
  const { paint } = style
  const section = (title: string, lines: readonly string[]): string =>
    pageOf([...indented(0, title, style, paint.strong), ...lines, ''])
  const steps = algorithm.steps ?? ['not documented']
  const claims = algorithm.claims.flatMap((claim) => claimLines(claim, style))
  const byClass = `Results for each class of injected fault${claims.length === 0 ? '' : ' (* marks a guarantee that the lock documents)'}:`
  const assumed = assumptionTexts(algorithm)
  return [
    section(algorithm.name, indented(2, algorithm.summary, style)),
    'exploration' in measured
      ? pageOf([...explorationLines(measured.exploration, style), ''])
      : section(
          'Does the data stay safe in these situations?',
          'skip' in table
            ? indented(2, `They were not tested, because ${table.skip}.`, style)
            : tableRowLines(table, style),
        ),
    section(
      'Steps',
      steps.flatMap((step, index) => hanging(`  ${index + 1}. `, step, style)),
    ),
    section(
      'Sources',
      algorithm.sources.length === 0 ? ['  none'] : list(algorithm.sources, style),
    ),
    section('Documented guarantees', [
      ...(claims.length === 0 ? ['  none'] : claims),
      ...(assumed.length === 0
        ? []
        : indented(2, `These guarantees assume that ${assumed.join(', and that ')}.`, style)),
    ]),
    ...('commitCosts' in measured
      ? [section('Costs', commitCostLines(measured.commitCosts, style))]
      : []),
    ...('costs' in measured
      ? [
          section('Requirements', requirementLines(measured.requirements, style)),
          section('Costs', costLines(measured.costs, style)),
        ]
      : []),
    section('When to use it', indented(2, algorithm.useWhen ?? 'Not documented.', style)),
    `${paint.strong('How it fails')}\n${matrixConclusions([row], style)}\n`,
    pageOf(indented(0, byClass, style, paint.dim)),
    `${matrixOfLock(row, style, [], { inWords: true }).split('\n').slice(1).join('\n')}\n`,
    ...(simplest === undefined ? [] : [simplestText(simplest, style)]),
  ].join('')
}

const simplestText = (
  { guarantee, under, story, command, plan }: NonNullable<Description['simplest']>,
  style: Style,
): string => {
  const title = `Example: a violation of ${namedHarm(guarantee)} under ${under}`
  // A clock that is wrong from the start has no row in the story.
  const clocks = clockWords(plan).flatMap((text) =>
    hanging(`  ${style.glyphs.fault} `, text, style),
  )
  return `${pageOf([...indented(0, title, style, style.paint.strong), ...clocks])}\n${storyText(highlightsOf(story), style)}\n${style.paint.dim('again:')} ${command}\n`
}
