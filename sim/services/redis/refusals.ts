/** Frequent replies of Redis, and its error texts, word for word. */

import { ok, refused } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import { SimulationError } from '../../kernel/errors.ts'

/** A status reply. The protocol distinguishes it from a value. */
export class StatusReply {
  readonly ok = true
  readonly value: string

  constructor(value: string) {
    this.value = value
  }
}

/** A value with a type that only RESP3 has. A map is a list of names and values. */
export class TypedValue {
  readonly type: 'double' | 'big' | 'map' | 'set'
  readonly value: unknown

  constructor(type: TypedValue['type'], value: unknown) {
    this.type = type
    this.value = value
  }
}

export const OK: Reply<string> = new StatusReply('OK')
export const PONG: Reply<string> = new StatusReply('PONG')
export const QUEUED: Reply<string> = new StatusReply('QUEUED')
export const NIL = ok(null)
export const YES = ok(true)
export const NO = ok(false)
export const ZERO = ok(0)
export const ONE = ok(1)

export const SYNTAX_ERROR = refused('ERR syntax error')
export const NOT_AN_INTEGER = refused('ERR value is not an integer or out of range')
export const OVERFLOW = refused('ERR increment or decrement would overflow')
export const NEGATIVE_TIMEOUT = refused('ERR timeout is negative')
export const HASH_NOT_AN_INTEGER = refused('ERR hash value is not an integer')
export const INVALID_SET_EXPIRE = refused("ERR invalid expire time in 'set' command")
export const INVALID_GETEX_EXPIRE = refused("ERR invalid expire time in 'getex' command")
export const NOT_A_SCORE = refused('ERR min or max is not a float')
export const NAN_SCORE = refused('ERR resulting score is not a number (NaN)')
export const NO_SUCH_KEY = refused('ERR no such key')
export const SAME_OBJECT = refused('ERR source and destination objects are the same')
export const WRONG_TYPE = refused(
  'WRONGTYPE Operation against a key holding the wrong kind of value',
)
export const READ_ONLY = refused("READONLY You can't write against a read only replica.")
export const LOADING = refused('LOADING Redis is loading the dataset in memory')
export const OUT_OF_MEMORY = refused("OOM command not allowed when used memory > 'maxmemory'.")
export const CANNOT_SAVE = refused(
  "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. " +
    'Commands that may modify the data set are disabled, because this instance is configured to ' +
    'report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). ' +
    'Please check the Redis logs for details about the RDB error.',
)
export const NO_REPLICAS = refused('NOREPLICAS Not enough good replicas to write.')
export const NO_SCRIPT = refused('NOSCRIPT No matching script. Please use EVAL.')
export const NO_WAIT_ON_REPLICA = refused(
  'ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a ' +
    'replica is configured to be writable (which is not the default) writes to replicas are just ' +
    'local and are not propagated.',
)
export const UNBLOCKED = refused(
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
)
export const READ_ONLY_SCRIPT = refused(
  'ERR Write commands are not allowed from read-only scripts.',
)
/** A server with a delayed restart does not accept connections yet. */
export const NOT_LISTENING = refused('connection refused')

/** A feature that the real server has and the model lacks. This ends the run, because the lock must not get a wrong error. */
export const notModelled = (command: string): never => {
  throw new SimulationError(`the Redis client uses ${command}, which locksim does not model`)
}
