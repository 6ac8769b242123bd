/** Relations between verdicts, and simple definitions of guarantees, checked in drawn runs of every lock. */

import { expect, it } from 'vitest'
import { algorithms, isLock } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { FactEvent } from '#sim'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { seeds } from '../../support/helpers/seeds.ts'

/** Whether the holds are not serializable, by the textbook definition: the graph of conflicts has a cycle. */
const isTangled = (facts: readonly FactEvent[]): boolean => {
  const later = new Map<string, Set<string>>()
  const effects = facts.filter(({ kind }) => kind === 'store-read' || kind === 'store-written')
  effects.forEach((first, index) => {
    for (const second of effects.slice(index + 1)) {
      if (!('hold' in first) || !('hold' in second) || first.hold === second.hold) continue
      if (first.kind === 'store-read' && second.kind === 'store-read') continue
      later.set(first.hold, (later.get(first.hold) ?? new Set()).add(second.hold))
    }
  })
  // Removes holds that can be last, until none is left or none can.
  for (;;) {
    const last = [...later].filter(([, after]) => [...after].every((hold) => !later.has(hold)))
    if (last.length === 0) return later.size > 0
    for (const [hold] of last) later.delete(hold)
  }
}

/**
 * Whether one client believed that it held the lock while another did: from `granted` until it releases, is told of the
 * loss, or crashes.
 */
const areTwoBelieving = (facts: readonly FactEvent[]): boolean => {
  const believing = new Map<string, string>()
  const shared = new Set<string>()
  return facts.some((event) => {
    const { kind, node } = event
    if (kind === 'granted') believing.set(event.hold, node)
    if (kind === 'granted' && event.shared === true) shared.add(event.hold)
    if (kind === 'releasing' || kind === 'lost') believing.delete(event.hold)
    if (kind === 'crashed') {
      for (const [hold, client] of believing) if (client === node) believing.delete(hold)
    }
    const hasWriter = [...believing.keys()].some((hold) => !shared.has(hold))
    return hasWriter && new Set(believing.values()).size > 1
  })
}

it.each(algorithms.filter(isLock).map((lock) => [lock.name, lock] as const))(
  '%s',
  (_name, lock) => {
    for (const seed of seeds(12)) {
      const plan = drawPlan(lock, seed)
      const facts: FactEvent[] = []
      const { verdicts } = run(plan, { algorithm: lock, fact: (event) => facts.push(event) })
      const isViolated = (guarantee: GuaranteeName): boolean =>
        verdicts.some((one) => one.guarantee === guarantee && one.verdict === 'violated')

      const tangled = isTangled(facts)
      expect([seed, isViolated('exclusion/effect')]).toEqual([seed, tangled])
      expect([seed, isViolated('exclusion/belief')]).toEqual([seed, areTwoBelieving(facts)])
      // An acknowledged increment is lost only if another hold wrote that had read before.
      expect([seed, isViolated('lost-update') && !tangled]).toEqual([seed, false])
      // A client within its computed validity believes that it holds the lock.
      const isOnlyValid = isViolated('exclusion/validity') && !isViolated('exclusion/belief')
      expect([seed, isOnlyValid]).toEqual([seed, false])
    }
  },
)
