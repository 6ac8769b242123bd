/** Validates the exports of a module that uses real code as a lock. */

import type { Due } from '#algorithms'
import { claimableGuarantees } from '#checkers'
import * as v from 'valibot'
import { didYouMean, InputError } from '../plan/errors.ts'
import { describeValue, explainIssue } from '../plan/issues.ts'
import { isAlgorithmName, NAME_EXPECTED } from '../plan/names.ts'
import { dueSchema, statedSchema } from '../plan/plan.ts'
import { LOADING } from '../node/builtins/loading.ts'
import type { Loading } from '../node/builtins/loading.ts'
import { moduleError } from '../node/loader/module-error.ts'
import type { Provided } from '../node/loader/modules.ts'
import { theRealm } from '../node/realm.ts'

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

/** The settings in the export `locksim`. Everything else is observed. */
const settings = v.strictObject({
  /** Name of the lock in reports. */
  name: v.optional(v.pipe(v.string(NAME_EXPECTED), v.check(isAlgorithmName, NAME_EXPECTED))),
  /** How long the lock stays granted without a sign of life from its holder, in ms; Infinity if forever. */
  leaseMs: v.optional(v.pipe(v.number('a number of ms'), v.gtValue(0, 'more than 0 ms'))),
  /** Whether the lease is renewed while the lock is held. */
  renews: v.optional(v.boolean('true or false')),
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
  /** The guarantees in its documentation. */
  claims: v.optional(v.array(claim, 'a list of guarantees'), []),
})

/** The settings of a module. */
export type Declared = v.InferOutput<typeof settings>

/** The line that makes a setting, for error messages. */
export const lineFor = (setting: string): string => `\`export const locksim = { ${setting} }\``

/** Functions that a module may export. */
const FUNCTIONS = ['acquire', 'release', 'register', 'add', 'work', 'token', 'validUntil'] as const

/** Those that a lock needs, and those that a job queue needs, each with an example. */
const OF_LOCK = {
  acquire: '(name) => lock.acquire(name)',
  release: '(held) => lock.release(held)',
}
const OF_QUEUE = {
  register: '(handler) => queue.process(handler)',
  add: '(name) => queue.add({}, { jobId: name })',
}

/** What is known of a module before its lock runs. */
export interface RealModule {
  readonly declared: Declared
  /** When its work is due, if it is a scheduler. */
  readonly due: Due | undefined
  /** The functions that it exports. */
  readonly functions: ReadonlySet<(typeof FUNCTIONS)[number]>
}

/** Whether a module is a job queue. One that exports `acquire` is a lock, whatever else it exports. */
export const isQueueModule = ({ functions }: Pick<RealModule, 'functions'>): boolean =>
  !functions.has('acquire') && (functions.has('register') || functions.has('add'))

type Exports = Readonly<Record<string, unknown>>

/** Exports that all locks of a module share. */
const SHARED = ['locksim', 'services', 'due'] as const

/** The properties of one export, with what all locks of the module share. Undefined if it is no object. */
const partOf = (exports: Exports, name: string): Exports | undefined => {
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
export const namedExports = (module: object, exportName?: string): Exports => {
  const exports = (
    typeof module === 'function' ? { ...(module as object), default: module } : module
  ) as Exports
  if (exportName !== undefined) return partOf(exports, exportName) ?? {}
  const byDefault = exports['default']
  return 'acquire' in exports || typeof byDefault !== 'object' || byDefault === null
    ? exports
    : { ...byDefault, ...exports }
}

const listed = (exports: Exports): string => {
  const names = Object.keys(exports).filter((name) => name !== '__esModule')
  return names.length === 0
    ? 'it exports nothing'
    : `it exports ${names.map((name) => `${name} (${describeValue(exports[name])})`).join(', ')}`
}

/**
 * Loads a module, without servers, and returns its exports.
 *
 * @throws InputError for a module that cannot be loaded
 */
export const exportsOf = (path: string, file: string, provided?: Provided): Exports => {
  const realm = theRealm()
  const loading: Loading = { printed: [], missing: new Set() }
  const load = (): object => {
    const process = realm.inside.builtin('process') as object
    Reflect.set(process, LOADING, loading)
    const exports = realm.modules.loader(undefined, provided).load(file)
    Reflect.deleteProperty(process, LOADING)
    return exports
  }
  try {
    return namedExports(realm.alone(load))
  } catch (error) {
    throw moduleError(path, file, realm.modules.view.realError(error), loading)
  }
}

/** Names of exports that are locks: objects with `acquire`, or with `register` and `add`. */
export const locksIn = (exports: Exports): readonly string[] =>
  Object.keys(exports).filter((name) => {
    const has = (method: string): boolean => typeof partOf(exports, name)?.[method] === 'function'
    return has('acquire') || Object.keys(OF_QUEUE).every(has)
  })

/** The exports of the lock that the user named, or of the module if it is the lock. */
const chosenFrom = (path: string, all: Exports, exportName: string | undefined): Exports => {
  if (exportName !== undefined) {
    const chosen = partOf(all, exportName)
    if (chosen !== undefined) return chosen
    throw new InputError(
      `${path}: there is no export "${exportName}"${didYouMean(exportName, Object.keys(all))} with the functions \`acquire\` and \`release\`; ${listed(all)}`,
    )
  }
  const locks = locksIn(all)
  if ('acquire' in all || ('register' in all && 'add' in all) || locks.length === 0) return all
  const names = locks.map((name) => `${path}#${name}`).join(', ')
  throw new InputError(`${path}: found locks in its exports; choose one: ${names}`)
}

/** The export `due`. A function of that name is something else. */
const dueIn = (path: string, { due }: Exports): Due | undefined => {
  if (due === undefined || typeof due === 'function') return undefined
  const result = v.safeParse(dueSchema, due)
  if (result.success) return result.output
  const lines = result.issues.map((issue) => `  ${explainIssue(issue, 'due', dueSchema)}`)
  throw new InputError([`${path}: its export \`due\` is not valid:`, ...lines].join('\n'))
}

/**
 * Checks the exports of a module.
 *
 * @param exportName the export that is the lock, if the module has several
 * @throws InputError for a module that cannot be loaded, or lacks a required export
 */
export const inspectModule = (path: string, file: string, exportName?: string): RealModule => {
  const exports = chosenFrom(path, exportsOf(path, file), exportName)
  const functions = new Set(FUNCTIONS.filter((name) => typeof exports[name] === 'function'))
  const due = isQueueModule({ functions }) ? undefined : dueIn(path, exports)
  const needed = isQueueModule({ functions }) ? OF_QUEUE : OF_LOCK
  for (const [name, example] of Object.entries(needed)) {
    // A scheduler may leave its key until it expires.
    if (typeof exports[name] === 'function' || (name === 'release' && due !== undefined)) continue
    throw new InputError(
      `${path}: no function "${name}"; ${listed(exports)}; add \`export const ${name} = ${example}\``,
    )
  }
  const result = v.safeParse(settings, exports['locksim'] ?? {})
  if (!result.success) {
    const lines = result.issues.map((issue) => `  ${explainIssue(issue, 'locksim', settings)}`)
    throw new InputError([`${path}: its export \`locksim\` is not valid:`, ...lines].join('\n'))
  }
  return { declared: result.output, due, functions }
}
