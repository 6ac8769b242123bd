/** A clock for real servers that moves only when a test sets it. */

// `clock.c` is loaded into the server and reads the time from a file, so TTLs are exact to the millisecond, and no test has to wait.

import { execFileSync } from 'node:child_process'
import { openSync, readSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { temporaryFolder } from './servers.ts'

const SOURCE = fileURLToPath(new URL('clock.c', import.meta.url)).replace(/dist([\\/])test/, 'test')
/** A whole second, far from any real time. */
const START_MS = 1_800_000_000_000
const MONOTONIC_START_MS = 1_000_000
const SYNCED_AT = 16
const FILE_SIZE = 32

/** The requirements to compile `clock.c`. */
export const CLOCK_NEEDS = { cc: 'gcc libc6-dev' } as const

let library: string | undefined

const compiled = (): string => {
  if (library === undefined) {
    library = join(temporaryFolder(), 'clock.so')
    execFileSync('cc', ['-O2', '-shared', '-fPIC', '-o', library, SOURCE])
  }
  return library
}

/** The wall clock and the monotonic clock of one server. */
export class ServerClock {
  /** The wall clock. */
  ms = START_MS
  /** The environment for the server process. */
  readonly environment: NodeJS.ProcessEnv
  private aheadMs = 0
  private readonly file: number

  constructor() {
    const path = join(temporaryFolder(), 'clock')
    this.file = openSync(path, 'w+')
    writeSync(this.file, Buffer.alloc(FILE_SIZE))
    this.set(START_MS)
    this.environment = { ...process.env, LD_PRELOAD: compiled(), CLOCK_FILE: path }
  }

  /** Advances both clocks until the wall clock shows `ms`. */
  set(ms: number): void {
    this.ms = ms
    const monotonicMs = ms - this.aheadMs - START_MS + MONOTONIC_START_MS
    const both = new BigInt64Array([BigInt(ms), BigInt(monotonicMs)])
    writeSync(this.file, both, 0, both.byteLength, 0)
  }

  pass(ms: number): void {
    this.set(this.ms + ms)
  }

  /** Sets the wall clock. */
  jump(byMs: number): void {
    this.aheadMs += byMs
    this.set(this.ms + byMs)
  }

  /** The number of bytes of a file that are certainly on the disk, if it was the last to be synced. */
  syncedBytes(inode: number): number {
    const synced = new BigInt64Array(2)
    readSync(this.file, synced, 0, synced.byteLength, SYNCED_AT)
    return Number(synced[0]) === inode ? Number(synced[1]) : 0
  }
}
