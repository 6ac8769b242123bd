/** What a module of real code may export: its functions, and its settings. */

import * as v from 'valibot'
import { claimableGuarantees } from '#checkers'
import { acceptsSchema } from '../endings/accepted-limits.ts'
import { earlySchema } from '../node/loader/early-settings.ts'
import { didYouMean, InputError } from '../plan/errors.ts'
import { explainIssue } from '../plan/issues.ts'
import { isAlgorithmName, NAME_EXPECTED } from '../plan/names.ts'
import { statedSchema } from '../plan/plan.ts'

const guarantee = v.picklist(
  claimableGuarantees,
  ({ input }) =>
    `a guarantee${typeof input === 'string' ? didYouMean(input, claimableGuarantees) : ''}`,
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
const CLIENTS = 'an integer from 2 to 100'

/** The settings in the export `locksim`. Everything else is observed. */
export const settingsSchema = v.strictObject({
  ...earlySchema.entries,
  /** Name of the lock in reports. */
  name: v.optional(v.pipe(v.string(NAME_EXPECTED), v.check(isAlgorithmName, NAME_EXPECTED))),
  /** How long the lock stays granted without a sign of life from its holder, in ms; Infinity if forever. */
  leaseMs: v.optional(v.pipe(v.number('a number of ms'), v.gtValue(0, 'more than 0 ms'))),
  /** Whether the lease is renewed while the lock is held. */
  renews: v.optional(v.boolean('true or false')),
  /** Whether the lock is meant to stay after the release, until it expires. */
  staysAfterRelease: v.optional(v.boolean('true or false')),
  /** Whether the work reads and writes through the connection or transaction that it gets. */
  worksInTransaction: v.optional(v.boolean('true or false')),
  /** How many holders it admits at once, if it is a semaphore. */
  permits: v.optional(
    v.pipe(
      v.number(PERMITS),
      v.integer(PERMITS),
      v.minValue(1, PERMITS),
      v.maxValue(PERMITS_MAX, PERMITS),
    ),
  ),
  /** For an operation: how many jobs its runs need at once, such as one more than a semaphore admits. */
  clients: v.optional(
    v.pipe(v.number(CLIENTS), v.integer(CLIENTS), v.minValue(2, CLIENTS), v.maxValue(100, CLIENTS)),
  ),
  /** The limits that its owner lives with. */
  accepts: v.optional(acceptsSchema),
  /** The folders or files with the migrations that PostgreSQL executes before `tables`. */
  migrations: v.optional(
    v.union(
      [v.string(), v.array(v.string())],
      "a path such as './prisma/migrations', or a list of paths",
    ),
  ),
  /** SQL that PostgreSQL executes before the clients start. */
  tables: v.optional(
    v.pipe(
      v.string("SQL such as 'CREATE TABLE …'"),
      // Each file that it was read from may begin with a byte order mark.
      v.transform((sql) => sql.replaceAll('\uFEFF', '')),
    ),
  ),
  /** The key that is the lock, or the name of its place in PostgreSQL. */
  key: v.optional(v.pipe(v.string('the name of a key'), v.nonEmpty('the name of a key'))),
  /** The field that is the lock, if its key is a hash with other fields; or the column of its row. */
  field: v.optional(v.pipe(v.string('the name of a field'), v.nonEmpty('the name of a field'))),
  /** Whether several clients may run in one process. */
  sharesProcess: v.optional(v.boolean('true or false')),
  /** Whether its random plans have the fault `stop`; by default, if it has a handler for SIGTERM while it holds the lock. */
  reactsToStop: v.optional(v.boolean('true or false')),
  /** What its servers are like, as with `--service`. */
  service: v.optional(statedSchema),
  /** How many replicas its server has in every run. For a lock that needs WAIT, one more than it waits for by default. */
  replicas: v.optional(v.picklist([1, 2, 3, 4, 5], 'an integer from 1 to 5')),
  /** The guarantees in its documentation. */
  claims: v.optional(v.array(claim, 'a list of guarantees'), []),
})

/** The settings of a module. */
export type Declared = v.InferOutput<typeof settingsSchema>

/** The line that makes a setting, for error messages. */
export const lineFor = (setting: string): string => `\`export const locksim = { ${setting} }\``

/** Functions that a module may export. */
export const FUNCTIONS = [
  'acquire',
  'release',
  'withLock',
  'campaign',
  'resign',
  'isLeader',
  'register',
  'add',
  'work',
  'token',
  'validUntil',
  'setup',
] as const

export type ModuleExports = Readonly<Record<string, unknown>>

/** Exports that all locks of a module share. */
const SHARED = ['locksim', 'services', 'due'] as const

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
