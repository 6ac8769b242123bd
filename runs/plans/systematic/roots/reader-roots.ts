/** The roots of a read/write lock. In the usual roots, every client is asked to write. */

import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import type { Sharing } from '../measure-profile.ts'
import type { SearchedLock } from '../moves/move.ts'
import type { SearchRoot } from './root.ts'

/** Each set of readers among three clients. */
const READERS = [[1], [2], [3], [1, 2], [1, 3], [2, 3], [1, 2, 3]]

/** Each order in which three clients can ask, by their places. */
const ORDERS = [
  [0, 1, 2],
  [0, 2, 1],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [2, 1, 0],
]

const EVERY_MOVE = { acquire: 'all', release: 'all', hold: 'all', end: 'all' } as const

export function* readerRoots(
  { times }: SearchedLock,
  sharing: Sharing | undefined,
): Generator<SearchRoot> {
  if (sharing === undefined || sharing === 'never') return
  const { leaseMs, readyMs, heldMs, shortMs, usualMs, fullMs, lasts } = times
  const name = 'readers'
  /** The first one to ask has the lock when the others do. */
  const jobAt = (place: number, workMs = usualMs) => [
    { atMs: place === 0 ? readyMs : heldMs + place * RACE_MS, workMs },
  ]
  const isAsked = sharing === 'asked'
  const queues = isAsked
    ? READERS.map((readers) => ({ scripts: [0, 1, 2].map((place) => jobAt(place)), readers }))
    : ORDERS.map((places) => ({ scripts: places.map((place) => jobAt(place)) }))
  for (const scene of queues) yield { name, scene, first: {} }

  // If the model chooses its readers itself, the second client is likely to have the other role.
  const alone = (workMs: number) =>
    isAsked
      ? { scene: { scripts: [jobAt(0, workMs)], readers: [1] } }
      : { scene: { scripts: [[], jobAt(0, workMs)] }, focus: 1 }
  yield { name, ...alone(shortMs), first: EVERY_MOVE }
  if (lasts) yield { name, ...alone(fullMs), first: { renewal: 'all' } }
  if (!isAsked) return
  yield {
    name,
    scene: { scripts: [jobAt(0), jobAt(1, shortMs)], readers: [2] },
    focus: 1,
    first: { acquire: 'all' },
  }

  // One reader leaves or fails while another one stays, and a writer waits for both.
  const readers = [1, 2]
  const [long, later] = [jobAt(0, fullMs), 0.6 * leaseMs]
  yield {
    name,
    scene: { scripts: [long, jobAt(1, shortMs), jobAt(2, shortMs)], readers },
    focus: 1,
    first: {
      acquire: ['crash', 'reply-lost'],
      release: 'all',
      hold: ['long', 'frozen', 'power-loss'],
    },
  }
  const outlasting = [
    jobAt(0),
    [{ atMs: heldMs + later, workMs: fullMs }],
    [{ atMs: heldMs + later + 2 * RACE_MS, workMs: shortMs }],
  ]
  yield { name, scene: { scripts: outlasting, readers }, first: {} }
}
