import { describe, expect, it } from 'vitest'
import type { TraceEvent } from '#sim'
import { parsePlan } from '../../engine/plan/plan.ts'
import { resolvePlan } from '../../engine/run/resolve-plan.ts'
import { setupOf } from '../../engine/run/setup.ts'
import { storyOf } from '../../explain/story/story.ts'
import { storyText } from './story-text.ts'
import { asciiGlyphs, plainPaint, plainStyle } from './style.ts'

const plan = parsePlan({
  format: 'locksim-plan/1',
  algorithm: 'redlock',
  faults: [
    { kind: 'pause', node: 'client-1', at: 300, forMs: 15_000 },
    { kind: 'partition', groups: [['client-2'], ['redis-5']], at: 0, forMs: 100 },
  ],
})

const one = { client: 'client-1', hold: 'client-1#1' }
const two = { client: 'client-2', hold: 'client-2#1' }
const set = { op: 'set', key: 'lock', value: 'client-1.1.90203396', condition: 'NX', pxMs: 10_000 }

/** The story of the first figure of Kleppmann's article, by hand. */
const events: TraceEvent[] = [
  { atMs: 0, node: 'client-1', kind: 'acquiring', hold: one.hold },
  { atMs: 0, node: 'client-1', kind: 'request-sent', message: 1, to: 'redis-1', body: set },
  { atMs: 0, node: 'client-1', kind: 'request-sent', message: 2, to: 'redis-2', body: set },
  { atMs: 0, node: 'client-1', kind: 'request-sent', message: 3, to: 'redis-3', body: set },
  {
    atMs: 1,
    node: 'redis-1',
    kind: 'reply-sent',
    message: 1,
    to: 'client-1',
    body: { ok: true, value: true },
  },
  {
    atMs: 1,
    node: 'redis-2',
    kind: 'reply-sent',
    message: 2,
    to: 'client-1',
    body: { ok: true, value: true },
  },
  { atMs: 1, node: 'redis-2', kind: 'service-granted', ...one },
  { atMs: 2, node: 'client-1', kind: 'reply-arrived', message: 1, from: 'redis-1' },
  { atMs: 2, node: 'client-1', kind: 'reply-arrived', message: 2, from: 'redis-2' },
  { atMs: 50, node: 'client-1', kind: 'timed-out', message: 3, from: 'redis-3' },
  { atMs: 50, node: 'client-1', kind: 'granted', hold: one.hold, validUntilMs: 9_898 },
  { atMs: 51, node: 'store', kind: 'store-read', ...one, value: 0 },
  { atMs: 100, node: 'client-2', kind: 'acquiring', hold: two.hold },
  { atMs: 101, node: 'client-2', kind: 'denied', hold: two.hold },
  { atMs: 200, node: 'client-2', kind: 'acquiring', hold: 'client-2#2' },
  { atMs: 201, node: 'client-2', kind: 'denied', hold: 'client-2#2' },
  {
    atMs: 300,
    node: 'client-1',
    kind: 'fault-began',
    fault: 0,
    what: 'pause',
    text: 'client-1 is paused for 15000 ms',
  },
  { atMs: 300, node: 'client-1', kind: 'paused', clocksStop: false },
  { atMs: 9_898, node: 'client-1', kind: 'validity-ended', hold: one.hold },
  { atMs: 10_001, node: 'redis-2', kind: 'service-revoked', ...one, cause: 'expired' },
  { atMs: 11_000.5, node: 'client-2', wallMs: 11_100.5, kind: 'acquiring', hold: 'client-2#3' },
  {
    atMs: 11_001,
    node: 'redis-2',
    kind: 'service-granted',
    client: 'client-2',
    hold: 'client-2#3',
  },
  {
    atMs: 11_002,
    node: 'client-2',
    wallMs: 11_102,
    kind: 'granted',
    hold: 'client-2#3',
    token: 34,
  },
  { atMs: 15_300, node: 'client-1', kind: 'resumed' },
  { atMs: 15_300, node: 'client-1', kind: 'write-sent', hold: one.hold, value: 1 },
  { atMs: 15_301, node: 'store', kind: 'store-written', ...one, value: 1, before: 0 },
  { atMs: 15_302, node: 'client-1', kind: 'note', text: 'beep \u0007' },
]

const told = (list: readonly TraceEvent[], style = plainStyle) =>
  storyText(storyOf({ plan, setup: setupOf(resolvePlan(plan)), events: list, verdicts: [] }), style)

