/** `diff` on published locks: it finds the defect that a repair removes. */

import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { FactEvent } from '#sim'
import { readPlan } from '../../runs/files/plan-file.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { loadAlgorithms } from '../../runs/user-code/load/load-locks.ts'
import type { Counterexample } from '../../runs/explain/shrink/counterexample.ts'
import { findings } from '../fidelity/real/findings.ts'
import type { Finding } from '../fidelity/real/findings.ts'
import { repairedCopy } from '../fidelity/real/repaired.ts'
import { regressionsOn } from './saved-differences.ts'

const ROOT = join(import.meta.dirname, '../..')

/** The facts of the run that explains a difference. */
const factsOf = (algorithm: AnyAlgorithm, counterexample: Counterexample) => {
  const facts: FactEvent[] = []
  run(parsePlan(counterexample.plan), { algorithm, fact: (event) => facts.push(event) })
  return facts
}

/** A lease of 10 s, without what Redlock subtracts for clock drift. */
const REDLOCK_VALID_MS = 9_898

/** Whether a client got the lock so long after its attempt that its lease was over. */
const isGrantedLate =
  (leaseMs: number) =>
  (_counterexample: Counterexample, facts: readonly FactEvent[]): boolean =>
    facts.some(
      ({ kind, node, atMs }, index) =>
        kind === 'granted' &&
        atMs -
          (facts.slice(0, index).findLast((one) => one.kind === 'acquiring' && one.node === node)
            ?.atMs ?? atMs) >=
          leaseMs,
    )

const says =
  (words: RegExp) =>
  (counterexample: Counterexample): boolean =>
    words.test(counterexample.sentence)

interface Pair {
  readonly defect: string
  readonly guarantee: GuaranteeName
  /** Whether the story is about the defect. */
  readonly isShownBy: (counterexample: Counterexample, facts: readonly FactEvent[]) => boolean
}

/** By the names in `test/fidelity/real/findings.ts`. */
const packages: Readonly<Record<string, Pair>> = {
  'redis-lock-late-release': {
    defect: 'a release deletes the lock of another client',
    guarantee: 'ownership',
    isShownBy: says(/released the lock that client-\d held/),
  },
  'redlock-5-late': {
    defect: 'a lock is returned after its lease is over',
    guarantee: 'exclusion/effect',
    isShownBy: isGrantedLate(REDLOCK_VALID_MS),
  },
  'sesamecare-redlock-late': {
    defect: 'a lock is returned after its lease is over',
    guarantee: 'exclusion/effect',
    isShownBy: isGrantedLate(REDLOCK_VALID_MS),
  },
  'redis-semaphore-redlock-late': {
    defect: 'a lock is returned after its lease is over',
    guarantee: 'exclusion/effect',
    isShownBy: isGrantedLate(10_000),
  },
  'redlock-universal-slow': {
    defect: 'one of three servers that is down ends the lease',
    guarantee: 'exclusion/effect',
    isShownBy: says(/redis-\d/),
  },
  'simple-redis-mutex-tokens': {
    defect: 'the token is drawn after the lock was acquired',
    guarantee: 'fencing',
    isShownBy: says(/token/),
  },
}

/** Built-in locks, each an article's code with its defects and the same lock without them. */
const models: readonly (Pair & { readonly repaired: string; readonly published: string })[] = [
  {
    repaired: 'redis-set-px',
    published: 'redis-blind-delete',
    defect: 'a release deletes the lock of another client',
    guarantee: 'ownership',
    isShownBy: says(/released the lock that client-\d held/),
  },
  {
    repaired: 'redlock',
    published: 'redlock-published',
    defect: 'it wants more than three servers, however many there are',
    guarantee: 'deadlock-freedom',
    isShownBy: says(/no client got the lock/),
  },
  {
    repaired: 'redis-setnx-getset',
    published: 'redis-setnx-getset-published',
    defect: 'the lease is shorter than the work',
    guarantee: 'exclusion/effect',
    isShownBy: says(/longer than the lease of 60 ms/),
  },
  {
    repaired: 'consul-session',
    published: 'consul-session-published',
    defect: 'the session of a client that is gone never ends',
    guarantee: 'deadlock-freedom',
    isShownBy: says(/no client got the lock/),
  },
  {
    repaired: 'zk-sequential',
    published: 'zk-sequential-published',
    defect: 'a client in the queue is overtaken',
    guarantee: 'fairness',
    isShownBy: says(/which was in the queue first/),
  },
]

const regressionOf = regressionsOn('published-repairs')

/** What got worse, and whether its story is about the defect. Other guarantees would only take time: each is examined for itself. */
const worseIn = (
  before: AnyAlgorithm,
  after: AnyAlgorithm,
  { guarantee, isShownBy }: Pair,
): { readonly sentence: string | undefined; readonly isTheDefect: boolean } => {
  const worse = regressionOf({ before, after }, guarantee)
  return {
    sentence: worse?.sentence,
    isTheDefect: worse !== undefined && isShownBy(worse, factsOf(after, worse)),
  }
}

describe('a published lock with a defect, compared with its repair', () => {
  const named = Object.entries(packages).map(([name, pair]) => ({ name, ...pair }))
  it.each(named)('$name: $defect', async ({ name, ...pair }) => {
    const { algorithm } = readPlan(join(ROOT, 'test/packages/plans', `${name}.json`))
    const copy = repairedCopy(ROOT, algorithm, findings[name] as Finding)
    try {
      const [before, after] = await loadAlgorithms([copy, algorithm])
      const worse = worseIn(before as AnyAlgorithm, after as AnyAlgorithm, pair)
      expect(worse).toMatchObject({ isTheDefect: true })
    } finally {
      rmSync(dirname(copy), { recursive: true, force: true })
    }
  })

  it.each(models)('$published: $defect', ({ repaired, published, ...pair }) => {
    const worse = worseIn(algorithmNamed(repaired), algorithmNamed(published), pair)
    expect(worse).toMatchObject({ isTheDefect: true })
  })
})
