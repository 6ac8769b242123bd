/** Finds the large packages of a program, and makes its runs with kept or with fresh copies of them. */

import type { LargePackages } from '#algorithms'
import { KeptModules } from '../node/loader/kept-modules.ts'
import { PackageSurvey } from '../node/loader/package-survey.ts'
import { backends, theRealm } from './backends/index.ts'

/** Kept packages are evaluated again after so many runs, because a registry in one may grow with each process. */
const RUNS_PER_COPY = 1_000

const watching = (folders: ReadonlySet<string | undefined>): LargePackages['watch'] => {
  const realm = theRealm()
  let kept: KeptModules | undefined
  let runs = 0
  const record = (evaluate: () => void): (() => void) => {
    // The survey may not have seen these files.
    if (realm.activity !== undefined) realm.activity.isSuspect = true
    return realm.recordEffects(evaluate)
  }
  return (copies, run) => {
    if (copies === 'kept' && runs++ % RUNS_PER_COPY === 0) kept = new KeptModules(folders, record)
    return realm.watchRun(copies === 'kept' ? kept : undefined, run)
  }
}

/** Makes the first runs of a program, and also returns its large packages, if it has any. */
export const withLargePackages = <Result>(
  observe: () => Result,
): [Result, LargePackages | undefined] => {
  const realm = theRealm()
  const survey = (realm.modules.survey = new PackageSurvey(() => realm.sideEffects()))
  try {
    const result = observe()
    const clients = Object.values(backends).flatMap(({ libraries }) => libraries.clients)
    const { names, folders } = survey.choose(clients.map(([name]) => name))
    return [result, names.length === 0 ? undefined : { names, watch: watching(folders) }]
  } finally {
    realm.modules.survey = undefined
  }
}
