/** Starts the processes that benchmarks measure. */

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { PACKAGE_FOLDER } from '../runs/files/version.ts'
import { median } from './measure.ts'

/** The executable of a built checkout. */
export const programIn = (checkout: string): string => join(checkout, 'bin/locksim.js')

/** The executable of this checkout. */
export const PROGRAM = programIn(PACKAGE_FOLDER)

/** The environment of every process. Further certificates make the start of Node several times slower, and so each ratio better. */
export const ENVIRONMENT = { ...process.env, NODE_EXTRA_CA_CERTS: undefined }

/** The exit codes of a command that has an answer: held, violated and untested. */
const ANSWERED = [0, 1, 4]

/** Runs Node with these arguments in this checkout. Returns what it wrote to its streams. */
export const runNode = (words: readonly string[]): readonly (string | null)[] => {
  const { status, output, stderr } = spawnSync(process.execPath, words, {
    cwd: PACKAGE_FOLDER,
    env: ENVIRONMENT,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  })
  if (!ANSWERED.includes(status ?? -1))
    throw new Error(`node ${words.join(' ')} ended with ${status}: ${stderr}`)
  return output
}

/** What a process has used, with all of its threads. */
export interface Usage {
  readonly wallMs: number
  readonly cpuMs: number
  /** Peak resident memory. */
  readonly mebibytes: number
  /** Its standard output. */
  readonly out: string
}

/** Runs Node with these arguments, and measures it. */
export const measureNode = (words: readonly string[]): Usage => {
  const beganMs = performance.now()
  const reporter = join(PACKAGE_FOLDER, 'bench/report-usage.cjs')
  const [, out, , report] = runNode(['--require', reporter, ...words])
  const wallMs = performance.now() - beganMs
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(report ?? '') as NodeJS.ResourceUsage
  const cpuMs = (userCPUTime + systemCPUTime) / 1_000
  return { wallMs, cpuMs, mebibytes: maxRSS / 1_024, out: out ?? '' }
}

/** Commands and pages are named by the path of their checkout. */
const textOf = ({ out }: Usage): string =>
  out.replaceAll(/(?:node\s+\S+\.js|npx\s+locksim|\S*docs\/|\s)+/g, ' ')

/**
 * Runs two processes in turn. Returns the medians of the ratios of ours to theirs, and whether both print the same, or the same first line.
 *
 * @param warmUp further words for a first pair, which fills the caches and whose time does not count
 */
export const measurePairs = (
  theirs: readonly string[],
  ours: readonly string[],
  rounds: number,
  warmUp: readonly string[] = [],
) => {
  const measurePair = (more: readonly string[]) =>
    [theirs, ours].map((words) => measureNode([...words, ...more])) as [Usage, Usage]
  const first = measurePair(warmUp)
  const pairs = Array.from({ length: rounds }, () => measurePair([]))
  const ratioOf = (field: 'cpuMs' | 'mebibytes') =>
    median(pairs.map(([other, own]) => own[field] / other[field]))
  return {
    isSame: (rounds > 0 ? pairs : [first]).every(([other, own]) => textOf(other) === textOf(own)),
    hasSameAnswer: pairs.every(
      ([other, own]) => other.out.split('\n', 1)[0] === own.out.split('\n', 1)[0],
    ),
    cpu: ratioOf('cpuMs'),
    memory: ratioOf('mebibytes'),
  }
}
