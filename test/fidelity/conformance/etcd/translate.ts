/** Translates requests and answers between the model and the gateway of etcd. */

import type { Json } from './gateway.ts'
import type { Request } from './steps.ts'

/** An answer as it is recorded and compared. */
export type Answer = unknown

const PATHS = {
  range: 'kv/range',
  put: 'kv/put',
  delete: 'kv/deleterange',
  txn: 'kv/txn',
  'lease-grant': 'lease/grant',
  'lease-revoke': 'lease/revoke',
  'lease-keepalive': 'lease/keepalive',
  watch: 'watch',
} as const
const TARGETS = { createRevision: 'CREATE', modRevision: 'MOD', version: 'VERSION', value: 'VALUE' }
const FIELDS = {
  createRevision: 'create_revision',
  modRevision: 'mod_revision',
  version: 'version',
  value: 'value',
}
const RESULTS = { '=': 'EQUAL', '!=': 'NOT_EQUAL', '<': 'LESS', '>': 'GREATER' }
const OPERATIONS = {
  range: 'request_range',
  put: 'request_put',
  delete: 'request_delete_range',
} as const
const UNKNOWN_LEASE = '999999'

export const pathOf = ({ op }: Request): string => PATHS[op]

export const base64 = (text: string): string => Buffer.from(text).toString('base64')
/** Empty values are omitted. */
const plain = (text: unknown): string =>
  typeof text === 'string' ? Buffer.from(text, 'base64').toString() : ''

/** The end of the range of all keys with this prefix. */
const endOf = (prefix: string): string =>
  prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)

interface WatchEvent {
  readonly type?: string
  readonly kv: Json
}

const eventsOf = (line: Json): readonly WatchEvent[] =>
  ((line['result'] as Json | undefined)?.['events'] ?? []) as readonly WatchEvent[]

/** The translation for one sequence, with its own keys, leases and revisions. */
export class Translation {
  /** Real lease ids, in the order in which they were granted. */
  readonly leases: string[] = []
  private readonly prefix: string
  /** How far the real revisions are ahead. */
  private readonly ahead: number

  constructor(prefix: string, revision: number) {
    this.prefix = prefix
    this.ahead = revision - 1
  }

  private key(key: string): string {
    // An empty key must stay empty, to be refused.
    return key === '' ? '' : base64(this.prefix + key)
  }

  private lease(lease: number): string {
    return lease === 0 ? '0' : (this.leases[lease - 1] ?? UNKNOWN_LEASE)
  }

  private revision(revision: unknown): number {
    const known = Number(revision ?? 0)
    return known === 0 ? 0 : known - this.ahead
  }

  /** 0 has a special meaning. */
  private real(revision: number): string {
    return String(revision === 0 ? 0 : revision + this.ahead)
  }

  body(request: Request): Json {
    switch (request.op) {
      case 'range': {
        const { key, prefix, only, maxCreateRevision = 0, serializable = false } = request
        return {
          key: this.key(key),
          serializable,
          max_create_revision: this.real(maxCreateRevision),
          ...(prefix === true && { range_end: base64(endOf(this.prefix + key)) }),
          ...(only !== undefined && {
            sort_target: 'CREATE',
            sort_order: only === 'first-created' ? 'ASCEND' : 'DESCEND',
            limit: '1',
          }),
        }
      }
      case 'put': {
        const { key, value, lease } = request
        return { key: this.key(key), value: base64(value), lease: this.lease(lease) }
      }
      case 'delete':
        return { key: this.key(request.key) }
      case 'txn': {
        const operations = (all: typeof request.success) =>
          all.map((each) => ({ [OPERATIONS[each.op]]: this.body(each) }))
        return {
          compare: request.compare.map(({ key, target, is, to }) => ({
            key: this.key(key),
            target: TARGETS[target],
            result: RESULTS[is],
            [FIELDS[target]]:
              typeof to === 'string'
                ? base64(to)
                : target === 'version'
                  ? String(to)
                  : this.real(to),
          })),
          success: operations(request.success),
          failure: operations(request.failure),
        }
      }
      case 'lease-grant':
        return { TTL: String(Math.ceil(request.ttlMs / 1_000)) }
      case 'lease-revoke':
      case 'lease-keepalive':
        return { ID: this.lease(request.lease) }
      case 'watch': {
        const { key, prefix, fromRevision } = request
        return {
          create_request: {
            key: this.key(key),
            start_revision: this.real(fromRevision),
            ...(prefix && { range_end: base64(endOf(this.prefix + key)) }),
          },
        }
      }
    }
  }

  private pair(kv: Json): Json {
    const lease = this.leases.indexOf(String(kv['lease'])) + 1
    return {
      key: plain(kv['key']).slice(this.prefix.length),
      value: plain(kv['value']),
      createRevision: this.revision(kv['create_revision']),
      modRevision: this.revision(kv['mod_revision']),
      version: Number(kv['version']),
      lease,
    }
  }

  private pairs(answer: unknown): readonly Json[] {
    return (((answer as Json | undefined)?.['kvs'] ?? []) as readonly Json[]).map((kv) =>
      this.pair(kv),
    )
  }

  answer({ op }: Request, answer: Json): Answer {
    const { error, message, result } = answer
    if (error !== undefined) return { error: message ?? (error as Json)['message'] ?? error }
    const revision = this.revision((answer['header'] as Json | undefined)?.['revision'])
    switch (op) {
      case 'range':
        return { revision, kvs: this.pairs(answer) }
      case 'put':
        return { revision }
      case 'delete':
        return { revision, deleted: Number(answer['deleted'] ?? 0) }
      case 'txn':
        return {
          revision,
          succeeded: answer['succeeded'] ?? false,
          responses: ((answer['responses'] ?? []) as readonly Json[]).map((each) =>
            this.pairs(each['response_range']),
          ),
        }
      case 'lease-grant':
        this.leases.push(String(answer['ID']))
        return { ttlMs: Number(answer['TTL']) * 1_000 }
      case 'lease-revoke':
        return {}
      case 'lease-keepalive':
        return { ttlMs: Number((result as Json)['TTL'] ?? 0) * 1_000 }
      case 'watch':
        return this.events([answer])
    }
  }

  /** The values in a line of a watch, each with its revision. */
  values(line: Json): readonly { readonly revision: number; readonly value: string }[] {
    return eventsOf(line).map(({ kv }) => ({
      revision: this.revision(kv['mod_revision']),
      value: plain(kv['value']),
    }))
  }

  /** The events of a watch. */
  events(lines: readonly Json[]): readonly Json[] {
    return lines.flatMap(eventsOf).map(({ type, kv }) => ({
      type: type === 'DELETE' ? 'delete' : 'put',
      revision: this.revision(kv['mod_revision']),
      key: plain(kv['key']).slice(this.prefix.length),
    }))
  }
}
