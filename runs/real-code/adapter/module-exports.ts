/** What a module of real code may export: its functions, and its settings. */

import * as v from 'valibot'
import { claimableGuarantees, withGroups } from '#checkers'
import { acceptsSchema } from '../../engine/run/accepted-limits.ts'
import { earlySchema } from '../node/loader/early-settings.ts'
import { didYouMean, InputError } from '../../engine/plan/errors.ts'
import { explainIssue } from '../../engine/plan/issues.ts'
import { isAlgorithmName, NAME_EXPECTED } from '../../engine/plan/names.ts'
import { statedSchema } from '../../engine/plan/plan.ts'

const GUARANTEES = withGroups(claimableGuarantees)

const guarantee = v.picklist(
  GUARANTEES,
  ({ input }) => `a guarantee${typeof input === 'string' ? didYouMean(input, GUARANTEES) : ''}`,
)

const claim = v.union([
  v.pipe(
    guarantee,
    v.transform((name) => ({ guarantee: name, from: 'its own module' })),
  ),
  v.object({ guarantee, from: v.string('the source of the claim') }),
])

/** Runs need several clients for each permit. */
export const PERMITS_MAX = 10
const PERMITS = `an integer from 1 to ${PERMITS_MAX}; test a larger semaphore with fewer permits`
const HOST = "only a host with an optional port, such as 'db-replica' or 'localhost:5433'"
const CLIENTS = 'an integer from 2 to 100'

/** The settings in the export `locksim`. Everything else is observed. */
export const settingsSchema = v.strictObject({
  ...earlySchema.entries,
  /** The name of the lock in reports, such as `'nightly-lock'`. */
  name: v.optional(v.pipe(v.string(NAME_EXPECTED), v.check(isAlgorithmName, NAME_EXPECTED))),
  /**
   * How long the lock stays granted without a sign of life from its holder, in ms; `Infinity` if
   * forever. For a job queue whose key has no TTL, the default is the time until another worker
   * takes over from a crashed one.
   */
  leaseMs: v.optional(v.pipe(v.number('a number of ms'), v.gtValue(0, 'more than 0 ms'))),
  /**
   * Whether the lease is renewed while the lock is held. Set it to `true` if the lock is meant to
   * renew, so that a renewal which never starts is a defect. Set it to `false` if its requests or
   * timers during the work are not meant to renew.
   */
  renews: v.optional(v.boolean('true or false')),
  /**
   * Set it to `true` if the lock ends its process on purpose when it may have lost the lock, by
   * `process.exit` or by an error that it throws in a timer. Otherwise such an error is a defect,
   * and a new `process.exit` fails `check` and `diff`.
   */
  endsProcessOnLoss: v.optional(v.boolean('true or false')),
  /** Set it to `true` for a throttle, whose key is meant to stay after the release until it expires. */
  staysAfterRelease: v.optional(v.boolean('true or false')),
  /**
   * Set it to `true` if the work reads and writes through the PostgreSQL connection or transaction
   * that it gets. The module then cannot export `work` or `token`. See docs/real-code/wrappers.md.
   */
  worksInTransaction: v.optional(v.boolean('true or false')),
  /**
   * Set it to `true` if each simulated process must evaluate its large packages again, as with
   * `--isolate`. See docs/real-code/environment.md#large-packages.
   */
  isolate: v.optional(v.boolean('true or false')),
  /** How many holders a semaphore admits at once, from 1 (the default) to 10. See docs/real-code/semaphores.md. */
  permits: v.optional(
    v.pipe(
      v.number(PERMITS),
      v.integer(PERMITS),
      v.minValue(1, PERMITS),
      v.maxValue(PERMITS_MAX, PERMITS),
    ),
  ),
  /**
   * For an operation: how many jobs its runs need at once, from 2 to 100, such as one more than a
   * semaphore admits.
   */
  clients: v.optional(
    v.pipe(v.number(CLIENTS), v.integer(CLIENTS), v.minValue(2, CLIENTS), v.maxValue(100, CLIENTS)),
  ),
  /**
   * The known limitations that do not fail `fuzz`, such as `['late', 'failover']`. A defect cannot be
   * accepted, except `interrupted` in an operation. See docs/reference/rules.md#known-limitations.
   */
  accepts: v.optional(acceptsSchema),
  /**
   * A folder or file with migrations, such as `'./prisma/migrations'`, or a list of them.
   * PostgreSQL executes them before `tables`. See docs/real-code/migrations.md.
   */
  migrations: v.optional(
    v.union(
      [v.string(), v.array(v.string())],
      "a path such as './prisma/migrations', or a list of paths",
    ),
  ),
  /**
   * SQL that PostgreSQL executes before the clients start, such as `'CREATE TABLE locks (name text
   * PRIMARY KEY)'`.
   */
  tables: v.optional(
    v.pipe(
      v.string("SQL such as 'CREATE TABLE …'"),
      // Each file that it was read from may begin with a byte order mark.
      v.transform((sql) => sql.replaceAll('\uFEFF', '')),
    ),
  ),
  /**
   * The key that is the lock, such as `'lock:nightly'`, or the name of its place in PostgreSQL. You
   * need it if `acquire` leaves several keys, unless one ends in `:lock`. A job queue needs it
   * unless one key ends in `:lock`: name the key that exists only while a worker has the queue job.
   */
  key: v.optional(v.pipe(v.string('the name of a key'), v.nonEmpty('the name of a key'))),
  /**
   * The field that is the lock, such as `'owner'`, if its key is a hash with other fields. In
   * PostgreSQL it is the column of the lock's row.
   */
  field: v.optional(v.pipe(v.string('the name of a field'), v.nonEmpty('the name of a field'))),
  /**
   * Whether several clients may run in one process. Set it to `false` if your application never
   * runs several jobs in one process.
   */
  sharesProcess: v.optional(v.boolean('true or false')),
  /**
   * Whether random plans have the fault `stop`. By default they do if the code has a handler for
   * SIGTERM while it holds the lock. Set it to `true` if it adds the handler only in rare cases.
   */
  reactsToStop: v.optional(v.boolean('true or false')),
  /**
   * What the module assumes about your application, such as `['db is a pool']`. Each answer says
   * so below its first line. `new --real` writes it if the answer depends on a guess or on one caller.
   */
  onlyIf: v.optional(v.array(v.string('a string'), 'a list of strings')),
  /** Facts about your servers, as with `--service`: `{ persistence: 'always' }`. */
  service: v.optional(statedSchema),
  /**
   * How many replicas the server has in every run, from 1 to 5. Set it if the lock sends `WAIT`.
   * For such a lock, the default is one more than it waits for.
   */
  replicas: v.optional(v.picklist([1, 2, 3, 4, 5], 'an integer from 1 to 5')),
  /**
   * The hosts of PostgreSQL that are read replicas, such as `['db-replica']` or `['localhost:5433']`.
   * They lag, and refuse writes. `[]` states that all hosts lead to the primary. See
   * docs/real-code/postgres.md#read-replicas.
   */
  readReplicas: v.optional(
    v.pipe(
      v.array(
        v.pipe(v.string(HOST), v.regex(/^[^\s/@]+$/, HOST)),
        "a list of hosts, such as ['db-replica']",
      ),
      v.maxLength(5, 'at most 5 hosts'),
    ),
  ),
  /**
   * The guarantees that the lock documents, such as `['ownership', 'deadlock-freedom', 'fencing']`,
   * each as a name or as `{ guarantee, from }` with its source. They become required: a violation
   * gives the exit code 1. The list replaces `ownership` and `deadlock-freedom`, which are required
   * if there are no claims, so include both. Whatever you claim, `exclusion/effect` is required, as
   * is `once` for a scheduler, and a defect gives the exit code 1. An operation ignores this
   * setting.
   */
  claims: v.optional(v.array(claim, 'a list of guarantees'), []),
})

