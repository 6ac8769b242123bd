/** A fault that is added in the playground takes effect at once. */

import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { EVENTS_MAX } from '../../../commands/play/limits.ts'
import { lockChoiceOf } from '../../../commands/play/lock-menu.ts'
import { playRun } from '../../../commands/play/play-run.ts'
import { parsePlan } from '../../../engine/plan/plan.ts'
import { run } from '../../../engine/runner/runner.ts'
import { withAddedFault } from './edit-plan.ts'
import { NEW_FAULTS, newFault, nodesFor } from './new-fault.ts'
import type { NewFault } from './new-fault.ts'

/** A quiet run of each lock, or of one per family. */
const runs = algorithms.map((algorithm) => {
  const scenario = lockChoiceOf(algorithm).scenarios[0]?.name ?? ''
  return [algorithm.name, playRun({ request: { lock: algorithm.name, scenario } })] as const
})

describe('a fault that is added', () => {
  it('can stall the disk of a server that waits for it', () => {
    const { picture } = playRun({ request: { lock: 'etcd-mutex', scenario: 'calm' } })
    const kind = NEW_FAULTS.find(({ of }) => of === 'servers') as NewFault
    expect(nodesFor(kind, picture)).toEqual(['etcd-1', 'etcd-2', 'etcd-3'])
    const plan = withAddedFault(picture.plan, newFault(kind, 'etcd-1', picture))
    expect(playRun({ plan }, true).controls.faults).toMatchObject([{ tookEffect: true }])
  })

  it.each(runs)('has an effect at once: %s', (lock, { picture }) => {
    // Not all servers wait for a disk.
    const added = NEW_FAULTS.filter((one) => one.of !== 'servers').flatMap((kind) => {
      const nodes = nodesFor(kind, picture)
      return [...new Set([nodes[0] ?? '', nodes.at(-1) ?? ''])].map((node) => ({
        what: `${kind.name} at ${node}`,
        plan: withAddedFault({ ...picture.plan, faults: [] }, newFault(kind, node, picture)),
      }))
    })
    for (const { what, plan } of added) {
      const { landed, events } = run(parsePlan(plan), { checkers: [] })
      expect([what, landed, events < EVENTS_MAX]).toEqual([what, [0], true])
    }
    // Drawing a page takes ten times as long as its run, so the locks share the faults among them.
    const { plan } = added[runs.findIndex(([name]) => name === lock) % added.length]!
    expect(playRun({ plan }, true).controls.faults).toMatchObject([{ tookEffect: true }])
  })
})
