/** A draft of the module: what is called, and all decisions about it. Trial runs improve it step by step. */

import type { Member } from '../source/member-reader.ts'

/** The file or package with the lock or the job. */
export interface Target {
  /** As given by the user, without `#name`. */
  readonly what: string
  /** The function or export that the user chose. */
  readonly chosen: string | undefined
  readonly file: string
  /** The specifier by which the module imports it. */
  readonly from: string
  /** The absolute path of the module. */
  readonly module: string
  readonly typescript: boolean
  /** Whether the chosen function is the job of an operation. */
  readonly isJob: boolean
  /** The absolute path of the dump that has its tables. */
  readonly dump?: string
}

/** A function that may be the lock. */
export interface Candidate {
  /** The way from an export to the object that has the function: `new Locks(…)`, `.for(…)`. */
  readonly owners: readonly (Member & { readonly isAsync?: boolean })[]
  readonly called: Member
  /** All members of that object, or all exports. */
  readonly siblings: readonly Member[]
}

/** A string or a number that locksim has to invent. */
export interface Slot {
  /** The place of its function in the chain of calls, and its path there: `1.options.ttl`. */
  readonly id: string
  readonly name: string
  readonly type: 'string' | 'number' | 'bigint'
  readonly value: string | number
  /** Where a marked value arrived; missing before that is measured. The user fills in a gap. */
  readonly role?: 'key' | 'owner' | 'lease' | 'other' | 'gap'
  /** Whether only its name suggests that role. */
  readonly isByName?: boolean
  /** For a key: whether it takes the name of the lock. */
  readonly takesName?: boolean
  /** For a lease: the ms per unit. */
  readonly unitMs?: number
}

/** The call that ends a hold. */
export interface Release {
  readonly member: Member
  /** Whether it is a member of the acquired value, and not a sibling of the called function. */
  readonly isOfValue: boolean
  readonly given: readonly string[]
}

/** What a parameter for PostgreSQL may get. Locks of a session or a transaction depend on it. */
export type Handle = 'pool' | 'connection' | 'transaction'

export interface ModuleDraft {
  readonly candidate: Candidate
  readonly form: 'wrapper' | 'pair' | 'leader' | 'job'
  /** Where the source allows several readings: the number of the one to take, if it is not the first. */
  readonly choices: Readonly<Record<string, number>>
  readonly slots: Readonly<Record<string, Slot>>
  /** Whether its first call in a process comes before its connection is ready. */
  readonly skipsFirstLock?: boolean
  /** If its functions take a Node-style callback: whether they get one. */
  readonly callsBack?: boolean
  /** For a handler of HTTP requests: whether it returns its response, as Fastify and NestJS allow, and sends none. */
  readonly returnsResponse?: boolean
  /** Whether the module opens a transaction around the call. */
  readonly opensTransaction?: boolean
  /** What the parameter at this place gets, if that does not follow from its type. */
  readonly handle?: { readonly id: string; readonly kind: Handle }
  /** The guesses on which trial runs have shown the verdict to depend. */
  readonly conditions?: readonly string[]
  /** What the lock passes to its callback. */
  readonly workGets?: 'transaction' | 'flag' | 'release' | undefined
  /** The condition on `value` that means "not acquired". */
  readonly refusal?: string | undefined
  readonly release?: Release | 'none'
  /** The lock, if the call takes several things. */
  readonly key?: string
  /** Set if the user must complete it, perhaps with a row in a table. */
  readonly gaps?: { readonly lacksRow: string | undefined }
}

/** `Locks.withLock`, as users name it. */
export const labelOf = ({ owners, called }: Candidate): string =>
  [...owners, called].flatMap(({ name }) => name || []).join('.')
