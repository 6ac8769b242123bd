/** INFO and ROLE: information about a server. */

import { maxMemoryOf } from './eviction.ts'
import { isMaster } from './keys.ts'
import { isAppendOnly } from './persistence.ts'
import { connectedReplicas, replicasOf } from './replicas.ts'
import type { RedisState } from './state.ts'
import { notModelled } from './refusals.ts'

const PORT = 6379

/** The name of a server's machine, by its index. */
const hostOf = ({ size }: RedisState, index: number): string =>
  size === 1 ? 'redis' : `redis-${index + 1}`

type Fields = Readonly<Record<string, string | number>>

const replication = (state: RedisState): Fields => {
  const offset = state.replication?.offset ?? 0
  if (isMaster(state)) {
    return {
      role: 'master',
      connected_slaves: connectedReplicas(state),
      master_repl_offset: offset,
    }
  }
  return {
    role: 'slave',
    master_host: hostOf(state, state.replication?.master ?? 0),
    master_port: PORT,
    master_link_status: 'up',
    slave_repl_offset: offset,
    slave_read_only: 1,
    connected_slaves: 0,
  }
}

const loading = ({ clockMs, loadedAtMs, current, refuses }: RedisState): Fields => {
  if (clockMs < loadedAtMs) {
    return { loading: 1, loading_eta_seconds: Math.ceil((loadedAtMs - clockMs) / 1_000) }
  }
  // Without an estimate, Redis says 1 s.
  return current !== undefined && refuses?.('LOADING', current.connection, true) === true
    ? { loading: 1, loading_eta_seconds: 1 }
    : { loading: 0 }
}

/** The values in each section that clients use. */
const SECTIONS: Readonly<Record<string, (state: RedisState) => Fields>> = {
  Server: () => ({ redis_version: '7.0.15', redis_mode: 'standalone', tcp_port: PORT }),
  Clients: ({ blocked }) => ({ blocked_clients: blocked.length }),
  Memory: ({ options: { eviction } }) => ({
    maxmemory: maxMemoryOf(eviction),
    maxmemory_policy: eviction,
  }),
  Persistence: (state) => ({
    ...loading(state),
    aof_enabled: isAppendOnly(state.options) ? 1 : 0,
  }),
  Replication: replication,
  Cluster: () => ({ cluster_enabled: 0 }),
  Keyspace: ({ keys, database = 0 }) =>
    keys.size === 0 ? {} : { [`db${database}`]: `keys=${keys.size}` },
}

const USUAL = ['default', 'all', 'everything']
const MISSING = ['stats', 'cpu', 'commandstats', 'latencystats', 'errorstats', 'modules']

/** INFO: the requested sections, or all. Unknown names are ignored. */
export const infoText = (state: RedisState, asked: readonly string[]): string => {
  const names = asked.map((name) => name.toLowerCase())
  const missing = names.find((name) => MISSING.includes(name))
  if (missing !== undefined) notModelled(`INFO ${missing}`)
  const isAll = names.length === 0 || names.some((name) => USUAL.includes(name))
  return Object.entries(SECTIONS)
    .filter(([name]) => isAll || names.includes(name.toLowerCase()))
    .map(([name, fieldsOf]) => {
      const lines = Object.entries(fieldsOf(state)).map(([field, value]) => `${field}:${value}\r\n`)
      return `# ${name}\r\n${lines.join('')}`
    })
    .join('\r\n')
}

/** ROLE: of a master its replicas, of a replica its master, each with the offset. */
export const roleOf = (state: RedisState): readonly unknown[] => {
  const offset = state.replication?.offset ?? 0
  if (!isMaster(state)) {
    return ['slave', hostOf(state, state.replication?.master ?? 0), PORT, 'connected', offset]
  }
  const replicas = replicasOf(state).map(([index, { acknowledged }]) => [
    hostOf(state, index),
    `${PORT}`,
    `${acknowledged}`,
  ])
  return ['master', offset, replicas]
}
