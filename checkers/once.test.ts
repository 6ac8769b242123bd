/** The guarantee `once` on handwritten traces: what counts as repeated, as missed, and as neither. */

import { describe, expect, it } from 'vitest'
import type { FactEvent } from '#sim'
import { dueRun, EVERY_MINUTE, finish, turn } from '../test/support/helpers/traces/due-work.ts'
import { at } from '../test/support/helpers/traces/example.ts'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import type { DueTimes, FaultReach, RunEnd } from './checker.ts'
import { deadlockFreedom } from './deadlock-freedom.ts'
import { once } from './once.ts'

const [one, two] = ['client-1', 'client-2']
type Parts = readonly (FactEvent | readonly FactEvent[])[]

const judged = (
  parts: Parts,
  due: Partial<DueTimes> = {},
  end: Partial<RunEnd> = {},
  checker = once,
) =>
  judgeEvents(
    checker,
    parts.flat().toSorted((a, b) => a.atMs - b.atMs),
    { due: { ...EVERY_MINUTE, ...due } },
    end,
  )

/** The first due time goes well. */
const START = [turn(0, one, 'works'), turn(0, two, 'denied')]
const bothRefused = (atMs = 60_000) => [turn(atMs, one, 'denied'), turn(atMs, two, 'denied')].flat()
const MISS = [...START, bothRefused(), finish(61_000)]

const fault = (kind: 'fault-began' | 'fault-ended', atMs: number) =>
  at(atMs, 'redis', { kind, fault: 0, what: 'any', text: '' })
const hindering = (nodes: readonly string[], more: Partial<FaultReach> = {}) => ({
  hindrances: [{ nodes, isMomentary: false, lingersMs: 0, ...more }],
})

describe('due times that no run could have', () => {
  const granted = (node: string, dueMs: number) =>
    turn(0, node, 'works').map((event) => ('dueMs' in event ? { ...event, dueMs } : event))

  it('do not keep the checker busy if a grant is far behind its request', () => {
    const late = turn(0, one, 'works').map((event) =>
      event.kind === 'granted' ? { ...event, dueMs: 1e100 } : event,
    )
    expect(judged([late]).measures).toMatchObject({ twice: 0, missed: 0 })
  })

  it('do not keep it busy if they are too large to count on from', () => {
    expect(judged([granted(one, 1e100), granted(two, 1e100)]).measures).toMatchObject({ twice: 1 })
  })
})

describe('repeated work', () => {
  it('names both clients and the due time', () => {
    const { witness, measures } = judged(dueRun('works').events)
    expect(witness?.proof.at(-1)).toBe(
      'client-1 and client-2 both did the work that was due at 0 ms.',
    )
    expect(measures).toMatchObject({ twice: 1, missed: 0 })
  })

  it('is not work that is done again after a crash', () => {
    expect(
      judged([turn(0, one, 'crashes'), turn(500, two, 'works'), finish(900, [two])]).verdict,
    ).toBe('held')
  })

  it('is not work whose write was refused', () => {
    expect(judged(dueRun('fails').events).verdict).toBe('held')
  })

  it('includes a write without an answer, if the store applied it', () => {
    const hold = `${two}#0`
    const unknown = [dueRun('works').events, at(601, two, { kind: 'write-unknown', hold })]
    const applied = at(800, 'store', {
      kind: 'store-written',
      client: two,
      hold,
      value: 2,
      before: 1,
    })
    expect(judged(unknown).verdict).toBe('held')
    expect(judged([...unknown, applied]).verdict).toBe('violated')
  })

  it('lets a hold that got the lock in the next period count for that one, but only once', () => {
    const late = turn(60_500, two, 'works', 0).map((event) =>
      event.kind === 'granted' ? { ...event, dueMs: 60_000 } : event,
    )
    expect(judged([turn(0, one, 'works'), late, finish(62_000)]).verdict).toBe('held')
    expect(judged([turn(0, one, 'works'), turn(60_000, one, 'works'), late]).verdict).toBe(
      'violated',
    )
  })
})

