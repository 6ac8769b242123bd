/** How to fix a violated guarantee, for the terminal and the page. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { checkers } from '#checkers'
import type { Repair } from '../endings/endings.ts'
import type { GuaranteeName } from '#checkers'
import { diagnose, isQuickToDiagnose } from '../answer/diagnose.ts'
import { isRegression, namedRepair } from '../endings/endings.ts'
import { findRepair, fitRepair, sharingRepairOf } from '../answer/repair.ts'
import type { Plan } from '../plan/plan.ts'
import { optionsForFencing } from '../plan/fencing.ts'
import type { RunSetup } from '../run/setup.ts'

/** The input for the advice. */
export interface Advised {
  readonly setup: RunSetup
  /** Every violated guarantee. */
  readonly violated: readonly string[]
  /** The lock, where it was loaded: a saved trace is shown without it. */
  readonly algorithm?: AnyAlgorithm | undefined
}

/** What to change so that a violation cannot happen. */
export type Advice = Omit<Repair, 'brief'>

const optionsFor = ({ setup: { lock }, algorithm }: Advised): string | undefined => {
  const known = algorithm ?? algorithms.find(({ name }) => name === lock.name)
  return known === undefined ? undefined : optionsForFencing(known, lock.parameters)
}

/** Guarantees without which two clients get in, whatever the clients do. */
const ROOTS = ['exclusion/service', 'exclusion/validity'] as const

/** The usual advice on a guarantee; undefined if there is none. */
export const adviceOn = (guarantee: string, advised: Advised): Advice | undefined => {
  const { setup, violated } = advised
  const checkerOf = (name: string) => checkers.find((one) => one.guarantee === name)
  const remedyOf = (name: string): Advice | undefined => {
    const text = checkerOf(name)?.remedy
    return text === undefined ? undefined : { text }
  }
  const checker = checkerOf(guarantee)
  // Tokens come from the lock: they do not help if the servers grant it twice.
  const root = ROOTS.find((name) => checker?.fencingHelps === true && violated.includes(name))
  if (root !== undefined) return remedyOf(root)
  if (checker?.remedy === undefined || checker.fencingHelps !== true) return remedyOf(guarantee)
  // A store cannot tell grants apart whose tokens do not increase.
  if (violated.includes('fencing')) return remedyOf('fencing')
  if (setup.fencing === 'writes' && violated.includes('exclusion/effect')) {
    return { text: 'let the store check the tokens of reads, too', options: '--fencing all' }
  }
  if (setup.fencing !== 'off') return undefined
  const options = optionsFor(advised)
  return options === undefined
    ? { text: checker.remedy, page: 'fencing.md' }
    : { text: 'let the store check tokens', options }
}

/** A run that violated a guarantee. */
interface AdvisedRun extends Advised {
  readonly plan: Plan
}

const diagnosisOf = (guarantee: string, { algorithm, plan }: AdvisedRun) => {
  if (algorithm === undefined || !isQuickToDiagnose(plan)) return undefined
  const target = { algorithm, guarantee: guarantee as GuaranteeName }
  const diagnosis = diagnose(target, plan)
  return diagnosis && { target, ...diagnosis }
}

/** The repair that fits how the hold ended, tried where that is possible. Without its lock, a run gets the usual advice. */
export const triedAdvice = (guarantee: string, run: AdvisedRun): Advice | undefined => {
  const found = diagnosisOf(guarantee, run)
  return found === undefined
    ? adviceOn(guarantee, run)
    : findRepair(found.target, found.plan, found.ending, { isQuick: true })
}

/** The same with few runs, for a page that follows each move of a fault. Where tokens help, the usual advice names their options. */
export const quickAdvice = (guarantee: string, run: AdvisedRun): Advice | undefined => {
  const found = diagnosisOf(guarantee, run)
  if (found === undefined) return adviceOn(guarantee, run)
  const { target, plan, ending } = found
  return isRegression(ending.name) || ending.name === 'stuck'
    ? (sharingRepairOf(target, plan, ending) ??
        fitRepair(target, plan, ending, namedRepair(ending)))
    : adviceOn(guarantee, run)
}

const triedText = (runs: number, isBrief: boolean): string =>
  isBrief ? ' (tried)' : ` (tried on this run and ${runs - 1} similar ones)`

/** The advice in one line. `docs` is the folder of the documentation, e.g. `docs/`. */
export const adviceText = (
  { text, options, page, triedIn }: Advice,
  docs: string,
  { isBrief = false } = {},
): string =>
  [
    text,
    ...(options === undefined ? [] : [`: ${options}`]),
    ...(page === undefined ? [] : [`, see ${docs}${page}`]),
    ...(triedIn === undefined ? [] : [triedText(triedIn, isBrief)]),
  ].join('')
