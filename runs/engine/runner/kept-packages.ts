/** Searches keep the large packages of real code from one process to the next. This guard notices if that changes a run. */

// State in a kept package, such as a flag, acts like a lock across machines, and can hide a race. So a sample
// of the runs is repeated with fresh processes. One difference ends the search, which then begins again.

import type { AnyAlgorithm, LargePackages } from '#algorithms'
import { SimulationError } from '#sim'
import { given } from '../plan/defaults.ts'
import { warn } from '../plan/warn.ts'
import type { RunOptions, RunResult } from '../run/run-plan.ts'

/** A run with kept packages differed from the same run with fresh processes. */
export class SharedStateError extends Error {}

/** The error for a lock, with the line for the user. */
export const sharedStateIn = ({ name, realCode }: AnyAlgorithm): SharedStateError => {
  const [first, ...others] = realCode?.hooks.largePackages?.names ?? []
  const where = others.length === 0 ? first : `${first} or another large package`
  return new SharedStateError(
    `${name}: state in ${where} affects its runs; starting again with isolated processes, which takes two to four times as long. If the code does not need that package, replace it in \`mocks\`; otherwise \`isolate: true\` saves the first attempt`,
  )
}

/** Of so many runs in a row, at least one is repeated. */
const SAMPLE_RUNS = 32

/** Whether runs have fresh processes, or else which of them are repeated with those. */
export type Keeping = 'fresh' | 'sampled' | 'audited'

/** A runner, as far as this file needs it. */
interface Keeper {
  readonly algorithm: AnyAlgorithm
  readonly keeping: Keeping
}

/** Whether the runs of this runner keep packages. */
export const keepsPackages = ({ algorithm, keeping }: Keeper): boolean =>
  keeping !== 'fresh' && algorithm.realCode?.hooks.largePackages !== undefined

/** Makes a search in this thread: with kept packages, and if they affect it, again with fresh processes. */
export const keptOrFresh = <Result>(search: (keeping: Keeping) => Result): Result => {
  try {
    return search('sampled')
  } catch (error) {
    if (!(error instanceof SharedStateError)) throw error
    warn(error.message)
    return search('fresh')
  }
}

/** What the repeated runs of a program have shown, and the number of its runs since the last of them. */
const samples = new WeakMap<LargePackages, { readonly seen: Set<string>; since: number }>()

/** The kinds of faults that took effect in a run, how it ended, and what it violated. */
const traitsOf = ({ plan, landed, verdicts, why }: RunResult<string>): readonly string[] => [
  why,
  ...plan.faults.flatMap((fault, index) =>
    landed.includes(index) ? `${fault.kind} ${fault.kind === 'message' ? fault.action : ''}` : [],
  ),
  ...verdicts.flatMap(({ guarantee, verdict }) => (verdict === 'violated' ? guarantee : [])),
]

/**
 * Makes a run with kept packages. It is repeated if it shows anything for the first time, or if its turn has come.
 *
 * @throws SharedStateError if a repetition has another hash, or sends other bytes
 */
export const runKept = (
  { algorithm, keeping }: Keeper,
  options: RunOptions,
  simulate: (options: RunOptions) => RunResult,
): RunResult => {
  const packages = algorithm.realCode?.hooks.largePackages as LargePackages
  const attempt = (copies: 'kept' | 'fresh', asked: RunOptions) => {
    let end!: RunResult | SimulationError
    const { sent, steps, isSuspect } = packages.watch(copies, () => {
      try {
        end = simulate(asked)
      } catch (error) {
        // Code of an earlier run may have continued in this one. With fresh processes, a bug shows again.
        if (!(error instanceof SimulationError)) throw sharedStateIn(algorithm)
        end = error
      }
    })
    return { end, steps, isSuspect, digest: `${sent} ${'hash' in end ? end.hash : end.message}` }
  }
  const { until, extraRequest } = options
  const halts: boolean[] = []
  const noting: RunOptions['until'] = until && ((event) => (halts[halts.length] = until(event)))
  const { end, steps, isSuspect, digest } = attempt('kept', {
    ...options,
    ...given({ until: noting }),
  })
  const isRepeatedBy = (copies: 'kept' | 'fresh'): boolean => {
    let facts = 0
    const again = { checkers: [], until: () => halts[facts++] === true }
    return attempt(copies, { ...again, ...given({ extraRequest }) }).digest === digest
  }

  const sample = samples.get(packages) ?? { seen: new Set(), since: 0 }
  samples.set(packages, sample)
  const traits = 'hash' in end ? [...steps, ...traitsOf(end)] : undefined
  const isKnown = !isSuspect && traits?.every((one) => sample.seen.has(one)) === true
  if (!isKnown || keeping === 'audited' || ++sample.since >= SAMPLE_RUNS) {
    // The first run on a new path may only leave the state that affects the second.
    if (!isRepeatedBy('fresh') || !(isKnown || isRepeatedBy('kept'))) throw sharedStateIn(algorithm)
    for (const one of traits ?? []) sample.seen.add(one)
    sample.since = 0
  }
  if ('hash' in end) return end
  throw end
}
