/** The two ways in which SQL text fails: with an error of PostgreSQL, or because locksim does not model it. */

import { SimulationError } from '../../../kernel/index.ts'
import type { Ending } from '../../../services/sql/waits.ts'
import type { Answer, ErrorDetails, Severity } from '../../../services/sql/client-requests.ts'

/** An error that the client gets. It is no `Error`, because locks cause many, and a stack takes longer than a statement. */
export class SqlError {
  /** The SQLSTATE. */
  readonly code: string
  readonly text: string
  readonly details: ErrorDetails

  constructor(code: string, text: string, details: ErrorDetails = {}) {
    this.code = code
    this.text = text
    this.details = details
  }

  asAnswer(severity: Severity): Answer {
    return { type: 'report', severity, code: this.code, text: this.text, ...this.details }
  }
}

export const CANCELED = new SqlError('57014', 'canceling statement due to user request')

/** Fails the statement. */
export const raise = (code: string, text: string, details?: ErrorDetails): never => {
  throw new SqlError(code, text, details)
}

export const unmodelledText = (what: string): string =>
  `it uses ${what}, which locksim's PostgreSQL does not model`

/** Why PostgreSQL may refuse it too: the parser has no rule for it, or it has a name that the model does not know. */
export type Doubt =
  | { readonly kind: 'syntax' }
  | { readonly kind: 'type' | 'function'; readonly name: string }

export class Unmodelled extends SimulationError {
  readonly what: string
  readonly doubt: Doubt | undefined

  constructor(what: string, doubt: Doubt | undefined, suffix = '') {
    super(unmodelledText(what) + suffix)
    this.what = what
    this.doubt = doubt
  }
}

/** Ends the run. `what` completes "it uses …". */
export const unmodelled = (what: string, doubt?: Doubt): never => {
  throw new Unmodelled(what, doubt)
}

/** The same for a name, which PostgreSQL may not know either. */
export const unknownToModel = (what: string, doubt?: Doubt): never => {
  throw new Unmodelled(what, doubt, ', or the name is misspelled')
}

/** Fails a statement whose wait has ended without a grant. */
export const raiseFor = (ending: Exclude<Ending, 'granted'>): never => {
  if (ending === 'deadlock') return raise('40P01', 'deadlock detected')
  return ending === 'lockTimeout'
    ? raise('55P03', 'canceling statement due to lock timeout')
    : raise('57014', 'canceling statement due to statement timeout')
}
