/** A stand-in loads its lock once, and only for a run or a call of its code. */

import { expect, it, vi } from 'vitest'
import type { AnyLock } from '#algorithms'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { runTrial } from '../../engine/runner/trial.ts'
import { outlineLock, standInFor } from './stand-in.ts'

const lock = {
  ...(algorithmNamed('no-lock') as AnyLock),
  realCode: {
    hooks: { mask: (text: string) => text.toLowerCase(), reassign: () => undefined },
    observed: {},
    notes: {},
  },
}

const standingIn = () => {
  const load = vi.fn<() => AnyLock>(() => lock)
  return { load, standIn: standInFor(structuredClone(outlineLock(lock, [])), load) }
}

it('has the data of its lock without loading it', () => {
  const { load, standIn } = standingIn()
  expect([standIn.claims, standIn.gives({})]).toEqual([lock.claims, lock.gives({})])
  expect(load).not.toHaveBeenCalled()
})

it('loads it for a call of its code', () => {
  expect(standingIn().standIn.realCode?.hooks.mask('A')).toBe('a')
})

it('has the runs of its lock', () => {
  const { load, standIn } = standingIn()
  const hashes = [standIn, standIn, lock].map((one) => runTrial(new Runner(one), {}, {}).hash)
  expect(new Set(hashes).size).toBe(1)
  expect(load).toHaveBeenCalledOnce()
})
