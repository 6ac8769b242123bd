/** Node loads this into each process and thread that a test starts. It appends their work to the file in LOCKSIM_COSTS. */

// Taken before locksim sets its traps.
const { openSync, writeSync } = require('node:fs')
const { syncBuiltinESMExports } = require('node:module')
const os = require('node:os')
const { isMainThread } = require('node:worker_threads')
const { cpuUsage, env } = process

// Otherwise, the machine would decide how many threads a command starts.
os.availableParallelism = () => 1
syncBuiltinESMExports()

/** A thread or process that is killed loses fewer events than this. */
const UNWRITTEN_EVENTS_MAX = 2_000

const noEvents = () => ({ modelEvents: 0, realEvents: 0 })

let log
let unwritten = noEvents()
let writtenMs = 0
/** While a result is worked out that other tests may use, too: its own events, and those of all such results within it. */
let measuring

const write = (entry) => log === undefined || writeSync(log, `${JSON.stringify(entry)}\n`)

/** Writes what has been spent since the last call. */
const flush = (started) => {
  if (log === undefined) return
  const { user, system } = cpuUsage()
  // The time of a process includes that of its threads.
  const usedMs = isMainThread ? Math.round((user + system) / 1_000) : 0
  write({ ...unwritten, cpuMs: usedMs - writtenMs, ...started })
  unwritten = noEvents()
  writtenMs = usedMs
}

globalThis.locksimCountEvents = (count, isRealCode) => {
  ;(measuring?.own ?? unwritten)[isRealCode ? 'realEvents' : 'modelEvents'] += count
  if (unwritten.modelEvents + unwritten.realEvents >= UNWRITTEN_EVENTS_MAX) flush()
}

/** Counts remembered results by their keys, so that it does not matter which test has needed one first. */
const countShared = (costs) => {
  if (measuring === undefined) write({ shared: costs })
  else Object.assign(measuring.costs, costs)
}

/** Does the work for the remembered result with this key. */
const measure = (key, work) => {
  const outer = measuring
  const own = noEvents()
  const costs = { [key]: own }
  measuring = { own, costs }
  try {
    return { result: work(), costs }
  } finally {
    measuring = outer
    countShared(costs)
  }
}

const countIn = (path) => {
  log = openSync(path, 'a')
  flush(isMainThread ? { processes: 1 } : { threads: 1 })
  process.on('exit', () => flush())
}

// The process of a test gets its file later.
if (env.LOCKSIM_COSTS !== undefined) countIn(env.LOCKSIM_COSTS)

module.exports = { countIn, countShared, flush, measure }
