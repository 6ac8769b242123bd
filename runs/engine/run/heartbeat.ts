/** The heartbeat of a guarded thread: the main thread can read which run it is in from shared memory, even while the thread is busy. */

/** Cells of the shared memory: the number of heartbeats, the current run, and whether locksim's own work is in progress. */
const BEATS = 0
const RUN = 1
const OWN_WORK = 2
const CELLS = 3

/** The value of the cell before the first run. */
const NO_RUN = -1n

let cells: BigInt64Array | undefined

/** Creates the memory for one task. */
export const makeHeartbeat = (): SharedArrayBuffer => {
  const memory = new SharedArrayBuffer(CELLS * BigInt64Array.BYTES_PER_ELEMENT)
  Atomics.store(new BigInt64Array(memory), RUN, NO_RUN)
  return memory
}

/** In a thread: sets the memory of the current task; undefined between tasks. */
export const useHeartbeat = (memory: SharedArrayBuffer | undefined): void => {
  cells = memory === undefined ? undefined : new BigInt64Array(memory)
}

/** A listener is called at so many heartbeats, because reading a clock at each one would slow down models. */
const BEATS_PER_CALL = 16

let listener: (() => void) | undefined
let unheard = 0

/** Calls a function again and again while this thread loads or runs a lock. It replaces the one before. */
export const listenToHeartbeat = (heard: (() => void) | undefined): void => {
  listener = heard
}

/** In a thread: signals progress, e.g. at every fact of a long run. Does nothing if the thread is not watched. */
export const heartbeat = (): void => {
  if (cells !== undefined) Atomics.add(cells, BEATS, 1n)
  if (listener === undefined || ++unheard < BEATS_PER_CALL) return
  unheard = 0
  listener()
}

/** In a thread: signals that the run with this number (an index or a seed) begins. Does nothing if the thread is not watched. */
export const beginRun = (run: number): void => {
  if (cells !== undefined) Atomics.store(cells, RUN, BigInt(run))
  heartbeat()
}

/** In a thread: runs a step that ends and contains no code of the user, such as compiling a module. Its time does not count. */
export const ownWork = <Result>(step: () => Result): Result => {
  if (cells !== undefined) Atomics.store(cells, OWN_WORK, 1n)
  try {
    return step()
  } finally {
    heartbeat()
    if (cells !== undefined) Atomics.store(cells, OWN_WORK, 0n)
  }
}

/** The state of a task in a thread. */
interface Heartbeat {
  readonly beats: bigint
  readonly run: number | undefined
  readonly isOwnWork: boolean
}

/** In the main thread: reads the last heartbeat of a task. */
export const readHeartbeat = (memory: SharedArrayBuffer): Heartbeat => {
  const watched = new BigInt64Array(memory)
  // In this order, so that the end of own work is never seen without its heartbeat.
  const isOwnWork = Atomics.load(watched, OWN_WORK) === 1n
  const beats = Atomics.load(watched, BEATS)
  const run = Atomics.load(watched, RUN)
  return { beats, run: run === NO_RUN ? undefined : Number(run), isOwnWork }
}
