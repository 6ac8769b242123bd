/** The situations in which a recording shows each command of memcached. */

import type { RecordedStep } from './server.ts'

/** The state of a key, as far as its clients know. */
type Fate = 'never stored' | 'stored' | 'deleted' | 'expired' | 'evicted'

export function* covers(recording: readonly RecordedStep[]): Iterable<readonly [string, string]> {
  const [begin] = recording
  const isFull = begin !== undefined && 'isFull' in begin
  const fates = new Map<string, Fate>()
  for (const step of recording) {
    if (!('request' in step)) continue
    const { request, answer } = step
    const { op, key, exptimeSeconds = 0 } = request
    let fate = fates.get(key) ?? 'never stored'
    const isMissing = answer === null || answer === false || answer === 'NOT_FOUND'
    if (fate === 'stored' && (isMissing || (op === 'add' && answer === 'STORED'))) {
      fate = isFull ? 'evicted' : 'expired'
    }
    yield [op, answer === 'EXISTS' ? 'changed since' : fate]
    if (answer === 'STORED') {
      fate = 'stored'
      if (exptimeSeconds > 2_592_000) yield [op, 'more than 30 days']
      else if (exptimeSeconds < 0) yield [op, 'expired at once']
    } else if (op === 'delete' && answer === true) fate = 'deleted'
    fates.set(key, fate)
  }
}
