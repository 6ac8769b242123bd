/** Decides to which backend and server a connection of real code leads. */

import type { Machine } from '#sim'
import type { Destination } from '../../node/node-process.ts'
import {
  isPostgresEndpoint,
  isPostgresGreeting,
  postgresStore,
} from './postgres/postgres-places.ts'
import type { Endpoints, Backend, BackendService } from './backend.ts'
import { redisStore } from './redis/redis-places.ts'

/** The backends that real code can use. */
export const REAL_STORES: Readonly<Record<BackendService, Backend>> = {
  redis: redisStore,
  sql: postgresStore,
}

/** Finds the server for a host and port; undefined if there is none. */
export type ServerFinder = (machine: Machine, host: string, port: number) => Destination | undefined

const serviceAt = ({ sql }: Endpoints, endpoint: string): BackendService =>
  sql.includes(endpoint) || isPostgresEndpoint(endpoint) ? 'sql' : 'redis'

const finderWith =
  (endpoints: Endpoints, isComplete: boolean): ServerFinder =>
  (machine, host, port) => {
    const endpoint = `${host}:${port}`
    const service = serviceAt(endpoints, endpoint)
    const own = endpoints[service]
    if (own.length === 0) return undefined
    const server = REAL_STORES[service].serverAt(machine, host, endpoint, own, isComplete)
    return server === undefined ? undefined : { service, server }
  }

/** The finder for code whose endpoints are known. */
export const finderOf = (endpoints: Endpoints): ServerFinder => finderWith(endpoints, true)

/** Collects the endpoints to which code connects in one run. */
export class EndpointSearch {
  readonly endpoints: Record<BackendService, string[]>
  /** Whether the run has to be repeated: it lacks a database, or has taken one for Redis. */
  isOutdated = false

  constructor({ redis, sql }: Endpoints) {
    this.endpoints = { redis: [...redis], sql: [...sql] }
  }

  readonly find: ServerFinder = (machine, host, port) => {
    const { endpoints } = this
    const endpoint = `${host}:${port}`
    const service = serviceAt(endpoints, endpoint)
    this.isOutdated ||= service === 'sql' && endpoints.sql.length === 0
    if (!endpoints[service].includes(endpoint)) endpoints[service].push(endpoint)
    if (this.isOutdated) return undefined
    const found = finderWith(endpoints, false)(machine, host, port)
    if (found === undefined || service === 'sql') return found
    const accepts = (bytes: Buffer): boolean => {
      if (!isPostgresGreeting(bytes)) return true
      if (!endpoints.sql.includes(endpoint)) endpoints.sql.push(endpoint)
      this.isOutdated = true
      return false
    }
    return { ...found, accepts }
  }
}
