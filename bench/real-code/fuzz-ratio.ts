/** Compares the CPU time of `fuzz` on two modules, whose paths begin at `test/packages`. */

import { parseArgs } from 'node:util'
import { median } from '../measure.ts'
import { measureNode, PROGRAM } from '../node-process.ts'

/** Prints the times and their ratio, and fails if that is above the target. */
export const printFuzzRatio = (module: string, baseline: string, target: number): void => {
  const { values } = parseArgs({
    options: { runs: { type: 'string' }, rounds: { type: 'string', default: '3' } },
  })
  const runs = values.runs === undefined ? '' : ` --runs ${values.runs}`
  const secondsOf = (name: string): number => {
    const line = `fuzz ./test/packages/${name}${runs} --seed 1 --workers 1`
    return measureNode([PROGRAM, ...line.split(' ')]).cpuMs / 1_000
  }
  const ratios = Array.from({ length: Number(values.rounds) }, () => {
    const [other, own] = [secondsOf(baseline), secondsOf(module)]
    console.log(`${own.toFixed(1)} s for ${module}, ${other.toFixed(1)} s for ${baseline}`)
    return own / other
  })
  console.log(`${median(ratios).toFixed(2)} ×, target ${target}`)
  if (median(ratios) > target) process.exitCode = 1
}
