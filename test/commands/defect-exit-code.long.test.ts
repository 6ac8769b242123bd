/** A defect gives exit code 1 in `fuzz` and `run`, whatever the lock claims. */

import { describe, expect, it } from 'vitest'
import { commandIn } from '../support/helpers/command-in.ts'
import { lockSource } from '../support/helpers/lock-source.ts'

const EDITS = {
  'never-expires': (text: string) =>
    text.replace('value, ttlMs)', 'value)').replace('({ ttlMs }) => ttlMs', '() => Infinity'),
  'ends-other': (text: string) => text.replace('deleteIfEquals(me.lock, value)', 'del(me.lock)'),
}

const lockWith = (defect: keyof typeof EDITS, claimed: readonly string[]) => {
  const claims = JSON.stringify(claimed.map((guarantee) => ({ guarantee, from: 'its page' })))
  return commandIn({ 'lock.mjs': EDITS[defect](lockSource({ claims })) }).locksim
}

const FUZZ = 'fuzz ./lock.mjs --runs 40 --service persistence=always --service replication=none'

describe.each([
  ['never-expires', 'crash'],
  ['ends-other', 'pause --fencing compare'],
] as const)('the defect %s', (defect, faults) => {
  it.each([[['exclusion/service']], [['exclusion/effect']], [[]]] as const)(
    'fails fuzz, and each run that shows it, with the claims %j',
    async (claimed) => {
      const locksim = lockWith(defect, claimed)
      const { code, out } = await locksim(`${FUZZ} --faults ${faults} --json`)
      const { exitCode, found: all } = JSON.parse(out)
      const found = all.find(({ ending }: { ending?: { name: string } }) => ending?.name === defect)
      expect([code, exitCode, found.decides]).toEqual([1, 1, true])
      const run = (...more: string[]) =>
        locksim(['run', '--plan', JSON.stringify(found.plan), ...more])
      expect(await run()).toMatchObject({ code: 1, text: expect.stringContaining('fix:') })
      expect(JSON.parse((await run('--json')).out).exitCode).toBe(1)
      expect((await run('./lock.mjs', 'redis-set-px')).code).toBe(1)
    },
  )
})

describe('a known defect', () => {
  it('does not fail fuzz --guarantee of another guarantee, new --ci, check or diff', async () => {
    const locksim = lockWith('never-expires', ['exclusion/effect'])
    for (const line of [
      `${FUZZ} --faults crash --guarantee exclusion/effect`,
      'new --ci ./lock.mjs',
      'check counterexamples --trust',
      'diff ./lock.mjs#fileLock ./lock.mjs --runs 100',
    ])
      expect([line, (await locksim(line)).code]).toEqual([line, 0])
  })
})
