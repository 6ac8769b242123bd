/** How a hold can end badly: by a defect of this lock, which breaks a rule, or by a limit of its kind. */

import type { Hint } from './hints.ts'

/** What the owner of a lock can repair in its code. */
const DEFECTS = [
  'without-lock',
  'ends-other',
  'renews-other',
  'not-renewed',
  'stops-early',
  'not-released',
  'never-expires',
  'granted-twice',
  'same-token',
  'nobody-gets-it',
  'runs-twice',
  'misses-run',
  'lasts-too-long',
  'never-told',
  'token-order',
  'late-validity',
  'client-clock',
  'early-release',
  'work-hangs',
  'stale-snapshot',
  'ends-process',
  'never-returns',
  'starves',
  'breaks-invariant',
  'enters-unasked',
  'handler-throws',
  /** The operation fails without a fault, or with a delay of at most 1 s that is well within the lease. */
  'race',
  /** The operation fails after a broken connection or a crash. */
  'interrupted',
] as const

/** What a correct lock of the same kind suffers too, in the order of reports. */
export const LIMITS = [
  /** A fault let the due work of a scheduler run twice. */
  'repeated',
  /** A fault kept the due work of a scheduler from running at all. */
  'missed',
  /**
   * A job took longer than a lease that is not renewed. This is only a note if you pass `--faults`
   * or `--guarantee`, or if no other run harmed the data.
   */
  'long-work',
  /** The holder was paused until its lease had expired, or its write arrived late. */
  'late',
  /** The lock belongs to a connection that broke, or to a transaction that an error aborted. */
  'connection',
  /** The holder could not reach the servers to renew its lease. */
  'cut-off',
  /** A server restarted without the lock. */
  'forgets',
  /** Redis was full, and evicted a key of the lock. */
  'evicted',
  /** A replica was promoted without the lock, or a client still waits for the old leader. */
  'failover',
  /** The clock of a server was wrong, or a clock ran at the wrong rate. */
  'clock',
  /** A dead connection seems to be alive: the lock belongs to it, or a client waits on it. */
  'stuck',
  /**
   * PostgreSQL cancelled an advisory unlock, and the connection stayed open with the lock. That is
   * rare, because an unlock never waits: a cancel request has to arrive just while it runs.
   */
  'cancelled',
  /** The servers ran with a special setting, such as an idle timeout or a pooler. */
  'setting',
  /** The lock does not claim to be free of starvation, and other clients keep getting it first. */
  'unfair',
  /** A message between peers overtook an earlier one, and the algorithm needs ordered channels. */
  'reordered',
  /** A message between peers arrived twice, and the algorithm does not tolerate that. */
  'duplicated',
  /** A message between peers was lost, and the algorithm needs reliable channels. */
  'lost',
  /** A peer crashed, and the algorithm does not tolerate that. */
  'crashed',
] as const

/** The name of a limit. */
type LimitName = (typeof LIMITS)[number]

/** The name of a defect or a limit. */
export type EndingName = (typeof DEFECTS)[number] | LimitName

/** All names, the defects first. */
export const ENDING_NAMES: readonly EndingName[] = [...DEFECTS, ...LIMITS]

/** What to change so that a hold cannot end in a certain way. */
export interface Repair {
  /** What to change. */
  readonly text: string
  /** The same in a few words, for the table of limits. */
  readonly brief: string
  /** Set if it protects the data from an old holder: by tokens, or by the lock's own connection. */
  readonly kind?: 'tokens' | 'own-connection'
  /** The options of `locksim run` that show the effect, if there are any. */
  readonly options?: string
  /** If it is to use another lock: the command that shows that lock at work. */
  readonly example?: string
  /** The failures that it brings with other faults, as a clause. They are measured for each repair that is tried. */
  readonly price?: string
  /** The page of the documentation that explains it, if there is one. */
  readonly page?: string
  /** What to declare instead, if the lock does this on purpose. */
  readonly declaration?: string
  /** The number of failing runs in which it was tried. The guarantee held in each. Left out if it was only named. */
  readonly triedIn?: number
  /** Whether the tests of locksim apply it to an example of real code on such a server. */
  readonly isTested?: boolean
  /** Set if no further repair is known, so that the text is only the broken rule, or what is done already. Reports then have no `fix:`. */
  readonly isOnlyRule?: true
  /** For a defect: what its requests show, if that is one of the general causes. */
  readonly cause?: string
  /** The lines of the user's code that send the deciding requests. */
  readonly frames?: readonly CodeFrame[]
}

