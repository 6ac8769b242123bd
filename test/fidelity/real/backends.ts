/** The kinds of real servers that processes can use: what each needs, how it starts, and its protocol. */

import { createJiti } from 'jiti'
import type { Needs } from '../conformance/installation.ts'
import { startRedis } from '../conformance/redis/process.ts'
import { endProgram, temporaryFolder, until } from '../conformance/servers.ts'
import { connected, POSTGRES_FOLDER, startPostgres } from '../conformance/sql/postgres.ts'
import { postgresFraming, redisFraming } from './framing.ts'
import type { Framing } from './framing.ts'

export interface StartedServer {
  readonly port: number
  end(): Promise<void>
}

export interface RealBackend {
  readonly needs: Needs
  readonly framing: () => Framing
  /** Starts a new server for the lock in this module. With a folder as its disk, it keeps its data. */
  start(module: string, disk?: string): Promise<StartedServer>
}

export const REDIS: RealBackend = {
  needs: { 'redis-server': 'redis-server' },
  framing: redisFraming,
  async start(_module, disk) {
    const options = disk === undefined ? [] : ['--appendonly', 'yes', '--appendfsync', 'always']
    const { port, child } = await startRedis(
      { environment: process.env },
      disk ?? temporaryFolder(),
      options,
    )
    return { port, end: () => endProgram(child) }
  },
}

export const POSTGRES: RealBackend = {
  needs: { [POSTGRES_FOLDER]: 'postgresql' },
  framing: postgresFraming,
  async start(module) {
    const server = await startPostgres()
    const admin = await until(() => connected(server.port))
    const { locksim } = await createJiti(import.meta.url).import<{
      readonly locksim?: { readonly tables?: string }
    }>(module)
    await admin.query(locksim?.tables ?? '')
    await admin.end()
    return server
  },
}
