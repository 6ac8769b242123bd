/** Whole campaigns before and after each piece of advice is followed. */

import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { nameAdvice } from '../../../runs/explain/answer/advise.ts'
import { diagnose } from '../../../runs/explain/diagnosis/diagnose.ts'
import { confirmEachEnding, runForFailures } from '../../../runs/explain/diagnosis/hold-failures.ts'
import { drawPlan } from '../../../runs/plans/random/draw.ts'
import { isDefect } from '../../../runs/engine/endings/endings.ts'
import { examine } from '../../../runs/explain/examine/examine.ts'
import { given } from '../../../runs/engine/plan/defaults.ts'
import { referenceOf } from '../../../runs/engine/plan/loaded.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import type { FailingRun } from '../../../runs/explain/diagnosis/failing-run.ts'
import type { Examined } from '../../../runs/explain/examine/examined.ts'
import { wholeAnswerOf } from '../answer-of.ts'
import { isSaving, savedPlanOf } from '../saved-file.ts'
import { seeds } from '../../support/helpers/seeds.ts'
import type { Version } from './versions.ts'
import { ADVICE_CASES, follow, load, saved } from './follow-advice.ts'

const RUNS = 100

const optionsOf = ({ service, fencing }: Version) => ({
  runs: RUNS,
  ...given({ service, fencing }),
})

const searched = new Map<string, readonly FailingRun[]>()

const fixedFailures = ({ defects, limits }: Examined) => [...defects, ...limits]

/** The failures in the systematic runs and the drawn runs of a campaign. Shrinking them would take most of its time. */
const searchFailures = (lock: AnyAlgorithm, version: Version): readonly FailingRun[] => {
  const options = optionsOf(version)
  const key = JSON.stringify([referenceOf(lock), options])
  const failuresOf = (seed: number) =>
    runForFailures(new Runner(lock), drawPlan(lock, seed, options)).failures
  const failures = searched.get(key) ?? [
    ...fixedFailures(examine(new Runner(lock), options)),
    ...confirmEachEnding(new Runner(lock), seeds(RUNS).flatMap(failuresOf)),
  ]
  searched.set(key, failures)
  return failures
}

describe.each(ADVICE_CASES.filter(([, { one }]) => one.run === undefined))(
  '%s:',
  (title, { words, one }) => {
    it('a campaign gives it', async () => {
      const lock = await load(one.before)
      const findWith = (until?: 'defect') =>
        wholeAnswerOf(lock, { ...optionsOf(one.before), ...given({ until }) }).result.found.find(
          ({ repair }) => repair?.text.includes(words),
        )
      const found = findWith('defect') ?? findWith()
      expect(found, `a repair with: ${words}`).toBeDefined()
      const { guarantee, counterexample } = found as NonNullable<typeof found>
      if (isSaving) saved.write(title, [{ guarantee, plan: savedPlanOf(counterexample.plan) }])
    })
  },
)

describe.each(ADVICE_CASES)('%s:', (_title, { words, one, failingRun }) => {
  it('a campaign then finds no new defect, and does not repeat it', async () => {
    const { version, ending: repaired } = await follow(one, failingRun())
    const algorithm = await load(version)
    const former = await load(one.before)
    const left = searchFailures(algorithm, version).flatMap(({ guarantee, ending, plan }) => {
      // Drawn plans know nothing of what `replan` changes.
      const isSuspect = isDefect(ending) || (ending === repaired.name && one.replan === undefined)
      const found = isSuspect
        ? diagnose({ runner: new Runner(algorithm), guarantee }, plan)
        : undefined
      if (found === undefined) return []
      // The repair of a limit need not remove a defect that the same run shows without it.
      const hadIt = () =>
        diagnose({ runner: new Runner(former), guarantee }, plan)?.ending.way === found.ending.way
      if (!isDefect(repaired.name) && isDefect(found.ending.name) && hadIt()) return []
      const { text } = nameAdvice(
        { runner: new Runner(algorithm), guarantee },
        found.plan,
        found.ending,
      ).repair
      return isDefect(found.ending.name) || text.includes(words)
        ? `${found.ending.way}: ${text}: ${JSON.stringify(found.plan.faults)}`
        : []
    })
    expect(left).toEqual([])
  })
})
