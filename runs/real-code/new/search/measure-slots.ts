/** Finds out what each invented value is for: changes one at a time, and looks at what changes on the servers. */

import { SimulationError } from '#sim'
import { InputError } from '../../../engine/plan/errors.ts'
import type { ModuleDraft, Slot } from '../draft/draft.ts'
import { LEASE_MS, markFor, OWNER, quantityFor } from '../draft/slots.ts'
import { RELEASE_NAME } from './candidates.ts'
import type { Workbench } from './workbench.ts'

const UNITS_MS = [1, 1_000, 60_000, 3_600_000]
/** The number of a mark that no slot has. */
const OTHER_MARK = 100

export const withSlot = (draft: ModuleDraft, slot: Slot): ModuleDraft => ({
  ...draft,
  slots: { ...draft.slots, [slot.id]: slot },
})

/** The lease that a draft gets; NaN if it takes no lock. */
export const leaseWith = (bench: Workbench, draft: ModuleDraft): number => {
  try {
    return bench.run(draft).held[0]?.choose().leaseMs ?? Number.NaN
  } catch (error) {
    if (error instanceof InputError || error instanceof SimulationError) return Number.NaN
    throw error
  }
}

/** The unit of a number, if the lease grows with it. A second pair of values is for code that limits the lease. */
const unitOf = (bench: Workbench, draft: ModuleDraft, slot: Slot): number | undefined => {
  for (const value of new Set([Number(slot.value), 10])) {
    const [single = 0, double = 0] = [value, 2 * value].map((one) =>
      leaseWith(bench, withSlot(draft, { ...slot, value: one })),
    )
    const slope = (double - single) / value
    const unitMs = UNITS_MS.find((ms) => slope > ms / 3 && slope < ms * 6)
    if (unitMs !== undefined || single <= LEASE_MS) return unitMs
  }
  return undefined
}

const measured = (bench: Workbench, draft: ModuleDraft, slot: Slot): Slot => {
  const { type, value, name } = slot
  const { held, requests } = bench.run(draft)
  const heldWith = (other: Slot) => bench.run(withSlot(draft, other)).held
  /** The better slot, unless the lock refuses it. */
  const ifAccepted = (better: Slot, usual: Slot): Slot =>
    heldWith(better).length > 0 ? better : usual

  const isDigits = /^\d+$/.test(String(value))
  const other =
    type !== 'string' ? 2 * Number(value) : String(markFor(isDigits ? 'number' : type, OTHER_MARK))
  const changed = heldWith({ ...slot, value: other })
  const isSent = requests.some((request) => request.includes(String(value)))
  const unitMs = type === 'number' && held.length > 0 ? unitOf(bench, draft, slot) : undefined
  if (unitMs !== undefined) {
    const lease = { ...slot, role: 'lease', unitMs } as const
    return ifAccepted({ ...lease, value: Math.ceil(LEASE_MS / unitMs) }, lease)
  }
  // Of a lock that leaves nothing on its servers, all clients keep the same values.
  if (held.length === 0) return { ...slot, role: 'other' }
  if (changed.length > 0 && !changed.some((one) => one.name === held[0]?.name)) {
    const key = { ...slot, role: 'key' } as const
    return type === 'string' ? ifAccepted({ ...key, takesName: true }, key) : key
  }
  const plain = { ...slot, role: 'other' } as const
  // A random number in place of a duration that was not recognised would change the lock.
  if (type !== 'string' && !OWNER.test(name) && !/id$/i.test(name)) return plain
  // A value that is sent only as a hash changes the requests all the same.
  const arrives =
    isSent ||
    bench.run(withSlot(draft, { ...slot, value: other })).requests.join() !== requests.join()
  if (arrives) return ifAccepted({ ...slot, role: 'owner' }, plain)
  return type === 'string' ? ifAccepted({ ...plain, value: name }, plain) : plain
}

/** Gives each slot its role. Numbers are first, because a wrong unit makes runs long. */
export const measureSlots = (bench: Workbench, marked: ModuleDraft): ModuleDraft => {
  const { slots } = bench.write(marked).built
  return slots
    .toSorted((one, other) => one.type.localeCompare(other.type))
    .reduce(
      (draft, slot) => withSlot(draft, measured(bench, draft, slot)),
      slots.reduce(withSlot, marked),
    )
}

/** The lease of a row shows only when a second client is refused, so this follows once the module understands a refusal. */
export const measureNumbersAgain = (bench: Workbench, tested: ModuleDraft): ModuleDraft =>
  Object.values(tested.slots)
    .filter(
      ({ type, role }) => type === 'number' && role === 'other' && tested.refusal !== undefined,
    )
    .reduce((draft, slot) => withSlot(draft, measured(bench, draft, slot)), tested)

/** For a lock that does not run yet, only the names are left. The first string of the call is its key. */
const slotsByName = (bench: Workbench, draft: ModuleDraft): ModuleDraft => {
  const strings = bench.write(draft).built.slots.filter(({ type }) => type === 'string')
  const key = strings.find(({ id }) => id.startsWith(`${draft.candidate.owners.length}.`))
  return strings
    .map((slot): Slot => ({
      ...slot,
      isByName: true,
      ...(slot !== key && OWNER.test(slot.name)
        ? { role: 'owner' }
        : { role: 'key', takesName: true }),
    }))
    .reduce(withSlot, draft)
}

/** Without its row, not even the name of the lock fits as a key. Only durations and counts keep their values. */
const slotsAsGaps = (bench: Workbench, draft: ModuleDraft): ModuleDraft =>
  bench
    .write(draft)
    .built.slots.filter(({ name, type }) => type === 'string' || quantityFor(name) === undefined)
    .reduce((one, slot) => withSlot(one, { ...slot, role: 'gap' }), draft)

/** The draft for a call that has taken no lock. No run has shown what its result means, so that is left to the user. */
export const withGaps = (bench: Workbench, tried: ModuleDraft): ModuleDraft => {
  const { lacksRow } = bench.run(tried)
  const draft = (lacksRow ? slotsAsGaps : slotsByName)(bench, { ...tried, gaps: { lacksRow } })
  if (draft.form !== 'pair') return draft
  const { passed } = bench.write(draft).built
  const [member, other] = draft.candidate.siblings.filter(({ name }) => RELEASE_NAME.test(name))
  const given = member?.parameters.map(({ name }) => passed.get(name) ?? 'TODO') ?? []
  const release = member && !other && { release: { member, isOfValue: false, given } }
  return { ...draft, refusal: 'TODO /* the lock was refused */', ...release }
}
