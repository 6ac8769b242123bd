/** The result of shrinking a plan as text and as JSON: its size before and after, the necessary faults, and the cause. */

import { isOperation } from '#algorithms'
import { countOf, numeral } from '#checkers'
import type { NecessaryFault } from '../../explain/shrink/counterexample.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { Shrunk } from '../../explain/shrink/shrink-plan.ts'
import { SIZES, sizeOf } from '../../explain/shrink/sizes.ts'
import type { Size } from '../../explain/shrink/sizes.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import type { RunJson } from '../json/run-json.ts'
import { namedHarm } from '../../explain/story/harm-words.ts'
import { indented, pageOf, printable } from './style.ts'
import type { Style } from './style.ts'

export interface ShrinkReportInput {
  /** The guarantee that had to stay violated, or the path of a predicate. */
  readonly guarantee: string | undefined
  readonly predicate: string | undefined
  readonly before: RunResult
  readonly after: RunResult
  readonly shrunk: Shrunk
  readonly necessary: readonly NecessaryFault[]
  readonly cause: string | undefined
}

/** The JSON value of `shrink`. */
export interface ShrinkJson {
  readonly format: 'locksim-shrink/1'
  /** The name of the lock, or the path of its module. */
  readonly algorithm: string
  /** The guarantee that had to stay violated; null with `--predicate`. */
  readonly guarantee: string | null
  /** The module of `--predicate`, or null. */
  readonly predicate: string | null
  /** Whether no plan that is one step smaller fails. It is false if `--tries` was too low. */
  readonly minimal: boolean
  /** How many plans were run. */
  readonly tries: number
  /** How many plans are one step smaller than the result. */
  readonly weaker: number
  /** The size of the given plan: its numbers of `faults`, `clients`, `rounds`, `servers` and `events`. */
  readonly before: Size
  /** The size of the smallest plan. */
  readonly after: Size
  /** Each fault, and the verdict without it. */
  readonly necessary: readonly NecessaryFault[]
  /** The cause of the violation in words, or null. */
  readonly cause: string | null
  /** The smallest plan. */
  readonly plan: PlanInput
  /** The hash of its run. */
  readonly hash: string
  /** Its run, as `run --json` prints it. */
  readonly run: RunJson
}

/** The JSON value of the result. */
export const shrinkJson = (input: ShrinkReportInput, run: RunJson): ShrinkJson => {
  const { guarantee, predicate, before, after, shrunk, necessary, cause } = input
  const { minimal, tries, weaker } = shrunk
  return {
    format: 'locksim-shrink/1',
    algorithm: after.plan.algorithm,
    guarantee: guarantee ?? null,
    predicate: predicate ?? null,
    minimal,
    tries,
    weaker,
    before: sizeOf(before),
    after: sizeOf(after),
    necessary,
    cause: cause ?? null,
    plan: sparsePlan(after.plan),
    hash: after.hash,
    run,
  }
}

const NAME_COLUMNS = 8
const SIZE_COLUMNS = 11

const sizeTable = (
  { before, after }: ShrinkReportInput,
  { paint, columns }: Style,
): readonly string[] => {
  const room = Math.floor((columns - 2 - NAME_COLUMNS) / SIZES.length)
  const sizeLine = (name: string, texts: readonly string[]): string => {
    const cells = texts.map((text) => text.padStart(Math.min(SIZE_COLUMNS, room)))
    return `  ${name.padEnd(NAME_COLUMNS)}${cells.join('')}`
  }
  const row = (name: string, size: Size): string =>
    sizeLine(
      name,
      SIZES.map((what) => numeral(size[what])),
    )
  return [
    paint.dim(sizeLine('', SIZES)),
    row('before', sizeOf(before)),
    row('after', sizeOf(after)),
  ]
}

const certificate = ({ shrunk, guarantee, after }: ShrinkReportInput): string => {
  const { tries, minimal, weaker } = shrunk
  const tried = `${countOf(tries, 'plan')} tried`
  if (!minimal) return `It may shrink further: ${tried}, the limit set by --tries`
  const how = isOperation(after.algorithm) ? ' in the same way' : ''
  const does = guarantee === undefined ? 'does it' : `violates this guarantee${how}`
  return `It does not shrink further: none of the ${countOf(weaker, 'plan')} that ${weaker === 1 ? 'is' : 'are'} one step smaller ${does} (${tried})`
}

/** The text before the story of the smallest run. */
export const shrinkReport = (input: ShrinkReportInput, style: Style): string => {
  const { guarantee, predicate, after, necessary } = input
  const { paint } = style
  const faultLines = necessary.flatMap(({ fault, without }) => [
    ...indented(2, fault, style),
    ...indented(4, `without this fault: ${without}`, style, paint.dim),
  ])
  return pageOf([
    paint.strong(
      printable(
        `${after.plan.algorithm}, shrunk for ${guarantee === undefined ? (predicate ?? '') : namedHarm(guarantee)}`,
      ),
    ),
    ...sizeTable(input, style),
    ...indented(0, certificate(input), style),
    ...(faultLines.length === 0 ? [] : ['faults:', ...faultLines]),
  ])
}
