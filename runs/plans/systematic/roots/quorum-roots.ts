/** The roots of a quorum: each way in which its votes can split among clients that ask at once. */

import { majorityOf, serverNames } from '#sim'
import { AIMED } from '../../../engine/workloads/aimed-faults.ts'
import { isQuorum } from '../../scenarios/scenario.ts'
import type { SearchedLock } from '../moves/move.ts'
import type { Scene, SceneTimes } from '../scene.ts'
import type { SearchRoot } from './root.ts'

/** The ways to write a number as a sum, the largest part first. Servers in the same state are alike, so their order does not matter. */
export const sharesOf = (votes: number, most = votes): readonly (readonly number[])[] =>
  votes === 0
    ? [[]]
    : Array.from({ length: Math.min(votes, most) }, (_, index) => index + 1)
        .reverse()
        .flatMap((share) => sharesOf(votes - share, share).map((rest) => [share, ...rest]))

/** Enough for each split of nine servers. */
const SPLITS_MAX = 30
/** A request takes this long instead of 1 ms. No client has given a vote back by then. */
const BEHIND_MS = 1.5

/** What the clients do not give back keeps out one that comes later. */
const splitVote = (
  { heldMs, shortMs }: SceneTimes,
  voters: readonly string[],
  shares: readonly number[],
): Scene => {
  const atMs = Math.ceil(heldMs)
  const job = { atMs, workMs: shortMs, once: true }
  const winners = shares.flatMap((length, place) => Array.from({ length }, () => place))
  const faults = shares.flatMap((_share, place) => {
    // Of requests that arrive together, that of the first client wins.
    const servers = voters.filter((_server, index) => (winners[index] ?? 0) > place)
    return AIMED.late({ client: `client-${place + 1}`, servers, at: atMs - 1, forMs: BEHIND_MS })
  })
  return {
    scripts: [...shares.map(() => [job]), [{ atMs: atMs + shortMs, workMs: shortMs }]],
    faults,
  }
}

export function* splitVotes(
  { times, setup }: SearchedLock,
  voters: readonly string[],
): Generator<SearchRoot> {
  const name = 'split vote'
  const splits = sharesOf(voters.length).toSorted((one, other) => one.length - other.length)
  for (const shares of splits.slice(1, SPLITS_MAX)) {
    const isBareMajority = shares.length === 2 && shares[0] === majorityOf(voters.length)
    yield {
      name,
      scene: splitVote(times, voters, shares),
      first: { hold: isBareMajority ? ['long', 'limit'] : [] },
    }
  }
  if (!isQuorum(setup) || setup.algorithm.scales === undefined || voters.length % 2 === 0) return
  // A lock that runs on any number of servers can also meet a draw.
  const scene = splitVote(times, serverNames('redis', 4), [2, 2])
  yield { name, scene: { ...scene, servers: 4, scripts: scene.scripts.slice(0, 2) } }
}
