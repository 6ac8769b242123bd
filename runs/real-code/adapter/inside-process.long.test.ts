/** Defects that no request shows: a renewal that is never sent, and an error that no caller can catch. */

import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { measureLock } from '../../engine/runner/measure-lock.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { trialPlan } from '../../engine/runner/trial.ts'
import { nameAdvice } from '../../explain/answer/advise.ts'
import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'

const START = `import { Redis } from 'ioredis'
const redis = new Redis('redis://redis').on('error', () => {})
const RENEW = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], 9000) end return 0"
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const prolongOnce = (held) => redis.eval(RENEW, 1, held.name, held.owner)
const every = (ms, task) => setInterval(task, ms)
export async function release(held) {
  held.isOver = true
  clearInterval(held.timer)
  await redis.del(held.name)
}
export async function acquire(name, lost) {
  const held = { name, owner: crypto.randomUUID(), extend: () => prolongOnce(held) }
  if (!(await redis.set(name, held.owner, 'PX', 9000, 'NX'))) return undefined
`

/** The code begins in line 15. */
const runnerWith = async (code: string, settings = ''): Promise<Runner> => {
  const source = `${START}  ${code}\n  return held\n}\nexport const locksim = { ${settings} }`
  const [lock] = await loadAlgorithms([realModule({ 'my.sim.mjs': source })])
  return new Runner(lock as AnyAlgorithm)
}

const answerOn = (
  runner: Runner,
  guarantee: 'exclusion/belief' | 'deadlock-freedom',
  fields: Partial<PlanInput> = {},
) => {
  const target = { runner, guarantee }
  const workload = { scripts: [[{ workMs: 30_000 }], [{ atMs: 20_000 }]] }
  const found = diagnose(target, trialPlan(runner.algorithm, { workload, ...fields }))
  if (found === undefined) return undefined
  const { cause, frames, declaration } = nameAdvice(target, found.plan, found.ending).repair
  return { name: found.ending.name, cause, line: frames?.at(-1)?.firstLine, declaration }
}

describe('a renewal that is never sent is a defect with the line of its timer', () => {
  it.each([
    [
      'a wrong condition',
      'held.timer = setInterval(() => held.isOver && prolongOnce(held), 3000)',
      'fires after 3 s, but no renewal leaves',
    ],
    [
      'a wrong check of the owner',
      'held.timer = setInterval(async () => (await redis.get(name)) === held.id && held.extend(), 3000)',
      'no renewal leaves',
    ],
    [
      'a wrong unit',
      'held.timer = setInterval(() => held.extend(), 3_000_000)',
      'the lease ends before it fires',
    ],
    [
      'a helper that gets the task',
      'held.timer = every(3000, () => held.isOver && prolongOnce(held))',
      'no renewal leaves',
    ],
  ])('after %s', async (_what, code, words) => {
    expect(answerOn(await runnerWith(code), 'exclusion/belief')).toEqual({
      name: 'not-renewed',
      cause: expect.stringContaining(words),
      line: 15,
      declaration: expect.stringContaining('renews: false'),
    })
  })

  it('in a loop that sleeps, and then waits for a mutex', async () => {
    const runner = await runnerWith(`void (async () => {
    while (!held.isOver) {
      await sleep(3000)
      await new Promise(() => {})
      await prolongOnce(held)
    }
  })()`)
    expect(answerOn(runner, 'exclusion/belief')).toMatchObject({ name: 'not-renewed', line: 17 })
  })
})

it.each([
  ['is a deadline', "held.timer = setTimeout(() => lost('expired'), 8000)", ''],
  [
    'prints a line',
    "held.timer = setInterval(() => console.log('call extend() to renew', held.name), 3000)",
    '',
  ],
  [
    'aborts a signal',
    'held.signal = AbortSignal.timeout(8000); sleep(8000).then(() => lost())',
    '',
  ],
  [
    'gives the lock up after an hour',
    'held.timer = setTimeout(() => release(held), 3_600_000)',
    '',
  ],
  [
    'is declared not to renew',
    'held.timer = setInterval(() => held.isAuto && held.extend(), 3000)',
    'renews: false',
  ],
])('a lock whose timer %s is not meant to renew', async (_what, code, settings) => {
  expect(measureLock(await runnerWith(code, settings), {}).renewal).toBe('none')
})

describe('an error in a background task', () => {
  const THROWS = `held.timer = setInterval(async () => {
    if ((await prolongOnce(held).catch(() => 1)) === 0 && !held.isOver)
      throw new Error('lost')
  }, 3000)`
  const paused = {
    faults: [{ kind: 'pause', node: 'client-1', at: 1_000, forMs: 12_000 }],
  } as Partial<PlanInput>

  it('is a defect also after a fault, with the line that throws', async () => {
    expect(answerOn(await runnerWith(THROWS), 'deadlock-freedom', paused)).toEqual({
      name: 'ends-process',
      cause: expect.stringContaining('throws where no caller can catch it'),
      line: 17,
      declaration: expect.stringContaining('endsProcessOnLoss: true'),
    })
  })

  it('is a defect if a request fails without a catch', async () => {
    const runner = await runnerWith(
      'held.timer = setInterval(() => redis.pexpire(name, 9000), 3000)',
    )
    const faults = [
      { kind: 'refuse', node: 'redis', error: 'MISCONF', at: 2_000, forMs: 2_000 },
    ] as PlanInput['faults']
    expect(answerOn(runner, 'deadlock-freedom', { faults })).toMatchObject({
      cause: expect.stringContaining(
        'PEXPIRE (line 15) fails in a background task that has no catch',
      ),
      line: 15,
    })
  })

  it.each([
    ['the module declares it', THROWS, 'endsProcessOnLoss: true'],
    [
      'the lock calls process.exit instead',
      THROWS.replace("throw new Error('lost')", 'process.exit(1)'),
      '',
    ],
  ])('is no defect if %s', async (_what, code, settings) => {
    expect(answerOn(await runnerWith(code, settings), 'deadlock-freedom', paused)).toBeUndefined()
  })
})
