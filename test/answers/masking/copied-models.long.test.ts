/** `check` after an edit of a copied model: faults in queues and background processes fail it, and tuning does not. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commandIn } from '../../support/helpers/command-in.ts'

type Edit = readonly [find: string, replace: string]

/** Records a copy of a built-in model or of a file, with the first level only. Returns the check of that copy with further edits. */
const recorded = async (model: string | URL, ...first: readonly Edit[]) => {
  const { folder, locksim } = commandIn({
    'package.json': '{ "type": "module" }',
    'records/.keep': '',
  })
  const path = join(folder, 'mine.ts')
  if (typeof model === 'string') await locksim(`new mine --from ${model}`)
  const copy = readFileSync(typeof model === 'string' ? path : model, 'utf8')
  const edited = (text: string, [find, replace]: Edit): string => {
    expect(text).toContain(find)
    return text.replace(find, replace)
  }
  writeFileSync(path, first.reduce(edited, copy))
  const update = await locksim('check records --only ./mine.ts --update --runs 5 --effort 0')
  expect(update).toMatchObject({ code: 0 })
  return (...edits: readonly Edit[]) => {
    writeFileSync(path, [...first, ...edits].reduce(edited, copy))
    return locksim('check records --workers 1 --trust')
  }
}

describe('the first level', () => {
  it('lets a waiter die in the middle of a queue', async () => {
    const patient: Edit = ['patienceMs: duration(60_000', 'patienceMs: duration(3_600_000']
    const check = await recorded('zk-sequential', patient)
    const expired = "if (event?.state === 'Expired') return undefined"
    const { code, text } = await check([
      expired,
      `${expired}\nif (event?.type === 'NodeDeleted') return { path, leftovers, token: created?.czxid }`,
    ])
    expect(text).toMatch(/This is a defect.*crashes.*NodeDeleted/)
    expect(code).toBe(1)
  })

  it('lets a waiter give up whose patience outlasts the long work', async () => {
    const check = await recorded('redis-queue')
    const { code, text } = await check(['yield* primary.lrem(queue, 0, element)', ''])
    expect(text).toMatch(/violates liveness.*No fault is needed/)
    expect(code).toBe(1)
  })

  it('lets a request of a sweeper fail', async () => {
    const check = await recorded('db-insert-sweeper')
    const { code, text } = await check(['if (!old.ok) continue', 'if (!old.ok) return'])
    expect(text).toMatch(/violates liveness.*sweeper/)
    expect(code).toBe(1)
  })
})

describe.each<[string, string, Edit, RegExp]>([
  [
    'a failed read counts as an empty queue',
    'etcd-mutex',
    ['if (!found.ok) return false', 'if (!found.ok) return true'],
    /works without the lock/,
  ],
  [
    'the validity counts from the replies',
    'redlock',
    ['const validUntilMs = startedMs +', 'const validUntilMs = startedMs + elapsedMs +'],
    /counts on the lock after it has expired/,
  ],
  [
    'a failed heartbeat extends the validity',
    'dynamodb-lease',
    [
      '  if (updated.ok) {',
      '  held.lookedUpAtMs = atMs\n  held.validUntilMs = atMs + leaseMs\n  if (updated.ok) {',
    ],
    /When a holder that checks its validity is cut off, the data used to be safe/,
  ],
  [
    'only the first session reports its end',
    'zk-sequential',
    [
      'session.zookeeper = yield* connect(me, sessionTimeoutMs, stopOnDisconnect)',
      'session.zookeeper = yield* me.services.zookeeper.connect({ sessionTimeoutMs })',
    ],
    /without being told/,
  ],
  [
    'only the first lost connection of a session is reported',
    'curator-mutex',
    [
      "yield* listener('SUSPENDED')",
      "if (curator.warned !== curator.zookeeper) yield* listener('SUSPENDED')\ncurator.warned = curator.zookeeper",
    ],
    /When the holder is cut off some time after it has had to reconnect/,
  ],
])('if %s in %s', (_what, model, edit, words) => {
  it('the first level fails the check', async () => {
    const { code, text } = await (await recorded(model))(edit)
    expect(text).toMatch(words)
    expect(code).toBe(1)
  })
})

describe('tuning', () => {
  it('passes with another lease or period of a sweeper, but not with a much slower one', async () => {
    const check = await recorded('db-insert-sweeper')
    const period = (ms: number): Edit => ['periodMs: duration(10_000', `periodMs: duration(${ms}`]
    const longer: Edit = ['leaseMs: duration(30_000', 'leaseMs: duration(33_000']
    expect(await check(longer)).toMatchObject({
      code: 0,
      text: expect.stringMatching(/the lease has changed, so .* until you run --update/),
    })
    expect(await check(period(8_000))).toMatchObject({ code: 0 })
    expect(await check(period(60_000))).toMatchObject({
      code: 1,
      text: expect.stringContaining('the longest time until a sweep has changed'),
    })
  })

  describe('that brings an old defect to light', () => {
    const model = new URL('stops-asking.mjs', import.meta.url)
    const patience = (from: string, to: string): Edit => [`duration(${from}`, `duration(${to}`]
    const tuned = patience('150_000', '90_000')
    const EXCUSE = 'this also happens with the recorded values'

    it('passes with a note that names the defect', async () => {
      const { code, text } = await (await recorded(model))(tuned)
      expect(text).toContain(`${EXCUSE}: deadlock-freedom is violated`)
      expect(code).toBe(0)
    })

    it('fails together with a mistake, and then excuses nothing', async () => {
      const blind: Edit = ['deleteIfEquals(me.lock, owner)', 'del(me.lock)']
      const { code, text } = await (await recorded(model))(tuned, blind)
      expect(text).not.toContain(EXCUSE)
      expect(code).toBe(1)
    })

    it('fails if the value has changed by more than a factor of two', async () => {
      const check = await recorded(model, patience('150_000', '300_000'))
      const { code, text } = await check(patience('300_000', '90_000'))
      expect(text).toContain('violates liveness')
      expect(code).toBe(1)
    })
  })
})
