/** The CPU time from the start of `fuzz` to its first story, in this checkout and in another one, in turn. */

import { spawnSync } from 'node:child_process'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { PACKAGE_FOLDER } from '../runs/files/version.ts'
import { median } from './measure.ts'

const USAGE = `node dist/bench/first-story.js <other checkout> [lock …] [--rounds <n>]

Runs \`fuzz <lock> --until found\` with both built checkouts in turn, and prints the median of the ratios of their CPU times.
The first round fills the caches and does not count. Each lock is a path that exists in both checkouts.`

const LOCKS = [
  './test/examples/my-lock.ts',
  './test/packages/ioredis-class.sim.ts',
  './test/packages/bull-connection.sim.ts',
]

/** Makes a process write its CPU time in µs, with that of its threads, to its fourth stream. */
const REPORT = `data:text/javascript,
import { writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
const { cpuUsage } = process;
if (isMainThread) process.on('exit', () => writeSync(3, String(cpuUsage().user + cpuUsage().system)))`

interface Timed {
  readonly seconds: number
  readonly story: string
}

const timed = (checkout: string, lock: string): Timed => {
  const words = ['--import', REPORT, join(checkout, 'bin/locksim.js'), 'fuzz', lock]
  const { status, output } = spawnSync(process.execPath, [...words, '--until', 'found'], {
    cwd: checkout,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit', 'pipe'],
  })
  if (status !== 1) throw new Error(`fuzz ${lock} ended with ${status} in ${checkout}`)
  return { seconds: Number(output[3]) / 1e6, story: output[1] ?? '' }
}

const compare = (other: string, lock: string, rounds: number): string => {
  const [, ...pairs] = Array.from({ length: rounds + 1 }, () => ({
    theirs: timed(other, lock),
    ours: timed(PACKAGE_FOLDER, lock),
  }))
  const ratio = median(pairs.map(({ ours, theirs }) => ours.seconds / theirs.seconds))
  const [ours, theirs] = (['ours', 'theirs'] as const).map((side) =>
    median(pairs.map((pair) => pair[side].seconds)).toFixed(2),
  )
  const isSame = pairs.every((pair) => pair.ours.story === pair.theirs.story)
  return `${lock}: ${ratio.toFixed(2)} × (${ours} s, other ${theirs} s), ${isSame ? 'same' : 'different'} output`
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '5' }, help: { type: 'boolean', default: false } },
})
const [other, ...named] = positionals
if (values.help || other === undefined) console.log(USAGE)
else {
  for (const lock of named.length > 0 ? named : LOCKS) {
    console.log(compare(resolve(other), lock, Number(values.rounds)))
  }
}
