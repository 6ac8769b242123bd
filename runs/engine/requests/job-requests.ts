/** The jobs of an operation with their requests, read from the events of a run. */

import type { ObservedJob, ObservedRequest } from '#algorithms'
import type { FactOf, TraceEvent } from '#sim'
import { senderOf } from '../plan/job-words.ts'
import { isClient } from '../plan/lock-setup.ts'
import { answersOf } from './message-rows.ts'
import { sqlReplyOf } from './sql-text.ts'

/** A request in a full trace. Those of `setup` and `invariant` have the name of their node as their hold. */
export interface JobRequest {
  /** The fact before it, with its job and its text. */
  readonly asked: FactOf<'job-asks'>
  /** Undefined if its process ended before that. */
  sent?: Extract<TraceEvent, { readonly kind: 'request-sent' }>
  arrivedMs?: number
  /** What the server answered, whether or not that arrived. */
  answered?: Extract<TraceEvent, { readonly kind: 'reply-sent' }>
  /** What its process got, in words. */
  reply?: string
}

/** All requests of a full trace, in the order in which their code made them. */
export const jobRequestsIn = (events: readonly TraceEvent[]): readonly JobRequest[] => {
  const requests: JobRequest[] = []
  const unsent = new Map<string, JobRequest>()
  const byMessage = new Map<number, JobRequest>()
  for (const event of events) {
    const next = unsent.get(event.node)
    const known = 'message' in event ? byMessage.get(event.message) : undefined
    if (event.kind === 'job-asks') {
      requests.push({ asked: event })
      unsent.set(senderOf(event), requests.at(-1) as JobRequest)
    } else if (event.kind === 'crashed') unsent.delete(event.node)
    else if (event.kind === 'request-sent' && next?.asked.to === event.to) {
      next.sent = event
      byMessage.set(event.message, next)
      unsent.delete(event.node)
    } else if (event.kind === 'request-arrived' && known) known.arrivedMs ??= event.atMs
    else if (event.kind === 'reply-sent' && known?.arrivedMs !== undefined) known.answered ??= event
  }
  for (const [message, reply] of answersOf(events))
    Object.assign(byMessage.get(message) ?? {}, { reply })
  return requests
}

/** A job of any run. `endedMs` is left out if it never ended. */
export type JobOfRun = ObservedJob & { readonly client: string; readonly endedMs?: number }

/** The jobs in the facts of a run. A request belongs to the latest job of its process, and times count from the end of `setup`. */
export const jobsIn = (facts: readonly TraceEvent[]): readonly JobOfRun[] => {
  const readyMs = facts.find(({ kind }) => kind === 'data-prepared')?.atMs ?? 0
  const jobs: (JobOfRun & { requests: ObservedRequest[] })[] = []
  const counts = new Map<string, number>()
  const traced = facts.some(({ kind }) => kind === 'reply-sent') ? jobRequestsIn(facts) : []
  const replies = new Map(traced.map(({ asked, answered }) => [asked, answered]))
  for (const fact of facts) {
    const { node: client } = fact
    const atMs = fact.atMs - readyMs
    if (fact.kind === 'job-began')
      jobs.push({ n: fact.n, client, beganMs: atMs, requests: [], hasReturned: false, text: '' })
    else if (fact.kind === 'job-ended') {
      const ended = { hasReturned: fact.outcome === 'ok', text: fact.text, endedMs: atMs }
      Object.assign(jobs.find(({ n }) => n === fact.n) ?? {}, ended)
    } else if (fact.kind === 'job-asks' && isClient(client)) {
      const nth = (counts.get(client) ?? 0) + 1
      counts.set(client, nth)
      const { to, text } = fact
      const { stallPoints } = sqlReplyOf(replies.get(fact))
      jobs
        .findLast((job) => job.client === client)
        ?.requests.push({ nth, atMs, to, text, ...(stallPoints && { stallPoints }) })
    }
  }
  return jobs
}

const VALUES = /'[^']*'|(?<![\w.+/=-])[\w.+/=-]*[\d…][\w.+/=…-]*/g

/** The same for requests that differ only in their values. */
export const shapeOfText = ({ text }: { readonly text: string }): string =>
  text.replaceAll(VALUES, '?')

/** Whether a request changes nothing, as far as its first word says. */
export const onlyReads = ({ text }: { readonly text: string }): boolean =>
  /^(?:select|prepare|begin|start|[hm]?get\w*|head|h?exists|p?ttl|[sz]card|s\w*members?|[lz]range\w*|[hl]len)\b/i.test(
    text,
  )
