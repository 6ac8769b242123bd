/** A run of real code does not run pending callbacks of the program around it. They continue after the run. */

import { join } from 'node:path'
import { expect, it } from 'vitest'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import '../../runs/user-code/load/node-host.ts'
import { loadRealLock } from '../../runs/real-code/adapter/load-real-lock.ts'

it('calls pending callbacks of the host only after `run` has returned', async () => {
  const path = 'test/packages/redlock-5.sim.ts'
  const { lock } = loadRealLock(path, join(import.meta.dirname, '../..', path))
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm: lock.name, clients: 2 })
  const called: string[] = []
  const over = new Promise<void>((resolve) => {
    process.nextTick(() => called.push('nextTick'))
    void Promise.resolve().then(() => called.push('promise'))
    queueMicrotask(() => called.push('microtask'))
    setImmediate(() => called.push('immediate'))
    setTimeout(() => {
      called.push('timer')
      setImmediate(resolve)
    }, 0)
  })

  const { verdicts } = run(plan, { algorithm: lock })
  expect(called).toEqual([])
  expect(verdicts.some(({ verdict }) => verdict === 'held')).toBe(true)

  await over
  expect(called.toSorted()).toEqual(['immediate', 'microtask', 'nextTick', 'promise', 'timer'])
})
