/** The options that change one lock and its store, as the arguments that declare them. */

import { oneOfWords } from '../runs/draw/request.ts'
import { readDue } from '../runs/plan/workload-settings.ts'
import { FENCING } from '../runs/plan/plan.ts'
import { collected, durationOrMs } from './option-values.ts'

export const TTL_FLAG = [
  '--ttl <time>',
  'how long the lock lasts without renewal, e.g. 30s',
  durationOrMs,
] as const

export const DUE_FLAG = [
  '--due <time>',
  'clients ask only when work is due, e.g. 5m, or 5m,until-done to ask again',
  readDue,
] as const

export const FENCING_FLAG = [
  '--fencing <what>',
  'what the store checks: off, writes, all or compare',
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
