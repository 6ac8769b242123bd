/** One real Redis server, with a clock that the test sets. */

import type { ChildProcess } from 'node:child_process'
import { join } from 'node:path'
import type { ServerClock } from '../clock.ts'
import { freePort, startProgram, until } from '../servers.ts'
import { Resp } from './resp.ts'
import { DUMP } from './scripts.ts'
import { ALL_KEYS } from './steps.ts'
import type { Found } from './steps.ts'

export interface RedisProcess {
  readonly child: ChildProcess
  readonly control: Resp
  readonly socket: string
  readonly port: number
}

/** Starts it with its data in a folder. */
export const startRedis = async (
  clock: Pick<ServerClock, 'environment'>,
  folder: string,
  options: readonly string[],
  program = 'redis-server',
): Promise<RedisProcess> => {
  const socket = join(folder, 'socket')
  const port = await freePort()
  const address = ['--bind', '127.0.0.1', '--port', String(port), '--unixsocket', socket]
  const words = [...address, '--dir', folder, '--save', '', ...options]
  const child = startProgram(program, words, { env: clock.environment })
  const control = await until(async () => {
    const resp = await Resp.open(socket)
    // It may still be loading its file.
    if ((await resp.ask('PING')) === 'PONG') return resp
    throw new Error('redis-server does not answer')
  })
  return { child, control, socket, port }
}

const pairsOf = (flat: readonly string[], valueOf: (text: string) => unknown): unknown[] =>
  Array.from({ length: flat.length / 2 }, (_, index) => [
    flat[2 * index],
    valueOf(flat[2 * index + 1] ?? ''),
  ])

/** All keys of a server, except those that it hides because they have expired. */
export const keysOf = async (control: Resp): Promise<readonly Found[]> => {
  const all = (await control.ask('EVAL', DUMP, String(ALL_KEYS.length), ...ALL_KEYS)) as [
    string,
    number,
    string & string[],
  ][]
  return all.flatMap(([type, expiresAtMs, value], index): Found[] => {
    const key = ALL_KEYS[index] ?? ''
    if (type === 'none') return []
    if (type === 'hash') return [[key, type, expiresAtMs, pairsOf(value, String)]]
    if (type === 'zset') return [[key, type, expiresAtMs, pairsOf(value, Number)]]
    return [[key, type, expiresAtMs, value]]
  })
}
