/** The state of a participant: its transactions, mostly on disk, and the row locks. */

import type { Stream } from '../../kernel/index.ts'
import type { RequestInput } from '../service.ts'
import type { ParticipantRequest, Stage } from './requests.ts'

export interface ParticipantOptions {
  /** how long it waits for the next message of the coordinator, by its monotonic clock */
  readonly timeoutMs: number
  /**
   * what it does after that time if it has voted yes: wait on; ask the others, and wait on unless one of them has decided or has not voted
   * yet; abort or commit at any stage; abort before the pre-commit and commit after it; or elect a new coordinator among the participants,
   * which decides by their stages
   */
  readonly onTimeout: 'wait' | 'ask' | 'abort' | 'commit' | 'by-stage' | 'terminate'
  /** when it executes and locks its row: before it votes, or not before the pre-commit */
  readonly executesAt: 'vote' | 'pre-commit'
  /** what happens to a transaction that finds the row locked: the participant votes no, or the transaction waits in the queue */
  readonly whenLocked: 'no' | 'wait'
  /** how many participants, counted from the last one, cannot execute and vote no */
  readonly votesNo: number
  /** each participant refuses one in this many transactions, chosen at random; 0 for none */
  readonly votesNoOneIn: number
}

/** The state of a backup coordinator. */
export interface Inquiry {
  /** Whether it asks for the stages, or has told the others to pre-commit. */
  readonly asks: 'stage?' | 'pre-commit'
  /** The answers of the others, by their index. */
  readonly answers: Map<number, Stage | 'recovering'>
  /** The number of expected answers. */
  readonly expected: number
}

/** One transaction at one participant. */
export interface Transaction {
  readonly name: string
  /** Its coordinator, for the checkers. */
  readonly client: string
  readonly row: string
  /** Written to disk before any answer is sent, as is `isLocking`. */
  stage: Stage
  isLocking: boolean
  /** When its timeout ends, on the monotonic clock. */
  dueMs: number
  /** How often it has asked the others without a result. */
  asked: number
  /** Whether it was down since it voted: it may have missed a decision of the others. */
  isRecovering: boolean
  inquiry: Inquiry | undefined
}

export interface ParticipantState {
  readonly index: number
  readonly size: number
  readonly options: ParticipantOptions
  readonly refusals: Stream
  readonly transactions: Map<string, Transaction>
  /** Transactions with a yes vote and no decision. */
  open: Transaction[]
  /** The transaction that has each row locked. */
  readonly locks: Map<string, Transaction>
  /** Requests that wait for a row, in order; in memory. */
  waiting: RequestInput<ParticipantRequest>[]
}

export const isDecided = ({ stage }: Transaction): boolean =>
  stage === 'committed' || stage === 'aborted'

/** The transaction of this name, created if it is unknown. */
export const transactionOf = (
  state: ParticipantState,
  name: string,
  client: string,
  row = '',
): Transaction => {
  const known = state.transactions.get(name)
  if (known !== undefined) return known
  const transaction: Transaction = {
    name,
    client,
    row,
    stage: 'initial',
    isLocking: false,
    dueMs: Infinity,
    asked: 0,
    isRecovering: false,
    inquiry: undefined,
  }
  state.transactions.set(name, transaction)
  return transaction
}

/** Restarts the timeout for the next message about it. */
export const waitOn = (
  { index, options }: ParticipantState,
  transaction: Transaction,
  nowMs: number,
): void => {
  const { onTimeout, timeoutMs } = options
  if (onTimeout === 'wait') return
  // The participants start one after another, so that the first live one has time to finish.
  const patienceMs = onTimeout === 'terminate' ? timeoutMs * (1 + index) : timeoutMs
  transaction.dueMs = nowMs + patienceMs
}
