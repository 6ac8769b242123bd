/** A power cut of a real server: keeps its last snapshot, or its append-only file up to the last fsync. */

import { once } from 'node:events'
import { readdirSync, statSync, truncateSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { ServerClock } from '../clock.ts'
import { endProgram, temporaryFolder } from '../servers.ts'
import { keysOf, startRedis } from './process.ts'
import type { RedisProcess } from './process.ts'
import { SNAPSHOT_MS } from './steps.ts'
import type { Recording, Sequence } from './steps.ts'
import { commandOf } from './wire.ts'

/** With `everysec` the server syncs when its clock shows another second. */
const SECOND_MS = 1_000

/** Cuts the file to the bytes that are certainly on the disk. */
const losePower = (folder: string, clock: ServerClock): void => {
  const logs = join(folder, 'appendonlydir')
  const name = readdirSync(logs).find((each) => each.endsWith('.incr.aof'))
  if (name === undefined) return
  const log = join(logs, name)
  const { ino, size } = statSync(log)
  const bytes = clock.syncedBytes(ino)
  if (size > bytes) truncateSync(log, bytes)
}

/** Waits for an fsync, which happens in another thread that does not use our clock. */
const waitForDisk = async ({ control }: RedisProcess): Promise<void> => {
  await control.ask('PING')
  while (/aof_pending_bio_fsync:[^0]/.test(String(await control.ask('INFO', 'persistence')))) {
    await new Promise(setImmediate)
  }
}

const shutDown = async ({ child, socket }: RedisProcess): Promise<void> => {
  connect(socket)
    .on('error', () => undefined)
    .write('SHUTDOWN\r\n')
  await once(child, 'exit')
}

/** Plays a sequence of writes on a separate server, cuts the power, and returns the remaining data. */
export const playPowerCut = async (
  sequence: Sequence,
  persistence: NonNullable<Sequence['persistence']>,
): Promise<Recording> => {
  const folder = temporaryFolder()
  const clock = new ServerClock()
  const startMs = clock.ms
  const hasSnapshots = persistence === 'snapshots'
  // The moments of real snapshots depend on the traffic, so the test takes them. This setting only causes the one at a shutdown.
  const options = hasSnapshots
    ? ['--save', '3600 1']
    : ['--appendonly', 'yes', '--appendfsync', persistence]
  const before = await startRedis(clock, folder, options)
  for (const step of sequence.steps) {
    if ('request' in step) await before.control.ask(...commandOf(step.request))
    if (!('passMs' in step)) continue
    const untilMs = clock.ms + step.passMs
    while (clock.ms < untilMs) {
      clock.set(Math.min(untilMs, (Math.floor(clock.ms / SECOND_MS) + 1) * SECOND_MS))
      if (hasSnapshots && clock.ms % SNAPSHOT_MS === 0) await before.control.ask('SAVE')
      await waitForDisk(before)
    }
  }
  await waitForDisk(before)
  await (sequence.shutsDown === true ? shutDown(before) : endProgram(before.child))
  if (!hasSnapshots) losePower(folder, clock)
  const after = await startRedis(clock, folder, options)
  const found = [await keysOf(after.control)]
  await endProgram(after.child)
  return { ...sequence, startMs, found }
}