describe('story', () => {
  it('has different headings for client-1 and consul-1, each above its column', () => {
    const crash = { kind: 'crash', node: 'consul-1', at: 0 }
    const consul = parsePlan({ format: plan.format, algorithm: 'consul-session', faults: [crash] })
    const crashed: TraceEvent[] = [
      { atMs: 0, node: 'consul-1', kind: 'crashed', silent: false },
      { atMs: 1, node: 'consul-2', kind: 'service-granted', ...one },
    ]
    const setup = setupOf(resolvePlan(consul))
    const text = storyText(
      storyOf({ plan: consul, setup, events: crashed, verdicts: [] }),
      plainStyle,
    )
    expect(text.split('\n').slice(0, 2)).toEqual([
      '      ms  c1 c2 co1 holder',
      '   1      │  │  ×   c1        consul-2  grants the lock to client-1',
    ])
  })

  it('shows what each client believes beside what the servers say', () => {
    expect(`\n${told(events)}`).toMatchInlineSnapshot(`
      "
         true ms   own clock  c1 c2 holder
           0                  │● │  ·         client-1  requests the lock: set NX →
                              │  │  ·                   redis-1…3: true (redis-1,
                              │  │  ·                   redis-2), no reply in time
                              │  │  ·                   (redis-3)
           1                  │  │  c1        redis-2   grants the lock to client-1
          50                  █● │  c1        client-1  gets the lock, valid until
                              █  │  c1                  9,898
          51                  █● │  c1        client-1  reads 0
         100                  █  │● c1        client-2  is refused (2 times, until
                              █  │  c1                  200)
         300                  █║ │  c1      ▶ client-1 is paused for 15,000 ms
       9,898                  ▒║ │  c1        client-1  its lease has expired; it is
                              ▒║ │  c1                  paused and does not notice
      10,001                  ▒║ │  ·         redis-2   the lease of client-1 expires
      11,000.5    11,100.5    ▒║ │● ·         client-2  requests the lock
      11,001                  ▒║ │  c2        redis-2   grants the lock to client-2
      11,002      11,102      ▒║ █● c2        client-2  gets the lock too, token 34
      15,300                  ▒● █  c2      ▶ client-1  resumes, unaware of the pause
      15,301                  ▒● █  c2        client-1  writes 1 over 0
      15,302                  ▒● █  c2        client-1  beep �

      │ has no lock   █ believes it has the lock
      ▒ still does after its lease expired   ║ paused   ● acts   ▶ fault
      holder: who has the lock according to the servers (· nobody)
      "
    `)
  })

  it('marks the events that clash', () => {
    const written = events[25] as never
    const witness = { events: [written], proof: [] }
    const verdicts = [
      { guarantee: 'exclusion/effect', verdict: 'violated', evidence: '', witness, measures: {} },
    ] as const
    const text = storyText(
      storyOf({ plan, setup: setupOf(resolvePlan(plan)), events, verdicts }),
      plainStyle,
    )
    expect(text.split('\n').filter((line) => line.includes('✗'))).toEqual([
      expect.stringContaining('writes 1 over 0'),
      '✗ part of a violation',
    ])
  })

  it('shows a partition for as long as it lasts', () => {
    const cut: TraceEvent[] = [
      {
        atMs: 0,
        node: 'client-2',
        kind: 'fault-began',
        fault: 1,
        what: 'partition',
        text: 'client-2 | redis-5 cut for 100 ms',
      },
      { atMs: 1, node: 'client-1', kind: 'note', text: 'before' },
      {
        atMs: 100,
        node: 'client-2',
        kind: 'fault-ended',
        fault: 1,
        what: 'partition',
        text: 'client-2 | redis-5 cut for 100 ms',
      },
      { atMs: 101, node: 'client-1', kind: 'note', text: 'after' },
    ]
    expect(`\n${told(cut)}`).toMatchInlineSnapshot(`
      "
            ms  c1 c2 holder
         0      │  │╎ ·       ▶ client-2 | redis-5 cut for 100 ms
         1      │● │╎ ·         client-1  before
       100      │  │  ·       ▶ client-2 is no longer partitioned from redis-5
       101      │● │  ·         client-1  after

      │ has no lock   ╎ partitioned   ● acts   ▶ fault
      holder: who has the lock according to the servers (· nobody)
      "
    `)
  })

  it('draws with ASCII only if asked to', () => {
    const text = told(events, { paint: plainPaint, glyphs: asciiGlyphs, columns: 80 })
    const board = text
      .split('\n')
      .map((line) => line.slice(0, 30))
      .join('\n')
    expect(board).toMatch(/^[\n -~]*$/)
  })

  it('leaves out the middle of a long story and says how much', () => {
    const long = Array.from({ length: 1_000 }, (_, index): TraceEvent => ({
      atMs: index,
      node: 'client-1',
      kind: 'note',
      text: `number ${index}`,
    }))
    const text = told(long)
    expect(text).toContain('number 0\n')
    expect(text).toContain('number 999\n')
    expect(text).toMatch(/… 978 lines left out …/)
  })

  it('has a column for each client of a clash, however many clients there are', () => {
    const crowd = parsePlan({ format: 'locksim-plan/1', algorithm: 'redis-set-px', clients: 30 })
    const granted = ['client-20', 'client-25'].map((node) => ({
      ...{ atMs: 1, node, kind: 'granted', hold: `${node}#1` },
    })) as TraceEvent[]
    const witness = { events: granted as never, proof: [] }
    const guarantee = 'exclusion/belief'
    const verdicts = [
      { guarantee, verdict: 'violated', evidence: '', witness, measures: {} },
    ] as const
    const text = storyText(
      storyOf({ plan: crowd, setup: setupOf(resolvePlan(crowd)), events: granted, verdicts }),
      plainStyle,
    )
    expect(text.split('\n')[0]).toContain('c1 c2 c3 c4 c5 c6 c20 c25')
  })

  it('says so when nothing happened', () => {
    expect(told([])).toBe('no events to show\n')
  })
})
