/** Counts the errors of jobs that no fault explains: those with which they fail, and the conflicts that they catch. */

import * as v from 'valibot'
import type { ObservedJob } from '#algorithms'
import { numeral } from '#checkers'
import type { TraceEvent } from '#sim'
import { briefRequest } from '../plan/job-words.ts'
import { shapeOfText } from './job-requests.ts'

export const jobErrorSchema = v.object({
  /** The beginning of the first such message. */
  text: v.string(),
  /** The SQLSTATE of the last statement that failed in such a job. */
  code: v.exactOptional(v.string()),
  /** The number of jobs. */
  count: v.number(),
  /** `concurrent`: jobs threw it, but not when they ran one after the other. `caught`: they returned all the same. */
  kind: v.picklist(['concurrent', 'thrown', 'caught']),
})

export type JobError = v.InferOutput<typeof jobErrorSchema>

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
  private readonly serial: readonly string[] | undefined

  /** `serial`: jobs that ran one after the other, if they are known. */
  constructor(serial?: readonly ObservedJob[]) {
    this.serial = serial?.filter(({ hasReturned }) => !hasReturned).map(shapeOfError)
  }

  /** `isRace`: the run has only short delays, which explain no error. */
  add(events: readonly TraceEvent[], isRace = false): this {
    for (const job of events) {
      if (job.kind !== 'job-ended' || (job.outcome === 'unknown' && !isRace)) continue
      const code = job.codes?.findLast((one) => one !== ABORTED)
      if (job.outcome === 'ok') {
        for (const one of new Set(job.codes))
          if (one in CONFLICTS) this.count('caught', CONFLICTS[one] as string, one)
      } else if (this.serial?.includes(shapeOfError(job)) === false)
        this.count('concurrent', job.text, code)
      // A job that also fails alone may have retried a conflict before.
      else
        this.count('thrown', job.text, this.serial && code && code in CONFLICTS ? undefined : code)
    }
    return this
  }

  /** The commonest first. */
  get all(): readonly JobError[] {
    return [...this.errors.values()].sort((one, other) => other.count - one.count)
  }

  private count(kind: JobError['kind'], text: string, code?: string): void {
    const key = `${kind} ${code} ${shapeOfError({ text })}`
    const error = this.errors.get(key) ?? { text, ...(code && { code }), count: 0, kind }
    error.count++
    this.errors.set(key, error)
  }
}

const LEADS = {
  concurrent: 'failed only beside others',
  thrown: 'failed',
  caught: 'caught',
} as const

const NAMED_MAX = 3

const errorText = ({ count, text, code }: JobError): string =>
  `${numeral(count)} × ${briefRequest(text, 60)}${code === undefined ? '' : ` (${code})`}`

/** `failed only beside others: 12 × could not obtain lock … (55P03)`; empty if there are none. */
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
