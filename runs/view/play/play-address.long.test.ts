import fc from 'fast-check'
import { deflateSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { SimulationError } from '#sim'
import { once, sampledSearch, slow } from '../../../test/helpers/sample.ts'
import { drawPlan } from '../../draw/draw.ts'
import { playRun } from '../../explore/play/play-run.ts'
import { InputError } from '../../plan/errors.ts'
import { sparsePlan } from '../../plan/sparse.ts'
import { addressOf, readAddress } from './play-address.ts'
import type { Address } from './play-address.ts'

/** How many hostile addresses and plans to try. */
const MANY = 10_000
const FEW = 20

const plans = fc
  .record({ lock: fc.constantFrom(...algorithms), seed: fc.nat(100_000) })
  .map(({ lock, seed }) => sparsePlan(drawPlan(lock, seed)))

const planIn = async (bytes: Buffer): Promise<unknown> =>
  (await readAddress(`#plan=${bytes.toString('base64url')}`)).played

describe('an address', () => {
  slow('contains the whole plan', async () => {
    await fc.assert(
      fc.asyncProperty(plans, async (plan) => {
        const address = await addressOf({ played: { plan } })
        expect(address).toMatch(/^#plan=[\w-]+$/)
        expect(await readAddress(address)).toEqual({ played: { plan } })
      }),
    )
  })

  once.each<Address>([
    { lesson: 3 },
    { played: { request: { lock: 'redlock', scenario: 'gc-pause', seed: 42 } } },
    {
      lesson: 1,
      played: {
        request: {
          lock: './a lock&b.ts',
          under: 'pause',
          fencing: 'off',
          ttlMs: 500,
          settings: ['a=1', 'b=x=y'],
        },
      },
    },
  ])('has a short form that gives the same: %j', async (address) => {
    expect(await readAddress(await addressOf(address))).toEqual(address)
  })

  once('may have a plan without compression, so that a script can write one', async () => {
    expect(await planIn(Buffer.from('{"seed":5}'))).toEqual({ plan: { seed: 5 } })
    expect(await planIn(deflateSync('{"seed":5}'))).toEqual({ plan: { seed: 5 } })
  })

  once('without anything means the beginning', async () => {
    expect(await readAddress('')).toEqual({})
  })

  once.each([
    ['#plan=%F0%9F%92%A9', 'damaged'],
    ['#plan=eJyrVi', 'damaged'],
    [`#plan=${Buffer.from('{"seed":').toString('base64url')}`, 'not JSON'],
    ['#lock=redlock&seed=-1', 'seed in this address: found "-1", expected a whole number'],
    ['#lock=redlock&seed=1e999', 'expected a whole number'],
    ['#seed=5', 'names no lock'],
    ['#lcok=redlock', 'unknown part "lcok"'],
    ['#<script>alert(1)</script>', 'unknown part "<script>alert(1)</script>"'],
  ])('that is broken is refused: %s', async (hash, why) => {
    await expect(readAddress(hash)).rejects.toThrow(why)
  })

  once('that is very long is not even read', async () => {
    await expect(readAddress(`#plan=${'A'.repeat(200_000)}`)).rejects.toThrow('too long')
  })

  once('cannot fill the memory with a small text that becomes a long one', async () => {
    const bomb = deflateSync(`"${' '.repeat(20_000_000)}"`)
    expect(bomb.length).toBeLessThan(50_000)
    await expect(planIn(bomb)).rejects.toThrow('too large')
  })

  it('with any other text is read or refused in a sentence', async () => {
    const refusals = fc.asyncProperty(
      fc.string({ unit: 'binary', maxLength: 200 }),
      async (text) => {
        const read = await readAddress(`#plan=${text}`).catch(({ message }: Error) => message)
        return typeof read !== 'string' || read.includes('this address')
      },
    )
    expect(await fc.check(refusals, sampledSearch(MANY, FEW))).toMatchObject({ failed: false })
  })
})

describe('a plan that is too large for a page', () => {
  const base = { format: 'locksim-plan/1', algorithm: 'redlock' }

  once.each([
    [{ clients: 10_000 }, '10000 clients, and this page runs at most 100'],
    [{ clients: 50, rounds: 1_000_000 }, 'more than 40000 events'],
    [{ horizonMs: 1e300 }, 'horizonMs'],
    [{ workload: { thinkMs: 0, retryMs: 0, workMs: 0 }, rounds: 1_000_000 }, 'too many'],
    [{ clients: Number.NaN }, 'clients: found NaN'],
    [{ __proto__: null, algorithm: '../../etc/passwd' }, 'is not loaded'],
  ])('is refused: %j', (more, why) => {
    expect(() => playRun({ plan: { ...base, ...more } })).toThrow(why)
  })
})

/** Numbers that break careless code, where a plan has a number. */
const HOSTILE = [0, 1e-300, 0.001, 99, 1e6, 1e12, 1e15, 1.7e308, Number.NaN, -1]

/** The paths of all numbers in a plan. */
const numbersIn = (value: unknown, path: readonly string[] = []): readonly (readonly string[])[] =>
  typeof value === 'number'
    ? [path]
    : typeof value === 'object' && value !== null
      ? Object.entries(value).flatMap(([name, inner]) => numbersIn(inner, [...path, name]))
      : []

const withValue = (value: unknown, [name, ...rest]: readonly string[], set: number): unknown => {
  if (name === undefined) return set
  const copy = structuredClone(value) as Record<string, unknown>
  copy[name] = withValue(copy[name], rest, set)
  return copy
}

describe('a plan with an absurd number', () => {
  it('is run, or refused with a reason', () => {
    const reasons = fc.property(plans, fc.nat(), fc.constantFrom(...HOSTILE), (plan, at, set) => {
      const paths = numbersIn(plan)
      const hostile = withValue(plan, paths[at % paths.length] ?? [], set)
      try {
        return playRun({ plan: hostile }).hash.length === 16
      } catch (error) {
        return error instanceof InputError || error instanceof SimulationError
      }
    })
    expect(fc.check(reasons, sampledSearch(MANY / 2, FEW / 2))).toMatchObject({ failed: false })
  })
})
