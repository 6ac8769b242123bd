/** PostgreSQL for real code: all endpoints are one database or its replicas, and the lock is an advisory lock, a locked table or a row. */

import type { TraceEvent } from '#sim'
import { EPOCH_MS } from '../../../node/node-process.ts'
import { POSTGRES_ATTRIBUTION } from '../../../node/patches/postgres-attribution.ts'
import { POSTGRES_JS_ATTRIBUTION } from '../../../node/patches/postgres-js-attribution.ts'
import { PRISMA_ATTRIBUTION } from '../../../node/patches/prisma-attribution.ts'
import { keyLine, lineFor } from '../../module-exports.ts'
import type { Backend, Complaints } from '../backend.ts'
import { POSTGRES_TEMPLATES } from './postgres-templates.ts'
import { watchPostgres } from './postgres-watch.ts'
import { replicaAt, unusedReplicaWarnings } from './read-replicas.ts'
import { watchReplies } from './reply-watch.ts'

/** Its own port and the next one, PgBouncer's, and Supavisor's; or its Unix socket. */
const ENDPOINT = /:(?:5432|5433|6432|6543)$|\.s\.PGSQL\./

/** The high half of the number after the length: version 3 of the protocol, or a request for TLS. */
const GREETINGS = [3, 1234]

const NAMES_MAX = 8

const listed = (names: readonly string[]): string =>
  names.slice(0, NAMES_MAX).join('; ') +
  (names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '')

const complaints: Complaints = {
  none: 'when acquire returned, the database had no advisory lock, no locked row or table, and no row that it had written. Is an `await` missing? FOR UPDATE and pg_advisory_xact_lock need an open transaction: send BEGIN first, on the same client of the pool',
  stays: (name) =>
    `acquire took ${name}, but release did not free it; does release use the same connection, or the same owner value?`,
  several: (names) =>
    `it is not clear which of these is the lock: ${listed(names)}. Name it, for example with ${keyLine(names[0] as string)}`,
  unknown: (key, names) =>
    `acquire did not take ${key}, which the export \`locksim\` names; it took ${listed(names) || 'nothing'}`,
}

const MISSING_TABLE = /relation \\"(.*?)\\" does not exist/

/** The advice if the database has answered that a table is missing. */
const missingTableIn = (events: readonly TraceEvent[]): string | undefined => {
  const replies = events.flatMap((event) => (event.kind === 'reply-sent' ? [event.body] : []))
  const [, table] = MISSING_TABLE.exec(JSON.stringify(replies)) ?? []
  return (
    table &&
    `the table ${table} does not exist; create it with ${lineFor(`tables: 'CREATE TABLE ${table} (…)'`)}, or name the folder of your \`migrations\` there. For entities of an ORM: \`npx locksim new --dump <module>\``
  )
}

const SHARED_LOCK =
  /\bpg_\w*_lock_shared\b|\bFOR\s+(?:KEY\s+)?SHARE\b|\bIN\s+(?:\w+\s+)?SHARE\s+MODE\b/i

const sharedLockIn = (events: readonly TraceEvent[]): string | undefined => {
  const statements = events.flatMap((event) =>
    event.kind === 'request-sent' ? ((event.body as { statement?: string }).statement ?? []) : [],
  )
  const [taken] = SHARED_LOCK.exec(statements.join(';')) ?? []
  return (
    taken &&
    `it takes only a shared lock (${taken}), which admits any number of holders, so locksim cannot judge it alone. If it must keep others out, take an exclusive lock. If it is the side of the readers, export that of the writers, or check both on your data with \`locksim new --job\``
  )
}

/** Type parsers, warnings that are given once, and a buffer that older versions leave half written after an error. */
const STATEFUL_FILE =
  /[\\/](?:pg-types[\\/]index|pg-connection-string[\\/]index|pg-protocol[\\/]dist[\\/]serializer|kysely[\\/].*log-once)\.js$/

/** The errors with which `pg` reports that a connection was closed or has broken. */
const LOST_BY_PG = /Connection terminated|terminating connection|(?:read|write) E[A-Z]+/

const WRITE_AFTER_CLOSE = /Cannot read properties of null \(reading 'write'\)/

/** Every host but a read replica leads to the current primary, as a virtual address does. */
export const postgresBackend: Backend = {
  name: 'PostgreSQL',
  service: 'sql',
  ownsEndpoint: (endpoint) => ENDPOINT.test(endpoint),
  // The first byte for Redis is never 0.
  ownsGreeting: (bytes) =>
    bytes.length >= 8 && bytes[0] === 0 && GREETINGS.includes(bytes.readUInt16BE(4)),
  watch: watchPostgres,
  handsOut: false,
  complaints,
  missingIn: missingTableIn,
  whyShared: sharedLockIn,
  libraries: {
    clients: [['pg'], ['pg-pool'], ['postgres']],
    patches: { ...POSTGRES_ATTRIBUTION, ...POSTGRES_JS_ATTRIBUTION, ...PRISMA_ATTRIBUTION },
    // Not Drizzle: it imports postgres.js, which has state.
    stateless: /^pg(?:-connection-string|-pool|-protocol|-types)?$|^kysely$/,
    statefulFiles: STATEFUL_FILE,
  },
  advice: {
    waitsForEver: true,
  },
  errorHints: [
    [LOST_BY_PG, 'in pg, listen to `error` on the pool and on each client', 'pg'],
    [
      WRITE_AFTER_CLOSE,
      'postgres.js 3 throws this if a transaction or reserved connection is used after its connection has closed',
    ],
  ],
  templates: POSTGRES_TEMPLATES,
  serversFor: () => 1,
  replicaAt,
  watchReplies,
  warningsOn: ({ endpoints, readReplicas }) => unusedReplicaWarnings(endpoints.sql, readReplicas),
  options: (tables) => ({ flavour: 'postgres', epochMs: EPOCH_MS, tables }),
  serverAt: (machine) => machine.leaderOf('sql'),
}
