/** Real servers as child processes: on loopback, with their data in a temporary folder. They end with this process. */

import { execFileSync, spawn } from 'node:child_process'
import type { ChildProcess, SpawnOptions } from 'node:child_process'
import { accessSync, chownSync, constants, mkdtempSync, rmSync, statfsSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const children = new Set<ChildProcess>()
const folders = new Set<string>()
let isWatching = false

const endAll = (): void => {
  // Some ignore SIGTERM, because their clock does not move.
  for (const child of children) child.kill('SIGKILL')
  for (const folder of folders) rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
}

const watchOurEnd = (): void => {
  if (isWatching) return
  isWatching = true
  process.once('exit', endAll)
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130))
}

/** Shared memory of Linux. In a container it may be too small for a database. */
const MEMORY = '/dev/shm'
const MEMORY_MIN_BYTES = 1_000_000_000

const hasMemory = (): boolean => {
  try {
    accessSync(MEMORY, constants.W_OK)
    const { bavail, bsize } = statfsSync(MEMORY)
    return bavail * bsize > MEMORY_MIN_BYTES
  } catch {
    return false
  }
}

/**
 * A folder that is deleted when this process ends. `isFast`: in memory if possible. A database that creates tables on a
 * busy disk has long waits that do not belong to the sequence.
 */
export const temporaryFolder = (isFast = false): string => {
  watchOurEnd()
  const parent = isFast && hasMemory() ? MEMORY : tmpdir()
  const folder = mkdtempSync(join(parent, 'locksim-conformance-'))
  folders.add(folder)
  return folder
}

/** Runs programs as an ordinary user, who owns the folder: databases refuse to run as root. */
export const asOrdinaryUser = (folder: string): SpawnOptions => {
  if (process.getuid?.() !== 0) return {}
  const [uid = 0, gid = 0] = ['-u', '-g'].map((what) =>
    Number(execFileSync('id', [what, 'nobody'])),
  )
  chownSync(folder, uid, gid)
  return { uid, gid }
}

/** Starts a program that ends with this process. */
export const startProgram = (
  program: string,
  words: readonly string[],
  options: SpawnOptions = {},
): ChildProcess => {
  watchOurEnd()
  const child = spawn(program, words, { stdio: 'ignore', ...options })
  children.add(child)
  child.once('exit', () => children.delete(child))
  return child
}

/** Kills a program and waits until it has ended. */
export const endProgram = async (child: ChildProcess): Promise<void> => {
  if (child.exitCode !== null || child.signalCode !== null) return
  const gone = new Promise((resolve) => child.once('exit', resolve))
  child.kill('SIGKILL')
  await gone
}

/** Below the ports that the system uses for outgoing connections, so that a server can restart on its port. */
let nextPort = 20_000 + (process.pid % 1_000) * 10

/** A free port on loopback that was not returned before. */
export const freePort = async (): Promise<number> => {
  for (;;) {
    const port = nextPort++
    const server = createServer()
    const isFree = await new Promise<boolean>((resolve) => {
      server.once('error', () => resolve(false))
      server.listen(port, '127.0.0.1', () => resolve(true))
    })
    if (!isFree) continue
    await new Promise((resolve) => server.close(resolve))
    return port
  }
}

/** Repeats something until it works, because a server needs time to start. */
export const until = async <Value>(
  attempt: () => Promise<Value>,
  forMs = 30_000,
): Promise<Value> => {
  const endMs = performance.now() + forMs
  for (;;) {
    try {
      return await attempt()
    } catch (error) {
      if (performance.now() > endMs) throw error
      await new Promise((resolve) => setTimeout(resolve, 20))
    }
  }
}
