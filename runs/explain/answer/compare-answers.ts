/** Decides whether a new version of a lock or an operation is worse than the old one, for `diff` and `check`. */

import type { GuaranteeName } from '#checkers'
import { isDefect, isRegression } from '../../engine/endings/endings.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import { hasFailure } from '../diagnosis/failing-run.ts'
import type { NamedFailure } from '../diagnosis/failing-run.ts'

/** The new version gives tokens and the old one did not; the reverse; or it still gives them, and its store no longer checks. */
export const TOKEN_CHANGES = ['new', 'lost', 'unchecked'] as const

export type TokenChange = (typeof TOKEN_CHANGES)[number]

/** A race shows under most other faults, too. While nobody can take over a lock, a lease that is not renewed does no harm. */
const mayHide = (failures: readonly NamedFailure[], one: NamedFailure): boolean =>
  hasFailure(failures, { ...one, ending: one.ending === 'not-renewed' ? 'never-expires' : 'race' })

/** The failures of only one version. What a new one may hide is not gone. */
export const compareFailures = <Old extends NamedFailure, New extends NamedFailure>(
  before: readonly Old[],
  after: readonly New[],
) => {
  const added = after.filter((one) => !hasFailure(before, one))
  const gone = before.filter((one) => !hasFailure(after, one))
  return {
    added,
    hidden: added.filter((one) => mayHide(gone, one)),
    gone: gone.filter((one) => !mayHide(added, one)),
  }
}

/** A finding of only one version. */
export interface OwnFinding {
  readonly guarantee?: string
  readonly ending?: Pick<Ending, 'name'>
  /** Its rule, stage and trouble, if a systematic run shows it. */
  readonly key?: string
  /** Whether only its ending counts. A documented or requested guarantee counts as a whole. */
  readonly byName: boolean
  /** Whether the other version makes the same mistake, which another defect hides. */
  readonly wasHidden?: boolean
  /** What has got worse, if it is about a situation. That is only a note if the lease has changed. */
  readonly worsened?: string
  readonly isOtherLease?: boolean
}

/** The answer on a version, without the findings that the other one has, too. */
export interface VersionAnswer<One extends OwnFinding> {
  readonly findings: readonly One[]
  /** The limits that its owner lives with. */
  readonly accepts?: readonly string[] | undefined
  /** Whether it gives fencing tokens, and whether its store checks anything, if that is known. */
  readonly tokens?: { readonly gives: boolean; readonly checks?: boolean }
}

/** The name by which a finding is compared. */
export const comparedName = ({ ending, guarantee }: OwnFinding) => ending?.name ?? guarantee

/** Whether two findings have one name. For operations that is a fault, which alone does not tell wrong data from stuck jobs. */
export const isAlike = (one: OwnFinding, other: OwnFinding, areOperations = false): boolean =>
  comparedName(one) === comparedName(other) && (!areOperations || one.guarantee === other.guarantee)

type Tokens = VersionAnswer<never>['tokens']

const tokenChangeOf = (before: Tokens, after: Tokens): TokenChange | undefined => {
  if (before === undefined || after === undefined) return undefined
  if (before.gives !== after.gives) return after.gives ? 'new' : 'lost'
  return before.checks === true && after.checks === false ? 'unchecked' : undefined
}

/** Whether the new version is worse, because it has lost the protection of its tokens. */
export const hasLostTokens = ({ tokens }: { readonly tokens: TokenChange | undefined }): boolean =>
  tokens !== undefined && tokens !== 'new'

interface ComparisonRules {
  /** Then a new limit is worse, too, unless it is accepted. */
  readonly areOperations?: boolean
  /** Whether the old version kept the data safe. They must stay so, unless a new limit is the price of a repair, such as a TTL. */
  readonly hadSafeData?: boolean
}

/** What is worse in the new version, what is better, and what has only changed. */
export const compareAnswers = <One extends OwnFinding>(
  before: VersionAnswer<One>,
  after: VersionAnswer<One>,
  { hadSafeData = false, areOperations = false }: ComparisonRules,
) => {
  const isRepaired = before.findings.some(({ ending }) => isDefect(ending?.name))
  const isWorse = (one: One): boolean => {
    const { guarantee, ending, byName, key, wasHidden = false } = one
    if (one.isOtherLease === true) return false
    if (key !== undefined && !wasHidden) return true
    if (byName && after.accepts?.includes(ending?.name ?? '') === true) return false
    if (!byName || ending === undefined) return true
    // The old version may have lost its lock in a more common way, which has hidden the rare one.
    if (ending.name === 'cancelled' && isRepaired) return false
    if ((areOperations || isRegression(ending.name)) && !wasHidden) return true
    const harmsStore = explainedBy(guarantee as GuaranteeName) === 'exclusion/effect'
    return hadSafeData && harmsStore && !isRepaired
  }
  // Both versions can have the same defect with different plans. That is no repair.
  const isShared = (one: One): boolean =>
    after.findings.some((other) =>
      one.byName ? isAlike(one, other, areOperations) : other.guarantee === one.guarantee,
    )
  return {
    worse: after.findings.filter(isWorse),
    changes: after.findings.filter((one) => !isWorse(one)),
    better: before.findings.filter((one) => one.wasHidden !== true && !isShared(one)),
    tokens: tokenChangeOf(before.tokens, after.tokens),
  }
}
