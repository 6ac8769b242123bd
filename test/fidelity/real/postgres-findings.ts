/** The findings of locks on PostgreSQL. */

import { endsProcess, violates } from './findings.ts'
import type { Finding } from './findings.ts'

/** By the name of the plan in `test/packages/plans`. */
export const postgresFindings: Readonly<Record<string, Finding>> = {
  'knex-first-start': {
    in: 'knex',
    repair: [
      [
        'trxOrKnex.from(lockTableWithSchema).insert({ is_locked: 0 })',
        "trxOrKnex.from(lockTableWithSchema).insert({ index: 1, is_locked: 0 }).onConflict('index').ignore()",
      ],
    ],
    isShownBy: violates('deadlock-freedom'),
  },
  'medusa-postgres-no-owner': {
    in: '@medusajs/locking-postgres',
    repair: [
      ['if (ownerId != owner.owner_id)', 'if (ownerId == null || ownerId != owner.owner_id)'],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'medusa-postgres-expire': {
    in: '@medusajs/locking-postgres',
    repair: [
      [
        'const row = await this.loadLock(key);\n            if (!row) {',
        "await this.getManager().execute('DELETE FROM locking WHERE id = ? AND expiration <= NOW()', [key]);\n" +
          'const row = await this.loadLock(key);\n            if (!row) {',
      ],
    ],
    isShownBy: violates('deadlock-freedom'),
  },
  'pg-checked-out': {
    in: 'pool-client.sim.ts',
    repair: [['await pool.connect()', "(await pool.connect()).on('error', lost)"]],
    isShownBy: endsProcess,
  },
  'advisory-lock-connection': {
    in: 'advisory-lock',
    repair: [
      ['function (conString) {', 'function (conString, onError) {'],
      [
        'return [4 /*yield*/, client.connect()];',
        "client.on('error', onError || noop);\nreturn [4 /*yield*/, client.connect()];",
      ],
    ],
    isShownBy: endsProcess,
  },
  'pg-pool-query': {
    in: 'pool-query.sim.ts',
    repair: [
      [
        'const { rows } = await pool.query(',
        'const client = await pool.connect()\nconst { rows } = await client.query(',
      ],
      ['return rows[0].granted && pool', 'return rows[0].granted ? client : client.release()'],
      ["pg_advisory_unlock(42)')", "pg_advisory_unlock(42)').finally(() => session.release())"],
    ],
    isShownBy: violates('exclusion/effect'),
  },
}
