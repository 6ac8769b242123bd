/** What a module assumes with `onlyIf` is in the first lines of each answer. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { toHold } from '../../runs/api/vitest/to-hold.ts'
import { loadAlgorithms } from '../../runs/user-code/load/load-locks.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { belowVerdicts } from '../support/helpers/report-parts.ts'

const GUESS =
  'the owner is the same for all jobs of a process, as in ./jobs/nightly-report.ts, line 12'
const SAID = `only if ${GUESS}`

const lockThat = (acquires: string): string => `import { Redis } from 'ioredis'
export const locksim = { onlyIf: ['${GUESS}'] }
const redis = new Redis()
export const acquire = () => ${acquires}
export const release = () => redis.del('lock')`

const project = () => commandIn({ 'a.sim.mjs': lockThat(`redis.set('lock', '1', 'EX', 6)`) })

describe('a guess on which the answer rests', () => {
  it.each(['fuzz ./a.sim.mjs --until defect', 'run ./a.sim.mjs', 'run ./a.sim.mjs --full'])(
    'follows the headline of %s, within 80 columns',
    async (command) => {
      const { out } = await project().locksim(command)
      const [head = ''] = belowVerdicts(out).split('\n\n')
      expect(head.replaceAll(/\s+/g, ' ')).toContain(SAID)
      expect(head.startsWith('? only if')).toBe(false)
      expect(Math.max(...head.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80)
    },
  )

  it('is in the message of a matcher', async () => {
    const [lock] = await loadAlgorithms([join(project().folder, 'a.sim.mjs')])
    const { message } = toHold(lock, 'ownership', { runs: 1, under: [] })
    expect(message().split('\n\n')[0]?.replaceAll(/\s+/g, ' ')).toContain(SAID)
  })

  it('is a field of the JSON, and in each output of a check', async () => {
    const { folder, locksim } = project()
    expect(JSON.parse((await locksim('run ./a.sim.mjs --json')).out).conditions).toEqual([SAID])
    const { out } = await locksim('fuzz ./a.sim.mjs --until defect --out found --json')
    expect(JSON.parse(out).coverage[0].conditions).toEqual([SAID])
    const { text } = await locksim(
      'check found --trust --runs 1 --github --junit j.xml --sarif s.json'.split(' '),
    )
    expect(text.split(SAID).length).toBeGreaterThan(2)
    for (const file of ['j.xml', 's.json'])
      expect(readFileSync(join(folder, file), 'utf8')).toContain(SAID)
  })
})
