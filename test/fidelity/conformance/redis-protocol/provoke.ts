/** Brings a real Redis into the states in which it refuses requests or evicts keys. */

import { mkdirSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { ServerClock } from '../clock.ts'
import type { RedisProcess } from '../redis/process.ts'
import { Resp } from '../redis/resp.ts'
import { until } from '../servers.ts'
import type { RedisError } from './steps.ts'

/** While it loads, the server then answers after each key of this size. */
const KEY_BYTES = '1024'

export const PROVOKING_OPTIONS = [
  ...['--enable-debug-command', 'local', '--rdbcompression', 'no'],
  ...['--loading-process-events-interval-bytes', KEY_BYTES],
]

export type Recover = () => Promise<unknown>

type Provoke = (server: RedisProcess, clock: ServerClock) => Promise<Recover | undefined>

const CRON_MS = 100

const expectInfo = async (control: Resp, line: string): Promise<void> => {
  const info = (await control.ask('INFO', 'persistence')) as string
  if (!info.includes(`\n${line}`)) throw new Error(`INFO does not say ${line}`)
}

export const provoke: Readonly<Record<RedisError, Provoke>> = {
  async OOM({ control }) {
    await control.ask('CONFIG', 'SET', 'maxmemory', '1')
    return () => control.ask('CONFIG', 'SET', 'maxmemory', '0')
  },
  // A snapshot fails, because a folder has the name of its file.
  async MISCONF({ control, socket }, clock) {
    const file = join(dirname(socket), 'dump.rdb')
    rmSync(file, { force: true })
    mkdirSync(file)
    await control.ask('BGSAVE')
    await until(() => {
      clock.pass(CRON_MS)
      return expectInfo(control, 'rdb_bgsave_in_progress:0')
    })
    rmSync(file, { recursive: true })
    await control.ask('CONFIG', 'SET', 'save', '1000000 1000000')
    return () => control.ask('CONFIG', 'SET', 'save', '')
  },
  // As a replica of itself, it keeps its keys.
  async READONLY({ control, port }) {
    await control.ask('REPLICAOF', '127.0.0.1', String(port))
    return () => control.ask('REPLICAOF', 'NO', 'ONE')
  },
  async LOADING({ control, socket }) {
    await control.ask('DEBUG', 'POPULATE', '3000', 'filler', KEY_BYTES)
    await control.ask('CONFIG', 'SET', 'key-load-delay', '1000')
    const loader = await Resp.open(socket)
    const loaded = loader.ask('DEBUG', 'RELOAD')
    await until(() => expectInfo(control, 'loading:1'))
    return async () => {
      await control.ask('CONFIG', 'SET', 'key-load-delay', '0')
      await loaded
      await loader.ask('QUIT')
    }
  },
  async NOSCRIPT({ control }) {
    await control.ask('SCRIPT', 'FLUSH')
    return undefined
  },
}

/** The server evicts before it executes the second command. */
export const evictKeys = async ({ control }: RedisProcess, policy: string): Promise<void> => {
  await control.ask('CONFIG', 'SET', 'maxmemory-policy', policy, 'maxmemory', '1')
  await control.ask('CONFIG', 'SET', 'maxmemory-policy', 'noeviction', 'maxmemory', '0')
}
