/** What the picture of an operation has instead of holds and a counter: its jobs, their keys, and the result of the invariant. */

import type { TraceEvent } from '#sim'
import { collectSpans } from './span.ts'
import type { Span } from './span.ts'

/** A job, or the time for which a key of it existed. */
export interface JobSpan extends Span {
  /** The client of a job, or the name of a key. */
  readonly lane: string
  readonly client: string
  /** `job 1`. */
  readonly name: string
  /** The outcome of a job, or why a key ended unless a request removed it. */
  readonly end: string
}

export interface JobSpans {
  readonly jobs: readonly JobSpan[]
  readonly keys: readonly JobSpan[]
  /** Left out if the run ended before the invariant. */
  readonly checked?: { readonly atMs: number; readonly why?: string }
}

export const jobSpansOf = (events: readonly TraceEvent[], endMs: number): JobSpans => {
  const [jobs, keys] = [collectSpans<JobSpan>(endMs), collectSpans<JobSpan>(endMs)]
  const names = new Map<string, string>()
  /** On how many servers each key exists. */
  const copies = new Map<string, number>()
  for (const event of events) {
    const { node, atMs: fromMs } = event
    if (event.kind === 'job-began') {
      const name = `job ${event.n}`
      names.set(event.hold, name)
      jobs.begin(node, { lane: node, client: node, name, end: 'unknown', fromMs })
    } else if (event.kind === 'job-ended') jobs.end(node, fromMs, { end: event.outcome })
    else if (event.kind === 'crashed') jobs.end(node, fromMs)
    else if (event.kind === 'key-leased' || event.kind === 'key-ended') {
      const { key: lane, client, hold } = event
      const id = `${hold} ${lane}`
      const count = (copies.get(id) ?? 0) + ('cause' in event ? -1 : 1)
      copies.set(id, count)
      if ('cause' in event && count === 0)
        keys.end(id, fromMs, { end: event.cause.replace('request', '') })
      else if (!keys.open(id))
        keys.begin(id, { lane, client, name: names.get(hold) ?? client, end: '', fromMs })
    }
  }
  const checked = events.find((one) => one.kind === 'data-checked')
  return { jobs: jobs.all, keys: keys.all, ...(checked && { checked }) }
}

/** What to write on its bar, the longest text first. */
export const spanTexts = ({ name, end }: JobSpan): readonly string[] => [
  end ? `${name}: ${end}` : name,
  name,
  name.replace('job ', ''),
]

/** At most `max` keys for lanes: first those that several jobs had. */
export const keysShown = ({ keys }: JobSpans, max: number): readonly string[] => {
  const all = keys.map(({ lane }) => lane)
  return [...new Set([...all.filter((key, at) => all.includes(key, at + 1)), ...all])].slice(0, max)
}
