/** Decides to which backend and server a connection of real code leads. */

import type { Machine } from '#sim'
import type { Destination } from '../../node/node-process.ts'
import type { RealLock } from '../real-lock.ts'
import { byService } from './backend.ts'
import type { Backend, Backends, BackendService } from './backend.ts'

/** Finds the server for a host and port; undefined if there is none. */
export type ServerFinder = (machine: Machine, host: string, port: number) => Destination | undefined

/** The backends, and the endpoints of each that are known. */
type Known = Pick<RealLock, 'backends' | 'endpoints' | 'readReplicas'>

/** The backend that gets every connection which no other one recognises. */
export const usualBackend = ({ backends }: Known): Backend => Object.values(backends)[0] as Backend

const ownerOf = ({ backends, endpoints }: Known, endpoint: string): Backend | undefined =>
  Object.values(backends)
    .slice(1)
    .find((one) => endpoints[one.service].includes(endpoint) || one.ownsEndpoint?.(endpoint))

/** @param isComplete whether all endpoints are known */
export const finderOf =
  (known: Known, isComplete = true): ServerFinder =>
  (machine, host, port) => {
    const endpoint = `${host}:${port}`
    const backend = ownerOf(known, endpoint) ?? usualBackend(known)
    const own = known.endpoints[backend.service]
    if (own.length === 0) return undefined
    const server =
      backend.replicaAt?.(endpoint, known.readReplicas) ??
      backend.serverAt(machine, host, endpoint, own, isComplete)
    return server === undefined ? undefined : { service: backend.service, server }
  }

/** Collects the endpoints to which code connects in one run. */
export class EndpointSearch {
  readonly backends: Backends
  readonly endpoints: Record<BackendService, string[]>
  readonly readReplicas: Known['readReplicas']
  /** Whether the run has to be repeated: it lacks the servers of a backend, or has mistaken one. */
  isOutdated = false

  constructor({ backends, endpoints, readReplicas }: Known) {
    this.readReplicas = readReplicas
    this.backends = backends
    this.endpoints = byService(backends, (service) => [...endpoints[service]])
  }

  readonly find: ServerFinder = (machine, host, port) => {
    const { backends, endpoints } = this
    const endpoint = `${host}:${port}`
    const addTo = ({ service }: Backend): void => {
      if (!endpoints[service].includes(endpoint)) endpoints[service].push(endpoint)
    }
    const owner = ownerOf(this, endpoint)
    this.isOutdated ||= owner !== undefined && endpoints[owner.service].length === 0
    addTo(owner ?? usualBackend(this))
    if (this.isOutdated) return undefined
    const found = finderOf(this, false)(machine, host, port)
    if (found === undefined || owner !== undefined) return found
    const accepts = (bytes: Buffer): boolean => {
      const other = Object.values(backends).find((one) => one.ownsGreeting?.(bytes))
      if (other === undefined) return true
      addTo(other)
      this.isOutdated = true
      return false
    }
    return { ...found, accepts }
  }
}