/** A statement of the user's code. */
export interface CodeFrame {
  /** Relative to the current folder. */
  readonly path: string
  readonly firstLine: number
  readonly lines: readonly string[]
  /** The lines around it, which often handle its reply. */
  readonly above: readonly string[]
  readonly below: readonly string[]
}

/** The stages of a hold. A renewal belongs to `work`. */
export const HOLD_STAGES = ['acquire', 'work', 'release'] as const

export type HoldStage = (typeof HOLD_STAGES)[number]

/** How a rule was broken. */
export interface Breach {
  /** What happens, in the present tense. */
  readonly text: string
  /** What the rule demands. */
  readonly demand: string
  /** The hold whose requests broke it, and their stage. */
  readonly hold?: string | undefined
  readonly stage: HoldStage
  /** When it was broken; left out if that lasts to the end of the run. */
  readonly atMs?: number | undefined
  /** A more specific repair, if the facts show its condition. */
  readonly hint?: Hint | undefined
  /** For a rule that guesses at intent: the declaration that settles it. */
  readonly declaration?:
    | { readonly intent: string; readonly inModel?: string; readonly inModule?: string }
    | undefined
}

/** How a hold ended, as plain data. */
export interface Ending {
  readonly name: EndingName
  /** Tells apart the endings of one name. */
  readonly way: string
  /** The client whose hold it was, if there is one. */
  readonly client?: string
  /** The client or job whose request ended or renewed it. */
  readonly by?: string
  /** For a limit of a campaign: the failures that its run needs, such as "2 of 3 servers lose their disks". */
  readonly situation?: string
  /** For a defect: the name of the rule, and how it was broken. */
  readonly rule?: string
  readonly breach?: Breach
  /** For an operation: set if its invariant fails only because the outcome of a job is unknown. */
  readonly forgetsUnknown?: true
  /** Set instead if its invariant may just as well demand that the work of such a job is finished or undone. */
  readonly dependsOnUnknown?: true
}

/** Whether it is a defect of this lock, and not a limit of its kind. */
export const isDefect = (name: EndingName | undefined): boolean =>
  DEFECTS.some((defect) => defect === name)

/** Whether it is a fault that peers do not tolerate. The run is then outside their assumptions, so it violates nothing that they claim. */
export const isOutsideAssumptions = (name: EndingName | undefined): boolean =>
  name === 'reordered' || name === 'duplicated' || name === 'lost' || name === 'crashed'

/** Whether work that was due was not done. */
export const isMiss = (name: EndingName | undefined): boolean =>
  name === 'misses-run' || name === 'lasts-too-long' || name === 'missed'

/** Whether every lock with a lease has this limit, even if its servers never fail. */
export const isOfAnyLease = (name: EndingName | undefined): boolean =>
  name === 'late' || name === 'cut-off' || name === 'long-work'

/** Whether a version of a lock is worse if only it has this ending. Other limits are the price of repairs, such as a TTL. */
export const isRegression = (name: EndingName | undefined): boolean =>
  isDefect(name) || name === 'forgets' || name === 'failover' || name === 'cancelled'

/** A repair as pages show it. */
export type Advice = Omit<Repair, 'brief'>

/** Whether nothing backs a repair: no trial on this lock, no test on real code, and no command that shows it. */
export const isOnlyNamed = ({ triedIn, isTested = false, example }: Advice): boolean =>
  triedIn === undefined && !isTested && example === undefined

/** Without a hint, programs get the broken rule as the text. */
export const repairOfBreach = ({ demand }: Breach, hint: string | undefined): Repair =>
  hint === undefined
    ? { text: demand, brief: demand, isOnlyRule: true }
    : { text: hint, brief: demand }
