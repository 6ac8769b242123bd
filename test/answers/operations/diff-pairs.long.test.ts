/** `diff` on every pair of versions of the applications. Each version is searched once. */

import { join } from 'node:path'
import { loadAlgorithms } from 'locksim'
import { expect, it } from 'vitest'
import { examiningOf } from '../../../runs/commands/diff/compare-profiles.ts'
import { explainTask } from '../../../runs/commands/diff/diff-tasks.ts'
import { diffOutcome } from '../../../runs/commands/diff/diff-outcome.ts'
import { suspectGroupsOf } from '../../../runs/commands/diff/diff-suspects.ts'
import { diffResultOf } from '../../../runs/commands/diff/diff-versions.ts'
import { examine } from '../../../runs/explain/examine/examine.ts'
import { runNaming } from '../../../runs/commands/fuzz/name-failures.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'

const RUNS = 10
const options = { seed: 0 }

/** For each version, those that are worse than it. */
const WORSE: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  balance: { faulty: [], half: ['faulty'], repaired: ['faulty', 'half'] },
  signup: { faulty: [], half: ['faulty'], repaired: ['faulty', 'half'] },
  charge: { faulty: [], repaired: ['faulty'] },
  transfer: { faulty: ['half'], half: ['faulty'], repaired: ['faulty', 'half'] },
  semaphore: { faulty: [], half: ['faulty'], repaired: ['faulty'] },
  'late-commit': { faulty: [], repaired: ['faulty'] },
}

it.each(Object.entries(WORSE))('diff tells which versions of %s are worse', async (app, worse) => {
  const names = Object.keys(worse)
  const loaded = await loadAlgorithms(
    names.map((name) => join(import.meta.dirname, `apps/${app}.sim.mjs#${name}`)),
  )
  const all = loaded.map((operation, index) => ({
    name: names[index] as string,
    operation,
    examined: examine(new Runner(operation), examiningOf(operation, options)),
    sum: runNaming(new Runner(operation), options, { from: 0, to: RUNS }),
  }))
  for (const old of all) {
    for (const now of all.filter((one) => one !== old)) {
      const versions = { before: old.operation, after: now.operation }
      const done = {
        runs: RUNS,
        prepared: 0,
        suspects: [],
        sums: { before: old.sum, after: now.sum },
        examined: { before: old.examined, after: now.examined },
      }
      const found = suspectGroupsOf(versions, options, done)
        .filter(({ failing }) => failing === 'after')
        .flatMap(
          (group) =>
            explainTask.work(new Runner(now.operation), { ...group, options, timeMs: undefined }, [
              new Runner(old.operation),
            ]) ?? [],
        )
      const { exitCode } = diffOutcome(diffResultOf(versions, options, done, found))
      expect
        .soft(exitCode, `${old.name} to ${now.name}`)
        .toBe(Number(worse[old.name]?.includes(now.name)))
    }
  }
})
