/** Follows each piece of advice on operations in real code. */

import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Operation } from '#algorithms'
import { nameAdvice } from '../../../../runs/explain/answer/advise.ts'
import { runForFailures } from '../../../../runs/explain/diagnosis/hold-failures.ts'
import { observe } from '../../../../runs/explain/diagnosis/observe-run.ts'
import { acceptedBy } from '../../../../runs/engine/run/accepted-limits.ts'
import { examine } from '../../../../runs/explain/examine/examine.ts'
import { planJobScene } from '../../../../runs/plans/systematic/operation/job-scenes.ts'
import { loadAlgorithms } from '../../../../runs/user-code/load/load-locks.ts'
import type { ScenarioPlan } from '../../../../runs/engine/plan/plan.ts'
import { Runner } from '../../../../runs/engine/runner/runner.ts'
import type { FailingRun } from '../../../../runs/explain/diagnosis/failing-run.ts'
import { CASES, LOOKALIKES } from './cases.ts'
import type { AdvisedRun } from './cases.ts'

const load = async (name: string): Promise<Operation> =>
  (
    await loadAlgorithms([join(import.meta.dirname, '..', name.replace(/#|$/, '.sim.mjs$&'))])
  )[0] as Operation

const unaccepted = (operation: Operation, failures: readonly FailingRun[]) =>
  failures.filter(({ ending }) => acceptedBy(operation).every((name) => name !== ending))

const failuresIn = (operation: Operation, scene: ScenarioPlan) =>
  unaccepted(
    operation,
    runForFailures(new Runner(operation), planJobScene(operation, scene, {})).failures,
  )

/** The mildest failure of the sweep. */
const sweep = (operation: Operation): FailingRun | undefined => {
  const { defects, limits } = examine(new Runner(operation), { endsAtDefect: true })
  return unaccepted(operation, [...defects, ...limits])[0]
}

const adviceOn = (algorithm: Operation, failure: FailingRun | undefined) => {
  const { guarantee, plan } = failure ?? expect.fail('nothing fails')
  const ending =
    observe({ runner: new Runner(algorithm), guarantee }, plan).ending ??
    expect.fail('it has no ending')
  return {
    ...nameAdvice({ runner: new Runner(algorithm), guarantee }, plan, ending).repair,
    ending: ending.name,
  }
}

const adviceIn = async ({ before, scene }: AdvisedRun) => {
  const operation = await load(before)
  return adviceOn(operation, failuresIn(operation, scene)[0])
}

describe.each(Object.entries(CASES))('the advice %s', (_name, one) => {
  it('follows from the failing run, which passes once it is followed', async () => {
    const { text, isTested } = await adviceIn(one)
    expect(text).toContain(one.says)
    expect(text.length).toBeLessThanOrEqual(170)
    expect(isTested).toBe(true)
    expect(failuresIn(await load(one.after), one.scene)).toEqual([])
  })

  it('is what the sweep gives, and then the sweep finds no such failure', async () => {
    const before = await load(one.before)
    const { brief, ending } = adviceOn(before, sweep(before))
    expect(brief).toBe((await adviceIn(one)).brief)
    // A lease that is used correctly can still expire.
    const allowed = ending === 'race' ? [undefined, 'late'] : [undefined]
    expect(allowed).toContain(sweep(await load(one.after))?.ending)
  })
})

describe('the advice on an operation', () => {
  it.each(Object.entries(LOOKALIKES))('does not recommend %s', async (_title, one) => {
    expect((await adviceIn(one)).text).toContain(one.says)
  })
})
