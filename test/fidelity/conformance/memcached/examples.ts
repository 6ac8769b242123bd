/** memcached: sequences that are always recorded, by what they show. */

import type { Request, Step } from './steps.ts'

const ask = (op: Request['op'], more: Omit<Request, 'op' | 'key'> = {}, client = 0): Step => ({
  client,
  request: { op, key: 'a', ...more },
})
const store = (op: 'add' | 'set' | 'cas', value: string, exptimeSeconds = 0): Step =>
  ask(op, { value, exptimeSeconds, ...(op === 'cas' && { seen: 'last' as const }) })

export const examples: Readonly<Record<string, readonly Step[]>> = {
  '`add` keeps the first value': [
    store('add', 'x'),
    store('add', 'y'),
    ask('get'),
    ask('delete'),
    ask('delete'),
    store('add', 'y'),
  ],
  '`cas` stores if the item has not changed since `gets`': [
    store('cas', 'x'),
    store('add', 'x'),
    ask('gets'),
    store('set', 'x'),
    store('cas', 'y'),
    ask('gets'),
    store('cas', 'y'),
    ask('get'),
  ],
  'a negative exptime ends at once, which makes `cas` a compare-and-delete': [
    store('add', 'x'),
    ask('gets'),
    store('cas', '', -1),
    ask('get'),
    store('add', 'y'),
  ],
  'an exptime above 30 days is a date in 1970: two clients get the lock': [
    store('add', 'x', 2_592_001),
    store('add', 'y', 2_592_001),
    ask('get'),
  ],
  'an `add` that others try does not protect the item from eviction': [
    { isFull: true },
    store('add', 'x'),
    { passMs: 61_000 },
    { others: 10 },
    store('add', 'y'),
    { others: 10 },
    store('add', 'z'),
  ],
  'an item that was read twice is not evicted': [
    { isFull: true },
    store('add', 'x'),
    ask('get'),
    ask('get'),
    { others: 30 },
    ask('get'),
  ],
}
