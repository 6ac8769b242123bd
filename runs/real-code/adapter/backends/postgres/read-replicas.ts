/** The hosts of PostgreSQL: those that a module names as replicas, and the warning on all others, which are one database. */

import type { Caveat } from '#algorithms'
import { listOf } from '#sim'
import type { Connection, SqlReply, SqlRequest } from '#sim'
import { lineFor } from '../../module-exports.ts'

const hostOf = (endpoint: string): string => endpoint.replace(/:\d+$/, '')

const isNamedBy = (name: string, endpoint: string): boolean =>
  [endpoint, hostOf(endpoint)].some((one) => one.toLowerCase() === name.toLowerCase())

/** The index of the server behind a replica's endpoint; undefined for any other endpoint. */
export const replicaAt = (
  endpoint: string,
  readReplicas: readonly string[] = [],
): number | undefined =>
  readReplicas.findIndex((name) => isNamedBy(name, endpoint)) + 1 || undefined

/** A misspelled replica would be the primary. A pool may use only the first of several. */
export const unusedReplicaWarnings = (
  endpoints: readonly string[],
  readReplicas: readonly string[] = [],
): readonly string[] =>
  readReplicas.length === 0 || endpoints.some((one) => replicaAt(one, readReplicas))
    ? []
    : [
        `readReplicas names ${listOf(readReplicas)}, but without faults the code connects only to ${listOf(endpoints) || 'other services'}`,
      ]

/** Collects the hosts and databases that the clients of one run use. */
export class MergedHosts {
  private readonly endpoints = new Map<Connection, string>()
  private readonly databases = new Set<string>()
  /** The connections that have locked or written something. */
  private readonly writers = new Set<Connection>()
  private readonly readReplicas: readonly string[] | undefined

  constructor(readReplicas: readonly string[] | undefined) {
    this.readReplicas = readReplicas
  }

  see(connection: Connection, request: SqlRequest, reply: SqlReply): void {
    if (request.kind === 'query' && reply.stallPoints?.lock) this.writers.add(connection)
    if (request.kind !== 'session' || request.about !== 'startup') return
    const { endpoint = '', settings } = request
    if (replicaAt(endpoint, this.readReplicas) !== undefined) return
    this.endpoints.set(connection, endpoint)
    this.databases.add(settings['database'] ?? settings['user'] ?? '')
  }

  caveats(): readonly Caveat[] {
    const { databases, readReplicas } = this
    const endpoints = [...new Set(this.endpoints.values())].sort()
    const caveats: Caveat[] = []
    // The empty list states that all hosts lead to the primary.
    if (endpoints.length > 1 && readReplicas?.length !== 0)
      caveats.push({ key: 'hosts', text: this.hostsText(endpoints) })
    if (databases.size > 1) {
      const text = `the databases ${listOf([...databases].sort())} were treated as one. On a real server they share neither tables nor advisory locks. If your code does not rely on that, give them one name in ${lineFor('env: { … }')}`
      caveats.push({ key: 'databases', text })
    }
    return caveats
  }

  private hostsText(endpoints: readonly string[]): string {
    const written = [...this.writers].map((connection) => this.endpoints.get(connection))
    const nameOf = new Set(endpoints.map(hostOf)).size < endpoints.length ? String : hostOf
    const readers = endpoints.filter((one) => !written.includes(one)).map((one) => nameOf(one))
    const merged = `the hosts ${listOf(endpoints.map((one) => nameOf(one)))} were treated as one server`
    const ifSame = this.readReplicas
      ? 'use one name for it'
      : `add ${readers.length > 0 ? '`readReplicas: []`' : lineFor('readReplicas: []')}`
    if (readers.length === 0)
      return `${merged}, with the same rows and locks. If they are one, ${ifSame}`
    const names = [...(this.readReplicas ?? []), ...readers].map((name) => `'${name}'`).join(', ')
    return `${merged}, so no read was stale. For a replica that lags, add ${lineFor(`readReplicas: [${names}]`)}. If they are one server, ${ifSame}`
  }
}
