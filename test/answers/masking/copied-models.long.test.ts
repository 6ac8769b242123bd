/** `check` after an edit of a copied model: faults in queues and background processes fail it, and tuning does not. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { commandIn } from '../../support/helpers/command-in.ts'

type Edit = readonly [find: string, replace: string]

/** Records a copy of a model, and returns the check of that copy with some edits. */
const recorded = async (model: string, flags: string, ...first: readonly Edit[]) => {
  const { folder, locksim } = commandIn({
    'package.json': '{ "type": "module" }',
    'records/.keep': '',
  })
  await locksim(`new mine --from ${model}`)
  const path = join(folder, 'mine.ts')
  const copy = readFileSync(path, 'utf8')
  const write = (edits: readonly Edit[]): void => {
    for (const [find] of edits) expect(copy).toContain(find)
    writeFileSync(
      path,
      edits.reduce((text, [find, replace]) => text.replace(find, replace), copy),
    )
  }
  write(first)
  expect(await locksim(`check records --only ./mine.ts --update ${flags}`)).toMatchObject({
    code: 0,
  })
  return (...edits: readonly Edit[]) => {
    write([...first, ...edits])
    return locksim('check records --workers 1 --trust')
  }
}

const FIRST_LEVEL = '--runs 5 --effort 0'

describe('the first level', () => {
  it('lets a waiter die in the middle of a queue', async () => {
    const patient: Edit = ['patienceMs: duration(60_000', 'patienceMs: duration(3_600_000']
    const check = await recorded('zk-sequential', FIRST_LEVEL, patient)
    const expired = "if (event?.state === 'Expired') return undefined"
    const { code, text } = await check([
      expired,
      `${expired}\nif (event?.type === 'NodeDeleted') return { path, leftovers, token: created?.czxid }`,
    ])
    expect(text).toMatch(/This is a defect.*crashes.*NodeDeleted/)
    expect(code).toBe(1)
  })

  it('lets a request of a sweeper fail', async () => {
    const check = await recorded('db-insert-sweeper', FIRST_LEVEL)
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
])('if %s in %s', (_what, model, edit, words) => {
  it('the first level fails the check', async () => {
    const { code, text } = await (await recorded(model, FIRST_LEVEL))(edit)
    expect(text).toMatch(words)
    expect(code).toBe(1)
  })
})

describe('tuning', () => {
  it('passes with another lease or period of a sweeper, but not with a much slower one', async () => {
    const check = await recorded('db-insert-sweeper', FIRST_LEVEL)
    const period = (ms: number): Edit => ['periodMs: duration(10_000', `periodMs: duration(${ms}`]
    const longer: Edit = ['leaseMs: duration(30_000', 'leaseMs: duration(33_000']
    expect(await check(longer)).toMatchObject({ code: 0 })
    expect(await check(period(8_000))).toMatchObject({ code: 0 })
    expect(await check(period(60_000))).toMatchObject({
      code: 1,
      text: expect.stringContaining('the longest time until a sweep has changed'),
    })
  })

  it('passes if it only brings an old defect to light, but not together with a mistake', async () => {
    const check = await recorded('redis-token-list', '--runs 200 --effort 0')
    const tuned: Edit = ['patienceMs: duration(60_000', 'patienceMs: duration(48_000']
    expect(await check(tuned)).toMatchObject({
      code: 0,
      text: expect.stringContaining('this also happens with the recorded values'),
    })
    const blind: Edit = [
      'const popped = yield*',
      'if (made.ok && made.value === 0) return {}\nconst popped = yield*',
    ]
    const { code, text } = await check(tuned, blind)
    expect(text).not.toContain('this also happens')
    expect(code).toBe(1)
  })
})
