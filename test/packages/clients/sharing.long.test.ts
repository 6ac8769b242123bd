/** The hashes of ORMs with and without shared libraries. */

import { describe, expect, it, onTestFinished } from 'vitest'
import { drawnPlans } from '../../../bench/real-code/drawn.ts'
import { loadRealLock } from '../../../runs/user-code/load/load-real-lock.ts'
import { NO_SHARING } from '../../../runs/user-code/node/loader/shared-libraries.ts'
import { theRealm } from '../../../runs/user-code/real/backends/index.ts'
import { run } from '../../../runs/engine/run/run-plan.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'
import { moduleOf } from './client-modules.ts'

describe('a lock on an unmodified client', () => {
  it.each(['kysely', 'sequelize', 'typeorm'])(
    'has the same hashes without sharing: %s',
    (client) => {
      const { lock: algorithm } = loadRealLock(client, moduleOf(client), 'correct')
      const plans = [...drawnPlans(algorithm, randomRuns({ ci: 2, search: 40 }))]
      const hashes = (): string[] =>
        plans.map((plan) => run(plan, { algorithm, checkers: [] }).hash)
      const shared = hashes()
      const { modules } = theRealm()
      const loader = modules.loader.bind(modules)
      modules.loader = () => loader(NO_SHARING)
      onTestFinished(() => void (modules.loader = loader))
      expect(hashes()).toEqual(shared)
    },
  )
})
