/** The options that several commands have, as the arguments that declare them. */

import { EFFORT_MAX } from '../../runs/explain/examine/effort.ts'
import { oneOfWords } from '../../runs/plans/random/request.ts'
import { readDue } from '../../runs/engine/plan/workload-settings.ts'
import { FENCING } from '../../runs/engine/plan/plan.ts'
import { collected, durationOrMs, wholeNumber } from './option-values.ts'

/** The values of the options that change a lock, its servers and its store. */
export interface LockFlags {
  readonly fencing?: string
  readonly set?: readonly string[]
  readonly service?: readonly string[]
}

export const WORKERS_FLAG = [
  '--workers <n>',
  'number of threads; does not affect the results',
  wholeNumber(1, 256),
] as const

export const EFFORT_FLAG = [
  '--effort <n>',
  'search deeper: n times the usual budget (default: 1)',
  wholeNumber(0, EFFORT_MAX),
] as const

export const ISOLATE_FLAG = [
  '--isolate',
  'load large packages again in each simulated process (slower)',
] as const

export const TRACE_FLAG = ['--trace <file>', 'write the full trace to a file'] as const

export const LOCKS_ARGUMENT = [
  '[lock...]',
  'names of locks (see `npx locksim list`) or paths to your own; default: every built-in lock',
] as const

export const LOCKS_OR_OPERATIONS_ARGUMENT = [
  LOCKS_ARGUMENT[0],
  'names of locks (see `npx locksim list`) or paths to your own locks or operations; default: every built-in lock',
] as const

export const TTL_FLAG = [
  '--ttl <time>',
  'how long the lock lasts without renewal, e.g. 30s',
  durationOrMs,
] as const

export const DUE_FLAG = [
  '--due <time>',
  'simulate a cron job; with "5m", each client tries to get the lock once every 5 minutes; with "5m,until-done", clients retry until the job is done',
  readDue,
] as const

export const FENCING_FLAG = [
  '--fencing <what>',
  'what the data store checks: "off" checks nothing, "writes" checks the fencing tokens of writes, "all" checks those of reads and writes, "compare" uses compare-and-set',
] as const

export const SET_FLAG = [
  '--set <name=value>',
  'a parameter of the lock; repeatable',
  collected,
] as const

/**
 * The value of `--fencing`, if it was given.
 *
 * @throws InputError for an unknown word
 */
export const askFencing = (written: string | undefined) =>
  written === undefined ? undefined : oneOfWords('--fencing', written, FENCING)
