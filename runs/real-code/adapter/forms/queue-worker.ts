/** The workers and the producer of a module that exports `register` and `add`: a job queue. */

import type { ReleaseOutcome, WorkControl } from '#algorithms'
import { note, race, receive, sleep } from '#sim'
import type { Mailbox, Process } from '#sim'
import { callProgram, grantOf, messageOf, startProgram, watchLosses } from '../running-module.ts'
import type {
  Program,
  ProgramSource,
  RealClient,
  RealGrant,
  StartingClient,
} from '../running-module.ts'
import { WorkerJobs } from './worker-jobs.ts'

/** The node that adds the job. */
const PRODUCER = 'producer'

/** A worker that polls sends no request that shows the end of a job. Its release is taken to last this long. */
const RELEASE_MAX_MS = 1_000

/** A call of the handler; its value is the job. */
interface HandlerCall extends RealGrant {
  /** Lets the handler return, or throw. */
  readonly finish: () => void
  readonly reject: (error: unknown) => void
  /** The message of the error that the plan lets it throw. */
  failure?: string
}

interface WorkerSession {
  readonly program: Program
  readonly jobs: WorkerJobs
  readonly calls: Mailbox<HandlerCall>
}

type Me = RealClient<WorkerSession>

/** `add` may take this many of the producer's intervals. */
const ADD_MAX_INTERVALS = 10

/** Adds the job again and again, until `add` takes too long. */
function* addWhileAnswered(me: StartingClient, program: Program, everyMs: number): Process {
  for (;;) {
    const adding = callProgram(me, program, ({ add }) => add?.(me.lock))
    const { answer } = yield* race([adding, sleep(ADD_MAX_INTERVALS * everyMs)])
    if (answer === undefined) return
    if (!answer.ok) yield* note(`add threw ${messageOf(answer.value)}`)
    yield* sleep(everyMs)
  }
}

/** A process whose `add` hangs is replaced, so that workers are not blamed for a job that was never added. */
function* produce(me: StartingClient, source: ProgramSource, everyMs: number): Process {
  for (;;) {
    const program = yield* startProgram(me, source)
    yield* addWhileAnswered(me, program, everyMs)
    yield* note('add did not return, so the producer starts again')
    program.nodeProcess.abandon()
  }
}

const workControl: WorkControl<Me, HandlerCall> = {
  *whyStop() {
    return undefined
  },
  fail(held, message) {
    held.failure = message
  },
  goesOn: () => false,
}

/** The steps of a worker, and the producer, which waits for `addEveryMs` after each job that it has added. */
export const queueWorker = (source: ProgramSource, addEveryMs: number) => ({
  hooks: { workControl },
  jobs: [{ name: PRODUCER, run: (me: StartingClient) => produce(me, source, addEveryMs) }],

  *open(me: StartingClient): Process<WorkerSession> {
    const reportLoss = yield* watchLosses(me)
    const jobs = new WorkerJobs(() => me.origin())
    const program = yield* startProgram(me, source, jobs)
    const { nodeProcess } = program
    const { inside } = source.realm
    const calls = me.machine.mailbox<HandlerCall>()
    // With more than one parameter, some queues would pass a callback and wait for it.
    const handler = (job: unknown): Promise<unknown> =>
      inside.promise((finish, reject) => {
        jobs.workerGoesOn()
        calls.put({ ...grantOf(program.exports, job), finish, reject })
      })
    const lost = (why?: unknown): void => reportLoss(me.origin().hold, why)
    // Nothing waits for the result: many workers return a promise that settles when they are closed.
    nodeProcess.call(
      me.origin(),
      () => program.exports['register']?.(inside.callback(handler), inside.callback(lost)),
      [],
      (ok, error) => (ok ? undefined : nodeProcess.died(error)),
    )
    return { program, jobs, calls }
  },

  *acquire({ session }: Me): Process<HandlerCall | undefined> {
    return yield* receive(session.calls)
  },

  *release(me: Me, { finish, reject, failure }: HandlerCall): Process<ReleaseOutcome> {
    const { program, jobs } = me.session
    const ended = me.machine.mailbox<'ok'>()
    const run = (): void => {
      jobs.whenWorkerGoesOn(() => ended.put('ok'))
      if (failure === undefined) finish()
      else reject(source.realm.inside.error(failure))
    }
    program.nodeProcess.inbox.put({ frame: { origin: me.origin() }, run })
    return (yield* receive(ended, RELEASE_MAX_MS)) ?? 'unknown'
  },
})
