/** Everything that the page of a campaign shows, as plain data. */

import type { Picture } from '../../explain/story/picture/picture.ts'

/** A sentence with the sign that the terminal gives it. */
export interface SignedText {
  readonly sign: string
  /** Whether the sign is red. */
  readonly isHarm: boolean
  readonly text: string
}

/** A violation with its counterexample. */
export interface ListedViolation extends SignedText {
  /** What happened in the counterexample. */
  readonly cause: string
  /** Whether it is a defect or a limit. Otherwise a headline on it states its cause. */
  readonly hasEnding: boolean
  /** The guarantee of a defect or limit, or else how often the guarantee was violated. */
  readonly note: string
  /** For a defect: the lines that show its requests. */
  readonly evidence: readonly string[]
  readonly fix: string | undefined
  /** The name of its page, in the same folder. */
  readonly file: string | undefined
}

/** The violations of one kind: defects, limits or others. */
interface ViolationGroup {
  readonly title: string
  readonly violations: readonly ListedViolation[]
}

/** The result of one lock. */
export interface LockSection {
  readonly name: string
  readonly headline: SignedText
  /** Mutual exclusion, fencing and liveness, and what else explains the exit code. */
  readonly verdicts: readonly SignedText[]
  /** What limits the meaning of the headline. */
  readonly caveats: readonly SignedText[]
  /** The violation that the headline is about. */
  readonly worst: ListedViolation | undefined
  readonly picture: Picture | undefined
  /** What was measured: a label and a text for each row. */
  readonly profile:
    | { readonly title: string; readonly rows: readonly (readonly [string, string])[] }
    | undefined
  readonly notes: readonly string[]
  readonly groups: readonly ViolationGroup[]
  readonly coverage: readonly string[]
  /** The command that repeats its campaign. */
  readonly again: string | undefined
}

/** The data of the page. */
export interface CampaignPage {
  /** The answer for all locks together; undefined if there is only one. */
  readonly summary: SignedText | undefined
  /** The worst first. */
  readonly locks: readonly LockSection[]
  /** The command that repeats the campaign of several locks. */
  readonly again: string | undefined
}
