/** The CPU time and the memory that `fuzz` needs for its answer, as a share of what another checkout needs. */

import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { median } from '../measure.ts'
import { measureNode, PROGRAM, programIn } from '../node-process.ts'
import type { Usage } from '../node-process.ts'

const USAGE = `npm run bench:answer -- <other checkout> ["<lock> <options>" …] [--rounds <n>]

Runs \`fuzz\` with both built checkouts in turn, on the locks of this one, and prints the medians of the ratios.
The first round fills the caches and does not count. The targets are shares of release 0.2.0; a miss gives exit code 1.`

/** The arguments of `fuzz`, and the share of CPU time that it may take. */
const TARGETS: Readonly<Record<string, number>> = {
  './bench/answer/redis-lock.sim.mjs --runs 500 --workers 1': 1,
  './test/examination/locks/renewal-swapped.sim.mjs --runs 80 --until defect': 0.3,
  './test/answers/locks/pg-rows.sim.mjs#lease --runs 60': 0.6,
  './test/answers/locks/gives-up.sim.mjs#published --runs 60': 0.5,
  'redlock --faults pause --until found': 0.8,
}
const MEMORY_TARGET = 1.2

interface Pair {
  readonly ours: Usage
  readonly theirs: Usage
}

/** The number of random runs, from the command in the last line of the report. */
const runsOf = ({ out }: Usage): string => /^again: .*--runs (\d+)/m.exec(out)?.[1] ?? 'unknown'

const printRatio = (
  pairs: readonly Pair[],
  field: 'cpuMs' | 'mebibytes',
  target: number | undefined,
): void => {
  const ratio = median(pairs.map(({ ours, theirs }) => ours[field] / theirs[field]))
  const amount = (side: keyof Pair) => median(pairs.map((pair) => pair[side][field])).toFixed(0)
  const unit = field === 'cpuMs' ? 'ms of CPU time' : 'MiB at most'
  const isMissed = target !== undefined && ratio > target
  const verdict = target === undefined ? '' : `, target ${target} ${isMissed ? 'missed' : 'met'}`
  console.log(
    `  ${ratio.toFixed(2)} ×  ${amount('ours')} ${unit}, other ${amount('theirs')}${verdict}`,
  )
  if (isMissed) process.exitCode = 1
}

const compare = (other: string, line: string, rounds: number): void => {
  const words = ['fuzz', ...line.split(' ')]
  const measurePair = (): Pair => ({
    theirs: measureNode([programIn(other), ...words]),
    ours: measureNode([PROGRAM, ...words]),
  })
  const { ours, theirs } = measurePair()
  console.log(`fuzz ${line}: ${runsOf(ours)} runs, other ${runsOf(theirs)}`)
  const pairs = Array.from({ length: rounds }, measurePair)
  printRatio(pairs, 'cpuMs', TARGETS[line])
  printRatio(pairs, 'mebibytes', MEMORY_TARGET)
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '5' }, help: { type: 'boolean', default: false } },
})
const [other, ...lines] = positionals
if (values.help || other === undefined) console.log(USAGE)
else {
  for (const line of lines.length > 0 ? lines : Object.keys(TARGETS))
    compare(resolve(other), line, Number(values.rounds))
}
