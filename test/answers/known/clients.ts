/** Locks on unmodified clients of PostgreSQL and Upstash. */

import { given } from '../../../runs/engine/plan/defaults.ts'
import { SQL_CLIENTS, WITH_SESSIONS } from '../../packages/clients/client-modules.ts'
import type { Truth } from './truth.ts'

const ANSWERS: readonly (readonly [client: string, lock: string, defect?: string | undefined])[] = [
  // Drizzle 0.45 loses a connection of `pg` for each BEGIN that fails, also with a real server.
  ...SQL_CLIENTS.map(
    (client) =>
      [client, 'correct', client === 'drizzle-pg' ? 'nobody-gets-it' : undefined] as const,
  ),
  ['drizzle-pg', 'ownConnection'],
  ...SQL_CLIENTS.map((client) => [client, 'ignoresRefusal', 'without-lock'] as const),
  // In postgres.js 3, `reserve()` can wait for ever after refused connections, also with a real server.
  ...WITH_SESSIONS.map(
    (client) =>
      [client, 'session', client === 'postgres-3' ? 'nobody-gets-it' : undefined] as const,
  ),
  ['upstash', 'correct'],
  ['upstash', 'ofPackage'],
  ['upstash', 'deletesAnyLock', 'ends-other'],
  ['upstash', 'expiresLater', 'never-expires'],
  ['upstash', 'goesOnAfterError', 'without-lock'],
]

export const ON_CLIENTS: readonly Truth[] = ANSWERS.map(([client, lock, defects]) => ({
  lock: `../../packages/clients/${client}.sim.mjs#${lock}`,
  ...given({ defects }),
  byExamination: true,
  runs: 60,
}))
