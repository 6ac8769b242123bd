/** Counts the errors of jobs that no fault explains: those with which they fail, and the conflicts that they catch. */

import type { ObservedJob } from '#algorithms'
import { numeral } from '#checkers'
import type { FactOf, TraceEvent } from '#sim'
import { briefRequest } from '../plan/job-words.ts'
import { shapeOfText } from './job-requests.ts'

export interface JobError {
  readonly text: string
  readonly code?: string
  count: number
  readonly kind: keyof typeof LEADS
}

/** The errors that need a second transaction. */
const CONFLICTS: Readonly<Record<string, string>> = {
  '40001': 'serialization failure',
  '40P01': 'deadlock',
  '55P03': 'lock not available',
}

/** It only follows from an earlier error. */
const ABORTED = '25P02'

/** A fact has only the beginning of a message, and its values decide where that ends. */
const SHAPE_MAX = 50

const shapeOfError = (job: { readonly text: string }): string =>
  shapeOfText(job).slice(0, SHAPE_MAX)

export class JobErrors {
  private readonly errors = new Map<string, JobError>()
  private readonly serial: readonly string[]

  /** `serial`: jobs that ran one after the other. */
  constructor(serial: readonly ObservedJob[]) {
    this.serial = serial.filter(({ hasReturned }) => !hasReturned).map(shapeOfError)
  }

  /** `isRace`: the run has only short delays, which explain no error. */
  add(events: readonly TraceEvent[], isRace = false): this {
    let [hasFault, hasLag, running, hasOverlap] = [false, false, 0, false]
    for (const event of events) {
      if (event.kind === 'fault-began')
        [hasFault, hasLag] = [!isRace, hasLag || event.what === 'lag']
      if (event.kind === 'job-began' && ++running > 1) hasOverlap = true
      if (event.kind !== 'job-ended') continue
      running--
      if (event.outcome === 'failed' || !hasFault)
        this.addJob(event, hasLag ? 'lag' : hasOverlap ? 'concurrent' : 'thrown')
    }
    return this
  }

  /** The commonest first. */
  get all(): readonly JobError[] {
    return [...this.errors.values()].sort((one, other) => other.count - one.count)
  }

  private addJob(job: FactOf<'job-ended'>, kindIfNew: JobError['kind']): void {
    const { outcome, text, codes = [] } = job
    const isNew = outcome !== 'ok' && !this.serial.includes(shapeOfError(job))
    // A job that also fails alone has got over its conflicts.
    const last = codes.findLast((code) => code !== ABORTED && (isNew || !(code in CONFLICTS)))
    if (outcome !== 'ok') this.count(isNew ? kindIfNew : 'thrown', text, last)
    for (const [code, name] of Object.entries(CONFLICTS))
      if (code !== last && codes.includes(code)) this.count('caught', name, code)
  }

  /** An error keeps the kind with which it was first seen, in the simplest run. */
  private count(kind: JobError['kind'], text: string, code?: string): void {
    const key = `${kind === 'caught'} ${code} ${CONFLICTS[code ?? ''] ?? shapeOfError({ text })}`
    const error = this.errors.get(key) ?? { text, ...(code && { code }), count: 0, kind }
    error.count++
    this.errors.set(key, error)
  }
}

const LEADS = {
  concurrent: 'failed only beside others',
  lag: 'failed while a replica lagged',
  thrown: 'failed',
  caught: 'caught',
} as const

const NAMED_MAX = 3

/** An ORM may hide the message of the server, so a conflict goes by its name. */
const errorText = ({ count, text, code = '' }: JobError): string =>
  `${numeral(count)} × ${CONFLICTS[code] ?? briefRequest(text, 60)}${code && ` (${code})`}`

/** `failed only beside others: 12 × lock not available (55P03)`; empty if there are none. */
export const jobErrorsText = (errors: readonly JobError[] = []): string =>
  Object.entries(LEADS)
    .flatMap(([kind, lead]) => {
      const texts = errors.filter((one) => one.kind === kind).map(errorText)
      const more = texts.splice(NAMED_MAX).length
      return texts.length === 0
        ? []
        : `${lead}: ${texts.join(', ')}${more > 0 ? ` and ${more} more` : ''}`
    })
    .join('; ')

/** The same as a sentence of its own, if there are any. */
export const jobErrorNotes = (errors: readonly JobError[] = []): readonly string[] =>
  errors.length === 0 ? [] : [`without faults, jobs ${jobErrorsText(errors)}`]
