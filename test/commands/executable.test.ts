/** One small run of the executable for each kind of lock: the bundle, with its guarded threads. */

import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'

it.each([
  ['a model', 'redlock'],
  ['real code on Redis', './test/answers/locks/renewing.sim.mjs'],
  ['real code on PostgreSQL', './test/answers/locks/pg-rows.sim.mjs#lease'],
])('the executable shows that a long pause loses a write with %s', (_kind, lock) => {
  const words = ['bin/locksim.js', 'run', lock, '--scenario', 'gc-pause', '--json']
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' })
  expect({ status, stderr }).toEqual({ status: 1, stderr: '' })
  expect(JSON.parse(stdout).verdicts).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ guarantee: 'exclusion/service', verdict: 'held' }),
      expect.objectContaining({ guarantee: 'exclusion/effect', verdict: 'violated' }),
    ]),
  )
})
