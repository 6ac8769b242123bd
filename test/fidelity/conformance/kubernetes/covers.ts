/** The situations in which a recording shows each request for a Lease. */

import type { Covered } from '../comparison.ts'
import type { Fields, Recording } from './recording.ts'

interface Seen {
  readonly record: Fields
  readonly version: number
}

export function* covers(recording: Recording): Iterable<Covered> {
  const seenBy = new Map<number, Seen>()
  let stored: Seen | undefined
  for (const step of recording) {
    const { client, op, answer } = step
    const seen = seenBy.get(client)
    const isStale = op === 'update' && seen?.version !== stored?.version
    const state = stored === undefined ? 'no object' : isStale ? 'changed since' : 'object exists'
    const outcome = typeof answer === 'object' && 'error' in answer ? answer.error : 'ok'
    yield [op, state, outcome]
    if ('record' in step) {
      const [holder, seconds] = step.record
      if (holder === '') yield [op, 'empty holder', state]
      if (seconds === 0) yield [op, 'duration of 0', state]
      if (op === 'update' && step.record.join() === seen?.record.join()) {
        yield [op, 'same record', state]
      }
    }
    if (answer === 'deleted') stored = undefined
    else if ('record' in answer) {
      stored = answer
      seenBy.set(client, answer)
    }
  }
}
