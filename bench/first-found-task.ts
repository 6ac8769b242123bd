/** One campaign for the table of first violations: runs a lock from a base seed until every known violation was found. */

import type { GuaranteeName } from '#checkers'
import { runCampaign } from '../runs/commands/fuzz/campaign.ts'
import { algorithmNamed } from '../runs/engine/plan/resolve.ts'
import { Runner } from '../runs/engine/runner/runner.ts'

/** The violations to find. */
export interface FirstFoundTask {
  readonly algorithm: string
  readonly guarantees: readonly GuaranteeName[]
  readonly seed: number
  readonly runsMax: number
}

/** The first run that violated a guarantee, counted from 1, and the seconds until then. */
export interface FirstFind {
  readonly run: number
  readonly seconds: number
}

/** The violations found with one base seed. Guarantees that were not violated within all runs are missing. */
export interface FirstFinds {
  readonly algorithm: string
  readonly seed: number
  readonly runs: number
  readonly seconds: number
  readonly found: { readonly [Guarantee in GuaranteeName]?: FirstFind }
}

/** The number of runs between two checks of the clock. */
const STEP = 50

/** Runs the campaign like a thread of `fuzz`, from a cold start. */
export const findFirst = ({ algorithm, guarantees, seed, runsMax }: FirstFoundTask): FirstFinds => {
  const lock = algorithmNamed(algorithm)
  const found: { [Guarantee in GuaranteeName]?: FirstFind } = {}
  const began = performance.now()
  const elapsed = (): number => (performance.now() - began) / 1_000
  let runs = 0
  while (runs < runsMax && guarantees.some((guarantee) => found[guarantee] === undefined)) {
    const beganStep = elapsed()
    const sum = runCampaign(new Runner(lock), { seed }, { from: runs, to: runs + STEP })
    const took = elapsed() - beganStep
    for (const guarantee of guarantees) {
      const first = sum.guarantees[guarantee]?.first?.run
      if (found[guarantee] !== undefined || first === undefined) continue
      const seconds = beganStep + (took * (first + 1 - runs)) / STEP
      found[guarantee] = { run: first + 1, seconds: Number(seconds.toFixed(3)) }
    }
    runs += STEP
  }
  return { algorithm, seed, runs, seconds: Number(elapsed().toFixed(3)), found }
}
