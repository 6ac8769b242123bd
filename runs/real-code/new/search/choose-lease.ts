/** Keeps a made-up lease from ending before a renewal that comes at a fixed interval. */

import type { ModuleDraft, Slot } from '../draft/draft.ts'
import { LEASE_MS } from '../draft/slots.ts'
import { wordsIn } from '../source/signatures.ts'
import { reachOf } from './candidates.ts'
import { holdersWith } from './choose-handle.ts'
import { withSlot } from './measure-slots.ts'
import type { Workbench } from './workbench.ts'

const LONGER = 12

/** The draft with a longer lease, and that condition, if only the longer one is renewed in time. */
export const chooseLease = (bench: Workbench, draft: ModuleDraft): ModuleDraft => {
  const { slots, sources } = bench.write(draft).built
  const lease = slots.find(({ id, role }) => role === 'lease' && !sources.has(id))
  const words = [...reachOf(draft.candidate)].flatMap(wordsIn)
  const hasTimer = words.includes('setInterval') || words.includes('setTimeout')
  if (lease === undefined || !hasTimer || draft.form === 'leader') return draft
  const isRenewed = (slot: Slot): boolean => {
    const ms = Number(slot.value) * (slot.unitMs ?? 1)
    return (
      holdersWith(bench, withSlot(draft, slot), {
        startMs: [0, 1.5 * ms],
        workMs: 1.5 * ms + LEASE_MS / 10,
      }) === 1
    )
  }
  const longer = { ...lease, value: LONGER * Number(lease.value) }
  if (isRenewed(lease) || !isRenewed(longer)) return draft
  const condition = `\`${lease.name}\` is about ${longer.value}, which is made up; with ${lease.value}, the lease ends before its renewal`
  return { ...withSlot(draft, longer), conditions: [...(draft.conditions ?? []), condition] }
}
