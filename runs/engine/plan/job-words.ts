/** Texts about an operation in the terms of its user: jobs for clients, hosts for the store, and requests by their text. */

import type { AnyFaultPlan, FactOf, TraceEvent } from '#sim'

/** At most `max` characters. The middle is left out, because a statement has its condition at the end. */
const withoutMiddle = (text: string, max: number): string => {
  if (text.length <= max) return text
  const head = text.slice(0, Math.ceil(0.6 * max)).replace(/ \S{0,12}$/, '')
  const tail = text.slice(text.length - (max - head.length - 2)).replace(/^\S{0,12} |^./, '')
  return `${head} … ${tail}`.trimEnd()
}

/** What a request loses first if it is too long. */
const DISPENSABLE: readonly (readonly [RegExp, string])[] = [
  [/ returning [^()']*$| limit 1\b|(?<=<script>) \d+/gi, ''],
  [/^(insert into \S+?) ?\([^()]*\)/i, '$1'],
  [/^(select) [\w., ]+,[\w., ]+? (?=from )/i, '$1 … '],
  [/'(\d{4})-\d\d-\d\d[ T][^']*'/g, "'$1…'"],
]

/** The text of a request with at most `max` characters. Up to `limit` are better than a gap in its middle. */
export const briefRequest = (text: string, max = 50, limit = max): string =>
  withoutMiddle(
    DISPENSABLE.reduce(
      (rest, [part, by]) => (rest.length > max ? rest.replace(part, by) : rest),
      text,
    ),
    limit,
  )

/** Leaves out the ends of the processes that locksim ends itself. */
export const withoutOwnEnds = <Event extends TraceEvent>(
  events: readonly Event[],
): readonly Event[] => {
  const over = events.findIndex(({ kind }) => kind === 'jobs-over')
  return events.filter(
    ({ kind }, at) =>
      kind !== 'crashed' || ((over < 0 || at < over) && events[at + 1]?.kind !== 'data-prepared'),
  )
}

/** The client of a request. If clients share a process, the node of the fact is the one that started it. */
export const senderOf = ({ hold }: FactOf<'job-asks'>): string => hold.replace(/#.*/, '')

/** The server of a request; for HTTP its host. */
export const receiverOf = ({ to, text }: FactOf<'job-asks'>): string =>
  to === 'store' ? (text.split(/[ /]/)[1] ?? to) : to

/** Names each client by its job, and the store by its host, as they were at the event with this index. */
export const inJobTerms = (text: string, events: readonly TraceEvent[], index: number): string =>
  text.replaceAll(/\bclient-\d+\b|\bstore\b/g, (name) => {
    const isNaming = (one: TraceEvent): boolean =>
      one.kind === 'job-asks' ? one.to === name : one.kind === 'job-began' && one.node === name
    const found =
      events.findLast((one, at) => at <= index && isNaming(one)) ?? events.find(isNaming)
    if (found?.kind === 'job-began') return `job ${found.n}`
    return found?.kind === 'job-asks' ? receiverOf(found) : name.replace('store', 'the HTTP stubs')
  })

/** The request before which a fault begins. */
const requestAt = ({ at }: AnyFaultPlan, events: readonly TraceEvent[]) =>
  typeof at === 'object' && 'event' in at && at.event === 'job-asks'
    ? events.filter(
        (one): one is FactOf<'job-asks'> => one.kind === at.event && one.node === at.node,
      )[(at.nth ?? 1) - 1]
    : undefined

/** Rewrites the words for the fault with this number, which name a request by its position. Those for a lock stay as they are. */
export const jobFaultWords = (
  words: string,
  fault: AnyFaultPlan,
  number: number,
  events: readonly TraceEvent[],
): string => {
  if (!events.some(({ kind }) => kind === 'data-prepared')) return words
  const began = events.findIndex((one) => one.kind === 'fault-began' && one.fault === number)
  const asked = requestAt(fault, events)
  if (asked === undefined) return inJobTerms(words, events, began)
  const { node, to } = asked
  // The text of the request comes last, because it may contain the names of nodes.
  const marked = words
    .replace(/request [\d,]+|(?<=made )a request(?: for the \w+ time)?/, '\0')
    .replace(
      `the first message from ${node} to ${to} before \0 of ${node}`,
      `\0 from ${node} to ${to}`,
    )
    .replace(`the first message from ${to} to ${node} before`, `the reply of ${to} to`)
    .replace(/^a statement( of .* stalled .*), before \0.*/, '\0$1')
    .replace('made \0', 'sent \0')
    .replace(/^(the first .*) before \0/, '$1 after \0')
    .replace(words.startsWith(node) ? `\0 of ${node}` : '\0', '\0')
    .replaceAll(/\bclient-\d+/g, (name) => (name === node ? senderOf(asked) : name))
  return inJobTerms(marked, events, events.indexOf(asked)).replace(
    '\0',
    () => `"${briefRequest(asked.text)}"`,
  )
}
