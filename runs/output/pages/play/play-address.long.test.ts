import { deflateSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { playRun } from '../../../commands/play/play-run.ts'
import { addressOf, readAddress } from './play-address.ts'
import type { Address } from './play-address.ts'

const planIn = async (bytes: Buffer): Promise<unknown> =>
  (await readAddress(`#plan=${bytes.toString('base64url')}`)).played

describe('an address', () => {
  it.each<Address>([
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

  it('may have a plan without compression, so that a script can write one', async () => {
    expect(await planIn(Buffer.from('{"seed":5}'))).toEqual({ plan: { seed: 5 } })
    expect(await planIn(deflateSync('{"seed":5}'))).toEqual({ plan: { seed: 5 } })
  })

  it('without anything means the beginning', async () => {
    expect(await readAddress('')).toEqual({})
  })

  it.each([
    ['#plan=%F0%9F%92%A9', 'damaged'],
    ['#plan=eJyrVi', 'damaged'],
    [`#plan=${Buffer.from('{"seed":').toString('base64url')}`, 'not JSON'],
    ['#lock=redlock&seed=-1', 'seed in this address: found "-1", expected an integer'],
    ['#lock=redlock&seed=1e999', 'expected an integer'],
    ['#seed=5', 'names no lock'],
    ['#lcok=redlock', 'unknown part "lcok"'],
    ['#<script>alert(1)</script>', 'unknown part "<script>alert(1)</script>"'],
  ])('that is broken is refused: %s', async (hash, why) => {
    await expect(readAddress(hash)).rejects.toThrow(why)
  })

  it('that is very long is not even read', async () => {
    await expect(readAddress(`#plan=${'A'.repeat(200_000)}`)).rejects.toThrow('too long')
  })

  it('cannot fill the memory with a small text that becomes a long one', async () => {
    const bomb = deflateSync(`"${' '.repeat(20_000_000)}"`)
    expect(bomb.length).toBeLessThan(50_000)
    await expect(planIn(bomb)).rejects.toThrow('too large')
  })
})

describe('a plan that is too large for a page', () => {
  const base = { format: 'locksim-plan/1', algorithm: 'redlock' }

  it.each([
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
