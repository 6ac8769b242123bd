/** Compares the CPU time and the memory of whole commands with those of release 0.3.0, and fails if one misses its target. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { measurePairs, PROGRAM, programIn, runNode } from '../node-process.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '3' } },
})
const [checkout, ...only] = positionals
if (checkout === undefined) {
  console.error('npm run bench:speed -- <a built checkout of 0.3.0> [case …] [--rounds <n>]')
  process.exit(2)
}
const OTHER = programIn(resolve(checkout))
const ROUNDS = Number(values.rounds)
/** Short commands vary more. */
const SHORT_ROUNDS = 3 * ROUNDS

const wordsOf = (line: string): readonly string[] => `${line} --workers 1`.split(' ')

const fuzz = (module: string) => () => {
  const words = wordsOf(`fuzz ./test/${module}`)
  return measurePairs([OTHER, ...words], [PROGRAM, ...words], ROUNDS, [
    '--runs',
    '1',
    '--time',
    '1s',
  ])
}

const ownModel = () => {
  const words = wordsOf('fuzz ./test/examples/my-lock.ts --until found')
  return measurePairs([OTHER, ...words], [PROGRAM, ...words], SHORT_ROUNDS)
}

/** Its output differs on purpose. */
const cachedCheck = () => {
  const folder = mkdtempSync(join(tmpdir(), 'locksim-speed-'))
  const words = ['check', folder, ...wordsOf('--only ./bench/answer/redis-lock.sim.mjs')]
  runNode([OTHER, ...words, '--update'])
  const { cpu, memory } = measurePairs([OTHER, ...words], [PROGRAM, ...words, '--cache'], ROUNDS)
  rmSync(folder, { recursive: true })
  return { cpu, memory }
}

/** As a multiple of an empty Node process. */
const start = () => ({
  cpu: measurePairs(
    ['-e', '0'],
    [PROGRAM, 'run', 'redlock', '--scenario', 'gc-pause'],
    SHORT_ROUNDS,
  ).cpu,
})

type Measure = () => {
  readonly cpu: number
  readonly memory?: number
  readonly hasSameAnswer?: boolean
}

const CASES: Readonly<Record<string, readonly [target: number, Measure]>> = {
  run: [6.5, start],
  model: [0.6, ownModel],
  check: [0.15, cachedCheck],
  drizzle: [0.5, fuzz('packages/frameworks/drizzle.sim.mjs')],
  nestjs: [0.33, fuzz('packages/frameworks/service.sim.ts')],
  prisma: [0.6, fuzz('answers/operations/libraries/wallet.sim.mjs#repaired')],
  typeorm: [0.4, fuzz('answers/operations/libraries/tickets.sim.mjs#repaired')],
}

for (const [name, [target, measure]] of Object.entries(CASES)) {
  if (only.length > 0 && !only.includes(name)) continue
  const { cpu, memory = 0, hasSameAnswer } = measure()
  const parts = [
    `CPU time ${cpu.toFixed(3)} (target ${target})`,
    ...(memory > 0 ? [`memory ${memory.toFixed(2)}`] : []),
    ...(hasSameAnswer === undefined
      ? []
      : [hasSameAnswer ? 'the same answer' : 'the answer differs']),
  ]
  console.log(`${name}: ${parts.join(', ')}`)
  if (cpu > target || memory > 1 || hasSameAnswer === false) process.exitCode = 1
}
