import { describe, expect, it } from 'vitest'
import { DURATIONS, nearestDuration } from './durations.ts'
import { newestOnly } from './newest.ts'
import { recorded, redone, undone } from './past.ts'
import { readFound } from './remote.ts'

describe('the durations of a slider', () => {
  it('grow by a few percent each, so that every lease has a fitting one', () => {
    const steps = DURATIONS.slice(1).map((ms, index) => ms / (DURATIONS[index] as number))
    expect(Math.min(...steps)).toBeGreaterThan(1.04)
    expect(Math.max(...steps)).toBeLessThan(1.13)
    expect([DURATIONS[0], DURATIONS.at(-1)]).toEqual([100, 1_000_000])
  })

  it('contain the usual ones exactly', () => {
    for (const ms of [500, 1_000, 10_000, 15_000, 30_000, 60_000]) {
      expect(DURATIONS[nearestDuration(ms)]).toBe(ms)
    }
  })
})

describe('requests while another one is running', () => {
  it('are dropped, except for the newest', async () => {
    const done: number[] = []
    const waiting: (() => void)[] = []
    const ask = newestOnly<number>(async (input) => {
      await new Promise<void>((resolve) => waiting.push(resolve))
      done.push(input)
    })
    for (const input of [1, 2, 3, 4]) ask(input)
    for (let turn = 0; turn < 4; turn++) {
      waiting.shift()?.()
      await new Promise((resolve) => setImmediate(resolve))
    }
    expect(done).toEqual([1, 4])
  })

  it('go on after one that failed', async () => {
    const begun: number[] = []
    const ask = newestOnly<number>((input) => {
      begun.push(input)
      return Promise.reject(new Error('broken'))
    })
    ask(1)
    ask(2)
    await new Promise((resolve) => setImmediate(resolve))
    expect(begun).toEqual([1, 2])
  })
})

describe('undo and redo', () => {
  const start = { before: [], present: 'a', after: [] }

  it('walk through the changes', () => {
    const past = recorded(recorded(start, 'b'), 'c')
    expect(undone(undone(undone(past))).present).toBe('a')
    expect(redone(undone(past))).toEqual(past)
    expect(redone(past)).toBe(past)
  })

  it('forget what was undone, once there is another change', () => {
    expect(redone(recorded(undone(recorded(start, 'b')), 'c')).present).toBe('c')
  })
})

describe('the answer of a Node process to a search', () => {
  async function* chunks(...texts: readonly string[]) {
    yield* texts
  }

  it('is read line by line, wherever the network cuts it', async () => {
    const seen: number[] = []
    const text =
      '{"progress":{"runs":20,"of":40}}\n{"progress":{"runs":40,"of":40}}\n{"found":{"runs":40}}\n'
    for (const at of [1, 20, 33, 60]) {
      const found = await readFound(chunks(text.slice(0, at), text.slice(at)), ({ runs }) =>
        seen.push(runs),
      )
      expect(found).toEqual({ runs: 40 })
    }
    expect(seen).toEqual([20, 40, 20, 40, 20, 40, 20, 40])
  })

  it('may be an error, or end too early', async () => {
    await expect(readFound(chunks('{"error":"no such lock"}\n'), () => undefined)).rejects.toThrow(
      'no such lock',
    )
    await expect(readFound(chunks('{"prog'), () => undefined)).rejects.toThrow('does not answer')
  })
})
