import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { commandIn } from '../../test/helpers/command-in.ts'

const ADVISORY = readFileSync('test/answers/locks/pooler.sim.mjs', 'utf8')

/** Runs an advisory lock whose sessions have these settings. */
const runWith = (settings: readonly string[], fields: object) => {
  const sql = settings.map((one) => `SET ${one}`).join('; ')
  const source = ADVISORY.replace('await client.connect()', `$&; await client.query('${sql}')`)
  const plan = { format: 'locksim-plan/1', algorithm: './a.sim.mjs#repaired', ...fields }
  return commandIn({ 'a.sim.mjs': source }).locksim(['run', '--plan', JSON.stringify(plan)])
}

describe('the advice for a holder that loses power', () => {
  it('frees its lock if it is followed, and leaves the lock to a holder that works for long', () => {
    const at = { node: 'client-1', event: 'granted', afterMs: 10 }
    const powerLoss = {
      workload: { startMs: [0, 50] },
      faults: [{ kind: 'crash', node: 'client-1', silent: true, at }],
    }
    const before = runWith(['tcp_keepalives_idle=10'], powerLoss)
    expect(before.code).toBe(1)
    const advised = before.text.match(/tcp_keepalives_\w+=\d+(?=[,)])/g) ?? []
    expect(runWith(advised, powerLoss).text).toMatch(/held: [\w/, -]*deadlock-freedom/)
    expect(runWith(advised, { workload: { workMs: 15_000, startMs: [0, 11_000] } }).code).toBe(0)
  })
})
