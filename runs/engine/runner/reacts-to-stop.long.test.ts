/** Tests which locks get the fault `stop` in their random plans without being asked. */

import { describe, expect, it } from 'vitest'
import { algorithms, flag, isLock } from '#algorithms'
import type { AnyAlgorithm, AnyLock, Client, Needs } from '#algorithms'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import { DRAWN_KINDS, usualClassesOf } from '../../plans/random/kinds.ts'
import { comparedPlans } from '../../commands/diff/compare.ts'
import { changedLock } from '../plan/changed-lock.ts'
import { algorithmNamed } from '../plan/resolve.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'
import { reactsToStop } from './reacts-to-stop.ts'

const redis = algorithmNamed('redis-set-px') as AnyLock

/** The lock, which gives up an attempt if this says so. */
const refusing = (
  refuses: (me: Client<Needs, unknown>, parameters: Record<string, unknown>) => boolean,
  more: Partial<AnyLock> = {},
): AnyLock =>
  changedLock(redis, {
    *acquire(me, parameters) {
      return refuses(me, parameters) ? undefined : yield* redis.acquire(me, parameters)
    },
    ...more,
  })

const asking = refusing((me) => me.stopping)
const SEEDS = Array.from({ length: 100 }, (_, seed) => seed)
const isStop = ({ kind }: { readonly kind: string }): boolean => kind === 'stop'

const loaded = async (files: Record<string, string>): Promise<AnyAlgorithm> =>
  (await loadAlgorithms([realModule(files)]))[0] as AnyAlgorithm

const modelWith = (helper: string) => ({
  'model.mjs': `import { algorithmNamed } from 'locksim'
import { isOver } from './helper.mjs'
const base = algorithmNamed('redis-set-px')
export default { ...base, name: 'own', *acquire(me, given) { return isOver(me) ? undefined : yield* base.acquire(me, given) } }`,
  'helper.mjs': `export const isOver = ${helper}`,
})

describe('a lock reacts to SIGTERM', () => {
  it('if its code asks for the signal, with any value of a flag', () => {
    const parameters = { ...redis.parameters, drains: flag(false, 'whether it asks') }
    const withFlag = refusing((me, { drains }) => drains === true && me.stopping, { parameters })
    expect([asking, withFlag, refusing(() => false)].map(reactsToStop)).toEqual([true, true, false])
  })

  it('or if it says so', () => {
    expect(reactsToStop(refusing(() => false, { reactsToStop: true }))).toBe(true)
    expect(reactsToStop(refusing((me) => me.stopping, { reactsToStop: false }))).toBe(false)
  })

  it('also in a file that its module imports, but not by a field of its own with that name', async () => {
    expect(reactsToStop(await loaded(modelWith('(me) => me.stopping')))).toBe(true)
    expect(
      reactsToStop(await loaded(modelWith('(me) => ({ ...me, stopping: false }).stopping'))),
    ).toBe(false)
  })

  it('if it is real code with a handler for that signal', async () => {
    const reactsWith = async (signal: string): Promise<boolean> =>
      reactsToStop(await loaded({ 'own.sim.ts': keyLock(`process.on('${signal}', () => {})`) }))
    expect([await reactsWith('SIGTERM'), await reactsWith('SIGINT')]).toEqual([true, false])
  })

  it.each(algorithms.filter(isLock))(
    'not if it is $name, for which the trial run is left out',
    (lock) => {
      expect(reactsToStop(changedLock(lock, {}))).toBe(reactsToStop(lock))
    },
  )
})

describe('the fault stop', () => {
  it('is in the plans of a lock that reacts, and in its table', () => {
    expect(SEEDS.some((seed) => drawPlan(asking, seed).faults.some(isStop))).toBe(true)
    expect(usualClassesOf([redis, asking]).at(-1)?.name).toBe('client-stop')
  })

  it('leaves the plans and the table of other locks as they are without it', () => {
    for (const seed of SEEDS) {
      expect(drawPlan(redis, seed)).toEqual(drawPlan(redis, seed, { faults: DRAWN_KINDS }))
    }
    expect(usualClassesOf([redis]).flatMap(({ kinds }) => kinds)).not.toContain('stop')
  })

  it('is drawn for any lock by its name', () => {
    const plans = SEEDS.map((seed) => drawPlan(redis, seed, { faults: ['stop'] }))
    expect(plans.every(({ faults }) => faults.length > 0 && faults.every(isStop))).toBe(true)
  })

  it('is in the prepared plans of a comparison only if a version reacts', () => {
    const hasDeploy = (after: AnyLock): boolean =>
      SEEDS.map((run) => comparedPlans({ before: redis, after }, { seed: 0 }).planOf(run)).some(
        ({ scenario }) => scenario === 'rolling-deploy',
      )
    expect([hasDeploy(asking), hasDeploy(redis)]).toEqual([true, false])
  })
})
