/** The tables and keys that a job has used in a trial run. */

import { INVARIANT_NODE } from '../../../engine/plan/lock-setup.ts'
import { jobRequestsIn } from '../../../engine/requests/job-requests.ts'
import type { JobRequest } from '../../../engine/requests/job-requests.ts'
import { isPreparation, isSqlQuery } from '../../../engine/requests/sql-text.ts'
import type { SqlQuery } from '../../../engine/requests/sql-text.ts'
import type { JobTrial } from './job-trial.ts'
import { tablesOf } from './schema.ts'
import type { Table } from './schema.ts'

interface UsedTable {
  readonly table: Table
  readonly isChanged: boolean
  readonly isInserted: boolean
  readonly queries: readonly SqlQuery[]
}

export interface UsedKey {
  readonly name: string
  /** As TYPE answers. */
  readonly type: string
  readonly field: string | undefined
  /** Host and port, and the number of its database unless that is 0. */
  readonly endpoint: string | undefined
  /** Whether it had a TTL and is gone, as a lock is. */
  readonly isTemporary: boolean
}

type SqlTrial = Pick<JobTrial, 'schema'> & { requests: readonly Pick<JobRequest, 'sent'>[] }

const NAMES_TABLE = /\b(into|update|delete\s+from|from|join)\s+(?=(?:"?(\w+)"?\.)?"?(\w+))/gi

export const usedTables = ({ requests, schema }: SqlTrial): readonly UsedTable[] => {
  const uses = requests
    .map(({ sent }) => sent?.body)
    .filter(isSqlQuery)
    .filter((query) => !isPreparation(query))
    .flatMap((query) =>
      [...query.statement.matchAll(NAMES_TABLE)].map(
        ([, verb = '', space = 'public', name = '']) => ({
          query,
          verb: verb.toLowerCase(),
          table: tablesOf(schema)(`${space}.${name}`) ?? tablesOf(schema)(name.toLowerCase()),
        }),
      ),
    )
  const tables = new Map(uses.flatMap(({ table }) => (table ? [[table.id, table] as const] : [])))
  return [...tables.values()].map((table) => {
    const own = uses.filter((use) => use.table?.id === table.id)
    return {
      table,
      isChanged: own.some(({ verb }) => verb !== 'from' && verb !== 'join'),
      isInserted: own.some(({ verb }) => verb === 'into'),
      queries: own.map(({ query }) => query),
    }
  })
}

/** The fields in which requests to Redis have their keys. */
interface Command {
  readonly op?: string
  readonly database?: number
  readonly key?: string
  readonly field?: string
  readonly keys?: readonly string[]
  readonly words?: readonly string[]
  readonly pairs?: readonly (readonly string[])[]
  readonly requests?: readonly Command[]
}

const WITHOUT_KEY = /^(?:script|function|client|config|scan|keys|echo|select|xread\w*|xgroup)$/
const TYPES: readonly (readonly [command: RegExp, type: string])[] = [
  [/^h/, 'hash'],
  [/^z/, 'zset'],
  [/^x/, 'stream'],
  [/^(?:l|rp)/, 'list'],
  [/^s(?!et|tr)/, 'set'],
]

const keysIn = (body: unknown): readonly (Command & { readonly key: string })[] => {
  const { op = '', key, field, keys, words = [], pairs, requests } = (body ?? {}) as Command
  if (requests !== undefined) return requests.flatMap(keysIn)
  const names = key ?? keys ?? pairs?.flatMap((pair) => pair.slice(0, 1)) ?? words.slice(0, 1)
  return WITHOUT_KEY.test(op)
    ? []
    : [names].flat().map((name) => ({ op, key: name, ...(field && { field }) }))
}

const endpointOf = ({ events, redisEndpoints }: JobTrial, server = ''): string | undefined => {
  const endpoint = redisEndpoints[Number(server.split('-')[1] ?? 1) - 1]
  const [database] = events.flatMap(
    (one) =>
      (one.kind === 'request-sent' &&
        one.to === server &&
        (one.body as Command | undefined)?.database) ||
      [],
  )
  return endpoint && database ? `${endpoint}/${database}` : endpoint
}

/** The type of a key is what the invariant has got from TYPE, or else follows from the commands. */
export const usedKeys = (trial: JobTrial): readonly UsedKey[] => {
  const { requests, events } = trial
  const uses = requests
    .filter(({ asked }) => asked.to.startsWith('redis'))
    .flatMap(({ asked, sent }) => keysIn(sent?.body).map((use) => ({ ...use, to: asked.to })))
  const probes = jobRequestsIn(events).filter(
    ({ asked, reply }) => asked.node === INVARIANT_NODE && reply !== 'none',
  )
  return [...new Set(uses.map(({ key }) => key))].map((name) => {
    const own = uses.filter(({ key }) => key === name)
    const [, likely = 'string'] =
      TYPES.find(([command]) => own.some(({ op = '' }) => command.test(op))) ?? []
    return {
      name,
      type: probes.find(({ sent }) => keysIn(sent?.body)[0]?.key === name)?.reply ?? likely,
      field: own.find(({ field }) => field)?.field,
      endpoint: endpointOf(trial, own[0]?.to),
      isTemporary: events.some((one) => one.kind === 'key-ended' && one.key === name),
    }
  })
}
