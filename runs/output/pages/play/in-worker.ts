/** The simulator that runs in the browser. A run that takes too long ends with its worker, so the page never hangs. */

import type {
  FindProgress,
  Found,
  LocksAnswer,
  PlayedRun,
  WorkerAnswer,
  WorkerRequest,
} from './protocol.ts'
import type { Simulator } from './simulator.ts'

/** A request that was sent to a worker. */
interface Job {
  readonly asked: WorkerRequest
  readonly timeoutMs: number
  readonly onProgress: ((progress: FindProgress) => void) | undefined
  readonly resolve: (answer: unknown) => void
  readonly reject: (error: Error) => void
}

/** Sends requests to one worker, one at a time. */
interface WorkerQueue {
  ask(
    asked: WorkerRequest,
    timeoutMs: number,
    onProgress?: (progress: FindProgress) => void,
  ): Promise<unknown>
  /** Ends the worker. Its open requests are rejected. */
  close(why: string): void
}

const RUN_MAX_MS = 5_000
/** The first request for the locks compiles most of the simulator. */
const LOCKS_MAX_MS = 60_000

const openQueue = (): WorkerQueue => {
  let worker: Worker | undefined
  let isReady = false
  let timer: ReturnType<typeof setTimeout> | undefined
  const jobs: Job[] = []

  const close = (why: string): void => {
    worker?.terminate()
    worker = undefined
    isReady = false
    clearTimeout(timer)
    for (const { reject } of jobs.splice(0)) reject(new Error(why))
  }
  const next = (): void => {
    const [job] = jobs
    if (job === undefined || !isReady) return
    worker?.postMessage(job.asked)
    if (!Number.isFinite(job.timeoutMs)) return
    timer = setTimeout(() => {
      const { reject } = jobs.shift() as Job
      reject(
        new Error(`this run takes longer than ${job.timeoutMs / 1_000} s, too long for a page`),
      )
      const waiting = jobs.splice(0)
      close('')
      jobs.push(...waiting)
      if (waiting.length > 0) start()
    }, job.timeoutMs)
  }
  const receive = (said: WorkerAnswer): void => {
    if ('ready' in said) {
      isReady = true
      next()
      return
    }
    if ('progress' in said) {
      jobs[0]?.onProgress?.(said.progress)
      return
    }
    clearTimeout(timer)
    const job = jobs.shift()
    next()
    if ('error' in said) job?.reject(new Error(said.error))
    else job?.resolve(said.answer)
  }
  const start = (): void => {
    worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
    worker.addEventListener('message', ({ data }: MessageEvent<WorkerAnswer>) => receive(data))
    worker.addEventListener('error', () => close('the simulator could not be loaded'))
  }
  return {
    ask: (asked, timeoutMs, onProgress) =>
      new Promise((resolve, reject) => {
        jobs.push({ asked, timeoutMs, onProgress, resolve, reject })
        if (worker === undefined) start()
        else if (jobs.length === 1) next()
      }),
    close,
  }
}

/** The simulator. A search has a worker of its own, so that runs go on meanwhile. */
export const workerSimulator = (): Simulator => {
  const runs = openQueue()
  return {
    locks: () => runs.ask({ kind: 'locks' }, LOCKS_MAX_MS) as Promise<LocksAnswer>,
    simulate: (request) =>
      runs.ask({ kind: 'simulate', request }, RUN_MAX_MS) as Promise<PlayedRun>,
    async find(request, onProgress, signal) {
      const search = openQueue()
      const stop = (): void => search.close('the search was stopped')
      signal.addEventListener('abort', stop)
      try {
        return (await search.ask({ kind: 'find', request }, Infinity, onProgress)) as Found
      } finally {
        signal.removeEventListener('abort', stop)
        search.close('')
      }
    },
  }
}
