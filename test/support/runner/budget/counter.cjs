/** Node loads this into each process and thread that a test starts. It appends their costs to the file in LOCKSIM_COSTS. */

// Taken before locksim sets its traps.
const { openSync, writeSync } = require('node:fs')
const { syncBuiltinESMExports } = require('node:module')
const os = require('node:os')
const { isMainThread } = require('node:worker_threads')
const { cpuUsage, env } = process

// Otherwise, the machine would decide how many threads a command starts.
os.availableParallelism = () => 1
syncBuiltinESMExports()

/** A thread or process that is killed loses less than this. */
const UNWRITTEN_EVENTS_MAX = 10_000

let log
let events = 0
let writtenMs = 0

/** Writes what has been spent since the last call. */
const flush = (started) => {
  if (log === undefined) return
  const { user, system } = cpuUsage()
  // The time of a process includes that of its threads.
  const usedMs = isMainThread ? Math.round((user + system) / 1_000) : 0
  writeSync(log, `${JSON.stringify({ events, cpuMs: usedMs - writtenMs, ...started })}\n`)
  events = 0
  writtenMs = usedMs
}

globalThis.locksimCountEvents = (count) => {
  events += count
  if (events >= UNWRITTEN_EVENTS_MAX) flush()
}

const countIn = (path) => {
  log = openSync(path, 'a')
  flush(isMainThread ? { processes: 1 } : { threads: 1 })
  process.on('exit', () => flush())
}

// The process of a test gets its file later.
if (env.LOCKSIM_COSTS !== undefined) countIn(env.LOCKSIM_COSTS)

module.exports = { countIn, flush }
