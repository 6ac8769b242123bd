/** Whole campaigns for each client, and its hashes with and without shared libraries. */

import { describe, expect, it, onTestFinished } from 'vitest'
import { drawnPlans } from '../../bench/real-code/drawn.ts'
import { loadRealLock } from '../../runs/load/load-real-lock.ts'
import { NO_SHARING } from '../../runs/node/loader/shared-libraries.ts'
import { theRealm } from '../../runs/real/backends/index.ts'
import { run } from '../../runs/run/run-plan.ts'
import { commandIn } from '../helpers/command-in.ts'
import { moduleOf, SQL_CLIENTS, WITH_SESSIONS } from './client-modules.ts'

const SOUND = 'no defect found'

const ANSWERS: readonly (readonly [client: string, lock: string, answer: string])[] = [
  // Drizzle 0.45 loses a connection of `pg` for each BEGIN that fails, also with a real server.
  ...SQL_CLIENTS.map(
    (client) => [client, 'correct', client === 'drizzle-pg' ? '(nobody-gets-it)' : SOUND] as const,
  ),
  ['drizzle-pg', 'ownConnection', SOUND],
  ...SQL_CLIENTS.map((client) => [client, 'ignoresRefusal', '(without-lock)'] as const),
  // In postgres.js 3, `reserve()` can wait for ever after refused connections, also with a real server.
  ...WITH_SESSIONS.map(
    (client) => [client, 'session', client === 'postgres-3' ? '(nobody-gets-it)' : SOUND] as const,
  ),
  ['upstash', 'correct', SOUND],
  ['upstash', 'ofPackage', SOUND],
  ['upstash', 'deletesAnyLock', '(ends-other)'],
  ['upstash', 'expiresLater', '(never-expires)'],
  ['upstash', 'goesOnAfterError', '(without-lock)'],
]

describe('a lock on an unmodified client', () => {
  it.each(ANSWERS)('gets its answer: %s %s', (client, lock, answer) => {
    const words = ['fuzz', `${moduleOf(client)}#${lock}`, '--runs', '60', '--seed', '1']
    expect(commandIn({}).locksim(words).text).toContain(answer)
  })

  it.each(['kysely', 'sequelize', 'typeorm'])(
    'has the same hashes without sharing: %s',
    (client) => {
      const { lock: algorithm } = loadRealLock(client, moduleOf(client), 'correct')
      const plans = [...drawnPlans(algorithm, 40)]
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
