/** A client of a module that exports `withLock`. Each call of the work is a hold. */

import type { ReleaseOutcome, WorkControl } from '#algorithms'
import { note, receive } from '#sim'
import type { Activity, Mailbox, Process } from '#sim'
import type { JobCall } from '../../node/jobs.ts'
import { callProgram, grantOf, messageOf, programFor, watchLosses } from '../running-module.ts'
import type {
  CallResult,
  Program,
  ProgramSource,
  RealClient,
  RealGrant,
  ReportLoss,
  StartingClient,
} from '../running-module.ts'

/** A call of the work that has not returned. */
export interface WorkCall extends RealGrant {
  readonly signal: AbortSignal | undefined
  readonly settle: (outcome: CallResult) => void
  readonly wrapper: WrapperCall
  /** The message of the error that the plan lets it throw. */
  failure?: string
}

/** A call of `withLock`. */
interface WrapperCall {
  readonly job: JobCall
  /** Its calls of the work, and at last its result. */
  readonly steps: Mailbox<WorkCall | CallResult>
}

interface WrappingSession {
  readonly program: Program
  readonly reportLoss: ReportLoss
  /** A further call of the work by the same call of `withLock`. */
  repeated?: WorkCall | undefined
}

type Me = RealClient<WrappingSession>

/** Packages bring their own classes of signals. */
const isSignal = (value: unknown): value is AbortSignal =>
  typeof (value as AbortSignal | undefined)?.aborted === 'boolean' &&
  typeof (value as AbortSignal).addEventListener === 'function'

const signalIn = (given: readonly unknown[]): AbortSignal | undefined =>
  given.flatMap((one) => [one, (one as { signal?: unknown } | undefined)?.signal]).find(isSignal)

const ABORTED = 'its signal was aborted'
const CALLED_LATE = 'withLock called the work after it had returned; return its promise'

/** All its requests belong to its first hold: a repeated work may still use the lock of that. */
const actAs = (job: JobCall, activity: Activity): void => {
  job.actsAs = { ...job.frame.origin, activity }
}

const callWrapper = (me: Me): WrapperCall => {
  const { program, reportLoss } = me.session
  const { nodeProcess } = program
  const { realm } = nodeProcess
  const steps = me.machine.mailbox<WorkCall | CallResult>()
  let hasReturned = false

  const begin = (given: readonly unknown[], settle: WorkCall['settle']): void => {
    actAs(job, 'holding')
    const signal = signalIn(given)
    const tell = realm.inside.callback(() => reportLoss(me.origin().hold, ABORTED))
    signal?.addEventListener('abort', tell)
    steps.put({
      ...grantOf(program.exports, given[0]),
      called: { given, stores: realm.frame?.stores },
      signal,
      wrapper,
      settle(outcome) {
        signal?.removeEventListener('abort', tell)
        settle(outcome)
      },
    })
  }
  const work = realm.inside.callback((...given) =>
    realm.inside.promise((resolve, reject) => {
      if (!hasReturned) return begin(given, ({ ok, value }) => (ok ? resolve : reject)(value))
      nodeProcess.print(CALLED_LATE)
      return resolve(true)
    }),
  )
  const withLock = () => program.exports['withLock']?.(me.lock, work)
  const job = nodeProcess.call(me.origin(), withLock, [], (ok, value) => {
    hasReturned = true
    steps.put({ ok, value })
  })
  const wrapper: WrapperCall = { job, steps }
  return wrapper
}

/** Waits until `withLock` calls the work, or returns. */
function* nextStep({ steps }: WrapperCall): Process<WorkCall | CallResult> {
  const step = (yield* receive(steps)) as WorkCall | CallResult
  if ('ok' in step && !step.ok) yield* note(`withLock threw ${messageOf(step.value)}`)
  return step
}

const workControl: WorkControl<Me, WorkCall> = {
  *whyStop(me, { signal }) {
    if (signal === undefined) return undefined
    // After a pause, the timers of the lock run before the work goes on.
    yield* callProgram(me, me.session.program, () => undefined)
    return signal.aborted ? ABORTED : undefined
  },
  fail(held, message) {
    held.failure = message
  },
  goesOn: ({ session }) => session.repeated !== undefined,
}

/** The steps of such a client. */
export const wrappingClient = (source: ProgramSource) => ({
  hooks: { workControl },

  *open(this: { readonly sharesProcess?: boolean }, me: StartingClient): Process<WrappingSession> {
    const reportLoss = yield* watchLosses(me)
    return { reportLoss, program: yield* programFor(this, me, source) }
  },

  *acquire(me: Me): Process<WorkCall | undefined> {
    const { session } = me
    const step = session.repeated ?? (yield* nextStep(callWrapper(me)))
    session.repeated = undefined
    if ('ok' in step) return undefined
    if (step.signal?.aborted === true) session.reportLoss(me.origin().hold, ABORTED)
    return step
  },

  *release(me: Me, held: WorkCall): Process<ReleaseOutcome> {
    // Some wrappers take a result of undefined for a refusal.
    const { wrapper, failure, outcome = { ok: true, value: true } } = held
    actAs(wrapper.job, 'releasing')
    // Work that has failed by itself never reaches the error of the plan.
    yield* callProgram(me, me.session.program, () =>
      held.settle(
        failure === undefined || !outcome.ok
          ? outcome
          : { ok: false, value: source.realm.inside.error(failure) },
      ),
    )
    const step = yield* nextStep(wrapper)
    if ('ok' in step) return step.ok || failure !== undefined || !outcome.ok ? 'ok' : 'unknown'
    me.session.repeated = step
    return 'ok'
  },
})