describe('missed work', () => {
  it('is a due time at which all clients were refused', () => {
    const { witness, measures } = judged(MISS)
    expect(witness?.proof.at(-1)).toBe('No client began the work that was due at 60,000 ms.')
    expect(measures).toMatchObject({ twice: 0, missed: 1 })
  })

  it('is not work that a crash cut short', () => {
    const events = [
      ...START,
      turn(60_000, one, 'crashes'),
      turn(60_500, two, 'denied'),
      finish(61_000, [two]),
    ]
    expect(judged(events).verdict).toBe('held')
  })

  it('is not a due time during earlier work', () => {
    const slow = turn(0, one, 'works').map((event) =>
      event.atMs > 100 ? { ...event, atMs: 70_000 } : event,
    )
    expect(judged([slow, turn(0, two, 'denied'), bothRefused(), finish(71_000)]).verdict).toBe(
      'held',
    )
  })

  it.each([
    ['a server is down', ['redis'], 'held'],
    ['both clients are cut off', [one, two, 'redis'], 'held'],
    ['only one client is cut off', [one, 'redis'], 'violated'],
    ['only one client is paused', [one], 'violated'],
    ['the clients are cut off from the store', [one, two, 'store'], 'violated'],
  ])('while %s (%j) is %s', (_what, nodes, verdict) => {
    expect(judged([...MISS, fault('fault-began', 59_000)], hindering(nodes)).verdict).toBe(verdict)
  })

  it('is excused by a fault that is over only while its messages are held up', () => {
    const events = [...MISS, fault('fault-began', 50_000), fault('fault-ended', 55_000)]
    expect(judged(events, hindering(['redis'])).verdict).toBe('violated')
    expect(judged(events, hindering(['redis'], { lingersMs: 5_200 })).verdict).toBe('held')
  })

  it('is not excused by a server that has been replaced', () => {
    const promoted = at(20_000, 'redis-2', { kind: 'promoted', insteadOf: 'redis' })
    expect(
      judged([...MISS, fault('fault-began', 10_000), promoted], hindering(['redis'])).verdict,
    ).toBe('violated')
  })

  it('is not a due time that a client with a slow clock has yet to reach', () => {
    expect(judged([...START, turn(60_000, one, 'denied'), finish(61_000)]).verdict).toBe('held')
  })

  it('is undecided while a request is under way, and decided when that hangs', () => {
    const events = [
      ...START,
      turn(60_000, one, 'denied'),
      turn(60_000, two, 'hangs'),
      finish(61_000, [one]),
    ]
    expect(judged(events, {}, { why: 'horizon', atMs: 62_000 }).verdict).toBe('inconclusive')
    expect(judged(events, {}, { why: 'horizon', atMs: 99_000 }).verdict).toBe('violated')
  })

  it('is excused if clients that ask again have all crashed before the period was over', () => {
    const crashes = [one, two].map((node) => at(61_000, node, { kind: 'crashed', silent: false }))
    const events = [...START, bothRefused(), crashes]
    expect(judged(events, { asksAgain: true }).verdict).toBe('held')
    expect(judged(events).verdict).toBe('violated')
  })
})

describe('once', () => {
  it('is not offered without due times', () => {
    expect(judgeEvents(once, []).verdict).toBe('not offered')
  })

  it('is untested if no work was due for two clients', () => {
    expect(judged([turn(0, one, 'works'), finish(200, [one])]).verdict).toBe('untested')
  })
})

describe('deadlock-freedom with due times', () => {
  const verdictOn = (parts: Parts) => judged(parts, {}, {}, deadlockFreedom as never).verdict

  it('expects no grant between two due times', () => {
    const later = [turn(500, two, 'denied'), turn(600_000, two, 'works'), finish(601_000)]
    expect(verdictOn([turn(0, one, 'works'), ...later])).toBe('held')
  })

  it('does not hold if the last due time got no grant, and is violated if that goes on', () => {
    expect(verdictOn(MISS)).toBe('inconclusive')
    expect(verdictOn([...START, bothRefused(), bothRefused(120_000), finish(121_000)])).toBe(
      'violated',
    )
  })
})

describe('a due time whose holder crashes', () => {
  const crash = [turn(0, one, 'crashes'), turn(0, two, 'denied')]

  it('tests the lock, although only one client is left for later work', () => {
    const events = [...crash, turn(60_000, two, 'works'), finish(61_000, [two])]
    expect(judged(events).verdict).toBe('held')
  })

  it('does not test it if no work is ever completed', () => {
    expect(judged([...crash, finish(1_000, [two])]).verdict).toBe('untested')
  })
})
