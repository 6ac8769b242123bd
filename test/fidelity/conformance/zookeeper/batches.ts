/** Plays sequences with the same fault together. */

// A crashed server affects all sequences and takes seconds to restart. So sequences with the same fault wait until no other sequence is
// running, and are then played together.

/** Sequences that play together. Each step of the fault happens when all have reached it. */
export class Party {
  private size: number
  private arrived = 0
  private act: (() => Promise<unknown>) | undefined
  private release: (value: unknown) => void = () => undefined
  private meeting: Promise<unknown> = this.nextMeeting()

  constructor(size: number) {
    this.size = size
  }

  /** Waits for the others; then `act` happens once for all. */
  async meet<Value>(act: () => Promise<Value>): Promise<Value> {
    this.arrived++
    this.act = act
    const { meeting } = this
    this.actIfAllAreHere()
    return (await meeting) as Value
  }

  leave(): number {
    this.size--
    this.actIfAllAreHere()
    return this.size
  }

  private async nextMeeting(): Promise<unknown> {
    return new Promise((resolve) => (this.release = resolve))
  }

  private actIfAllAreHere(): void {
    const { act, release } = this
    if (act === undefined || this.arrived < this.size) return
    this.arrived = 0
    this.act = undefined
    this.meeting = this.nextMeeting()
    release(act())
  }
}

/** Decides which sequences may play. */
export class Batches {
  private playing = 0
  private party: Party | undefined
  private readonly rooms = new Map<string, ((party: Party) => void)[]>()
  private readonly afterParty: () => Promise<void>

  /** `afterParty` repairs the effects of the fault. */
  constructor(afterParty: () => Promise<void>) {
    this.afterParty = afterParty
  }

  /** Waits for its turn; with an empty `kind`, for the end of the current party. */
  async enter(kind: string): Promise<Party> {
    if (kind === '' && this.party === undefined) {
      this.playing++
      return new Party(1)
    }
    const turn = new Promise<Party>((resolve) => {
      this.rooms.set(kind, [...(this.rooms.get(kind) ?? []), resolve])
    })
    this.admit()
    return turn
  }

  async leave(party: Party): Promise<void> {
    const left = party.leave()
    if (party === this.party) {
      if (left > 0) return
      await this.afterParty()
      this.party = undefined
    } else this.playing--
    this.admit()
  }

  /** Sequences without a fault go first, together; then the largest group with the same fault. */
  private admit(): void {
    if (this.party !== undefined) return
    const calm = this.rooms.get('') ?? []
    this.rooms.delete('')
    this.playing += calm.length
    for (const enter of calm) enter(new Party(1))
    if (this.playing > 0) return
    const [largest] = [...this.rooms].sort(([, one], [, other]) => other.length - one.length)
    if (largest === undefined) return
    const [kind, group] = largest
    this.rooms.delete(kind)
    this.party = new Party(group.length)
    for (const enter of group) enter(this.party)
  }
}
