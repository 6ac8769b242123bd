/** `check` after edits of recorded applications, whose right exit codes are known by reasoning. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { commandIn } from '../../support/helpers/command-in.ts'
import { appSource } from './edited-apps.ts'

type Edit = readonly [what: string, exitCode: number, find: string, replace: string]

const EDITS: Readonly<Record<string, readonly Edit[]>> = {
  'balance.sim.mjs#repaired': [
    [
      'one more SELECT',
      0,
      'const { balance, token }',
      `await one('SELECT 1'); const { balance, token }`,
    ],
    [
      'only the write checks a token',
      1,
      'export const repaired =',
      'export const repaired = half; const old =',
    ],
    ['the refusal is swallowed', 1, `throw new Error('old token')`, 'return'],
    ['a lock without a TTL', 1, `'PX', ttlMs, `, ''],
    ['a longer lease', 0, `'PX', ttlMs`, `'PX', 20000`],
    ['no release', 1, 'await redis.eval(RELEASE, 1, key, owner)', ''],
  ],
  'signup.sim.mjs#half': [
    [
      'one more SELECT',
      0,
      'const insert = async () => {',
      `const insert = async () => { await one('SELECT 1')`,
    ],
    ['the work is not awaited', 1, 'return await work()', 'return work()'],
  ],
  'charge.sim.mjs#repaired': [
    ['a random idempotency key', 1, `'invoice-7'`, 'String(Math.random())'],
    [
      'paid before it is charged',
      1,
      `await fetch('http://payments/charges', {`,
      `await pool.query('UPDATE invoice SET paid = true'); await fetch('http://payments/charges', {`,
    ],
  ],
}

it.each(Object.entries(EDITS))(
  'check fails for the harmful edits of %s, and no others',
  async (module, edits) => {
    const names = ['lib.mjs', module.replace(/#.*/, '')]
    const { folder, locksim } = commandIn(
      Object.fromEntries(names.map((name) => [name, appSource(name)])),
    )
    const check = `check . --only ./${module} --runs 5 --workers 1`
    expect(await locksim(`${check} --update`)).toMatchObject({ code: 0 })
    for (const [what, code, find, replace] of edits) {
      expect(names.map(appSource).join()).toContain(find)
      for (const name of names)
        writeFileSync(join(folder, name), appSource(name).replaceAll(find, replace))
      const checked = await locksim(check)
      expect.soft(checked.code, `${what}\n${checked.out}${checked.err}`).toBe(code)
    }
  },
)