/** The settings of a module. */
export type Declared = v.InferOutput<typeof settingsSchema>

/** The line that makes a setting, for error messages. */
export const lineFor = (setting: string): string => `\`export const locksim = { ${setting} }\``

/** Functions that a module may export. The required ones are described in their forms. */
export const FUNCTIONS = [
  'acquire',
  'release',
  'withLock',
  'campaign',
  'resign',
  /**
   * `isLeader(handle)` says whether a candidate leads, for an election that has a flag instead of
   * events. It cannot be async.
   */
  'isLeader',
  'register',
  'add',
  /**
   * `work(held)` is your own critical section, in place of the usual read, work and write. It may
   * use `fetch` and `http`.
   */
  'work',
  /**
   * `token(held)` returns the fencing token, a number. With it, you can use `--fencing writes`. It
   * is ignored for a semaphore.
   */
  'token',
  /**
   * `validUntil(held)` returns the end of the validity that the library computed, as `Date.now()`
   * counts. With it, `exclusion/validity` is checked.
   */
  'validUntil',
  /** `setup()` creates the first data of an operation. */
  'setup',
] as const

export type ModuleExports = Readonly<Record<string, unknown>>

/** Exports that all locks of a module share. */
const SHARED = [
  /** `locksim` is an object with the settings of the module. */
  'locksim',
  /**
   * `services` has the HTTP stubs that answer the requests of your code, by host: `{ payments:
   * (request, data) => ({ status: 200, body: {} }) }`. `data` is the memory of the host, which
   * outlives the clients.
   */
  'services',
  /**
   * `due` says when the work of a scheduler is due, such as `{ everyMs: 60_000 }`. It has the
   * fields of `workload.due` in a plan. See docs/reference/plan.md#workload.
   */
  'due',
] as const

/** The properties of one export, with what all locks of the module share. Undefined if it is no object. */
export const partOf = (exports: ModuleExports, name: string): ModuleExports | undefined => {
  const part = exports[name]
  if (typeof part !== 'object' || part === null) return undefined
  const shared = SHARED.filter((one) => one in exports).map((one) => [one, exports[one]])
  return { ...Object.fromEntries(shared), ...part }
}

/**
 * The exports of a module by name. If its only export is an object, the properties of the object count:
 * `export default { acquire, release }`. Of `module.exports = class …`, the class is the default export.
 *
 * @param exportName the export whose properties count: `old` for `export const old = { acquire, release }`
 */
export const namedExports = (module: object, exportName?: string): ModuleExports => {
  const exports = (
    typeof module === 'function' ? { ...(module as object), default: module } : module
  ) as ModuleExports
  if (exportName !== undefined) return partOf(exports, exportName) ?? {}
  const byDefault = exports['default']
  return 'acquire' in exports || typeof byDefault !== 'object' || byDefault === null
    ? exports
    : { ...byDefault, ...exports }
}

export const ANY_KEY = lineFor("key: '…'")
export const keyLine = (name: string): string =>
  lineFor(`key: ${name.includes("'") ? JSON.stringify(name) : `'${name}'`}`)

/** @throws InputError that lists what is wrong with this export */
export const checkedExport = <Value>(
  path: string,
  name: string,
  schema: v.GenericSchema<unknown, Value>,
  value: unknown,
): Value => {
  const result = v.safeParse(schema, value)
  if (result.success) return result.output
  const lines = result.issues.map((issue) => `  ${explainIssue(issue, name, schema)}`)
  throw new InputError([`${path}: its export \`${name}\` is not valid:`, ...lines].join('\n'))
}
