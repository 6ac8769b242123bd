/** Log files: a program may create and write them, and what it writes goes nowhere. */

import type { Writable } from 'node:stream'
import { withCallback } from './callback.ts'
import { host, outside } from './environment.ts'

type Call = (...given: readonly unknown[]) => unknown
type Calls = Readonly<Record<string, Call>>

const LOG = /(?:^|[\\/.])logs?(?:[\\/.]|$)|-audit\.json$/i
const LOCK = /\.(?:lock|pid)$/i
/** The descriptor of all log files. */
const DESCRIPTOR = 100

/** A file that is opened exclusively may be a lock. */
const isExclusive = (options: unknown): boolean => {
  const { flag, flags = flag ?? options } = Object(options) as Record<string, unknown>
  return typeof flags === 'string' && /^[wa]x\+?$/.test(flags)
}

const isLog = ([file, ...options]: readonly unknown[]): boolean =>
  file === DESCRIPTOR ||
  (LOG.test(String(file)) && !LOCK.test(String(file)) && !options.some(isExclusive))

const createWriteStream: Call = (path) => {
  const streams = host.part('stream')['stream'] as { readonly Writable: typeof Writable }
  const stream = new streams.Writable({ write: (_, __, done) => done() })
  outside.setImmediate(() => {
    stream.emit('open', DESCRIPTOR)
    stream.emit('ready')
  })
  return Object.assign(stream, { path, bytesWritten: 0, close: stream.end.bind(stream) })
}

const nothing: Call = () => undefined

const BY_PATH: Calls = {
  mkdir: nothing,
  appendFile: nothing,
  writeFile: nothing,
  unlink: nothing,
  rename: nothing,
}
const ALL: Calls = {
  ...BY_PATH,
  open: () => DESCRIPTOR,
  write: (_, data) => host.global.Buffer.byteLength(data as string),
  fsync: nothing,
  close: nothing,
}

const divert = (module: object, key: string, forLogs: Call): void => {
  const forOthers = Reflect.get(module, key) as Call
  const call: Call = (...given) => (isLog(given) ? forLogs : forOthers)(...given)
  Reflect.set(module, key, call)
}

/** Lets the writing functions of `fs` and `fs/promises` accept log files. */
export const acceptLogFiles = (fs: object, promises: object): void => {
  divert(fs, 'createWriteStream', createWriteStream)
  for (const [key, call] of Object.entries(ALL)) {
    divert(fs, `${key}Sync`, call)
    divert(fs, key, withCallback(call))
  }
  for (const key of Object.keys(BY_PATH)) divert(promises, key, async () => undefined)
}
