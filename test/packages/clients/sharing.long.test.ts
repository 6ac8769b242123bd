/** The hashes of ORMs and frameworks with kept packages and shared libraries, and with neither. */

import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { drawnPlans } from '../../../bench/real-code/drawn.ts'
import { loadRealLock } from '../../../runs/real-code/adapter/load-real-lock.ts'
import { theRealm } from '../../../runs/real-code/adapter/backends/index.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { randomRuns } from '../../support/runner/search/random-runs.ts'
import { moduleOf } from './client-modules.ts'
import { noShortcutsInFile } from '../../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

describe('a lock on unmodified packages', () => {
  it.each([
    ['kysely', undefined],
    ['upstash', undefined],
    ['sequelize', ['sequelize']],
    ['typeorm', ['typeorm']],
    ['drizzle-pg', ['drizzle-orm']],
    ['prisma', ['@prisma/client']],
    ['service', ['@nestjs/common', 'pino', 'winston', 'zod']],
  ])('has the same hashes if each process evaluates them: %s', (name, kept) => {
    const { lock: algorithm } =
      name === 'service'
        ? loadRealLock(name, join(import.meta.dirname, '../frameworks/service.sim.ts'))
        : loadRealLock(name, moduleOf(name), 'correct')
    expect(algorithm.realCode?.hooks.largePackages?.names).toEqual(kept)
    const plans = [...drawnPlans(algorithm, randomRuns({ ci: 2, search: 40 }))]
    const hashes = (runner: Runner) =>
      plans.map((plan) => runner.run(plan, 'result', { checkers: [] }).hash)
    const shared = hashes(new Runner(algorithm, { keeping: 'sampled' }))
    const { modules } = theRealm()
    modules.sharesClients = false
    onTestFinished(() => void (modules.sharesClients = true))
    expect(hashes(new Runner(algorithm))).toEqual(shared)
  })
})
