/** The runs that a search has yet to make, by rank. Each pair of a site and a move is tried once, where it is cheapest. */

/** A move at a site of a finished run. */
export interface OfferedRun {
  readonly move: string
  /** The names of its site, from coarse to fine. */
  readonly names: readonly string[]
  /** Its rank if the move is new at the coarsest name. Rank 0 is the first level, which is always complete. */
  readonly rank: number
  /** Makes the run, and offers its children. */
  play(rank: number): void
}

interface Claim {
  readonly offer: OfferedRun
  readonly rank: number
  readonly key: string
}

/** A pair that is new only by a finer name comes so many ranks later. */
export const RANKS_PER_NAME = 2

const keyOf = ({ move, names }: OfferedRun, level: number): string =>
  `${move} ${level} ${names[level]}`

export class Frontier {
  private readonly queues: Claim[][] = []
  private readonly claims = new Map<string, Claim>()
  private readonly tried = new Set<string>()
  private current = 0

  /** The rank of the next run; undefined if there is none. */
  get nextRank(): number | undefined {
    return this.peek()?.rank
  }

  /** The runs that are known and not made. Each may have children. */
  get size(): number {
    return this.queues.flat().filter((one) => this.isOpen(one)).length
  }

  /** Queues a run under the coarsest name by which it is new, if there is one. */
  offer(offer: OfferedRun): void {
    for (const level of offer.names.keys()) {
      const key = keyOf(offer, level)
      const rank = Math.max(this.current, offer.rank + RANKS_PER_NAME * level)
      const isTaken = this.tried.has(key) || (this.claims.get(key)?.rank ?? Infinity) <= rank
      if (isTaken && rank > 0) continue
      const claim = { offer, rank, key }
      this.claims.set(key, claim)
      ;(this.queues[rank] ??= []).push(claim)
      return
    }
  }

  playNext(): void {
    const claim = this.peek()
    if (claim === undefined) return
    const { offer, rank } = claim
    this.queues[rank]?.shift()
    for (const level of offer.names.keys()) this.tried.add(keyOf(offer, level))
    this.current = rank
    offer.play(rank)
  }

  private isOpen(claim: Claim): boolean {
    return claim.rank === 0 || (this.claims.get(claim.key) === claim && !this.tried.has(claim.key))
  }

  private peek(): Claim | undefined {
    for (let rank = this.current; rank < this.queues.length; rank++) {
      const queue = this.queues[rank] ?? []
      for (let claim = queue[0]; claim !== undefined; claim = queue[0]) {
        if (this.isOpen(claim)) return claim
        // Another run has taken its name, but a finer one may still be new.
        queue.shift()
        this.offer(claim.offer)
      }
    }
    return undefined
  }
}
