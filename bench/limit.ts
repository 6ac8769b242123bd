/** The CPU time of `limit`, in empty Node processes. The exit code is 1 if a target is missed. Arguments replace the list of commands. */

import { algorithms, isLock } from '#algorithms'
import { isPathReference } from '../runs/engine/plan/reference.ts'
import { median } from './measure.ts'
import { measureNode, PROGRAM } from './node-process.ts'

const ROUNDS = 3
const REAL_CODE = ['redlock-5.sim.ts --work 5s', 'redis-semaphore-mutex.sim.ts']

/** Other programs only ever add CPU time, by a third at times, so the least of several rounds counts. */
const leastCpuMs = (words: readonly string[]): number =>
  Math.min(...Array.from({ length: ROUNDS }, () => measureNode(words).cpuMs))

const ratioOfLimit = (words: readonly string[]): number =>
  leastCpuMs([PROGRAM, 'limit', ...words]) /
  median(Array.from({ length: ROUNDS }, () => leastCpuMs(['-e', '0'])))

const targetOf = (lock: string): number =>
  lock === 'redis-set-px' ? 20 : isPathReference(lock) ? 200 : 100

const asked = process.argv.slice(2)
const usual = [
  ...algorithms.filter(isLock).map(({ name }) => name),
  ...REAL_CODE.map((line) => `test/packages/${line}`),
]
for (const line of asked.length > 0 ? asked : usual) {
  const words = line.split(' ')
  const [ratio, target] = [ratioOfLimit(words), targetOf(words[0] ?? '')]
  console.log(
    `${line.padEnd(48)}${ratio.toFixed(0).padStart(4)} ×  ≤ ${target}${ratio > target ? ', missed' : ''}`,
  )
  if (ratio > target) process.exitCode = 1
}
