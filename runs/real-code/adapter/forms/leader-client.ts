/** A client of a module that elects a leader. A job is one campaign, and each term in it is a hold. */

import type { ReleaseOutcome, WorkControl } from '#algorithms'
import { note, receive } from '#sim'
import type { Mailbox, Process } from '#sim'
import type { RealLock } from '../real-lock.ts'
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

/** The time from an election to the deposition. */
interface Term extends RealGrant {
  readonly deposed: Mailbox<string>
  whyDeposed?: string
}

interface LeaderSession {
  readonly program: Program
  readonly reportLoss: ReportLoss
  candidate?: Candidate | undefined
}

type Me = RealClient<LeaderSession>

/** A flag may depend on the time, so a leader also reads it so often within a lease. */
const FLAG_READS = 20
/** A follower whose job gives up resigns after this long. */
const PATIENCE_MS = 500
/** A deposed leader stays a candidate for one more term. */
const TERMS_MAX = 2

const ASYNC_FLAG =
  'isLeader returned a promise; it must return true or false. To ask a server, do so from a timer in campaign, and call elected() or deposed()'

/** One call of `campaign`, until its `resign`. */
class Candidate {
  /** The result of `campaign`. */
  started: CallResult | undefined
  term: Term | undefined
  termsServed = 0
  /** Gets a message whenever `started` or `term` is set. */
  readonly changes: Mailbox<true>
  private readonly me: Me
  private readonly watcher
  private isOver = false

  constructor(me: Me) {
    const { program } = me.session
    const { nodeProcess } = program
    const { inside } = nodeProcess.realm
    this.me = me
    this.changes = me.machine.mailbox()
    const elected = inside.callback((value) => this.elect(value))
    const deposed = inside.callback(() => this.depose('it was deposed'))
    // The call stays open, so that the requests of a timer that the module has started belong to it.
    const campaign = () =>
      inside.promise((resolve) => {
        this.endCall = resolve
        const start = () => program.exports['campaign']?.(me.lock, elected, deposed)
        inside.call(start, [], (ok, value) => {
          this.started = { ok, value }
          this.changes.put(true)
        })
      })
    const { frame } = nodeProcess.call(me.origin(), campaign, [], () => undefined)
    this.watcher = { frame, run: () => this.readFlag() }
    nodeProcess.watchers.add(this.watcher)
  }

  private endCall = (): void => undefined

  private elect(value: unknown): void {
    if (this.isOver || this.term !== undefined) return
    const { machine, session } = this.me
    const given = value ?? this.started?.value
    this.term = { ...grantOf(session.program.exports, given), deposed: machine.mailbox() }
    this.changes.put(true)
  }

  private depose(why: string): void {
    const { term, me } = this
    if (this.isOver || term === undefined) return
    this.term = undefined
    term.whyDeposed = why
    me.session.reportLoss(me.origin().hold, why)
    term.deposed.put(why)
  }

  private readFlag(): void {
    const { exports, nodeProcess } = this.me.session.program
    if (exports['isLeader'] === undefined || this.started?.ok !== true) return
    const flag = exports['isLeader'](this.started.value)
    if (typeof flag === 'object' && flag !== null && 'then' in flag) nodeProcess.giveUp(ASYNC_FLAG)
    else if (flag) this.elect(undefined)
    else this.depose('isLeader is false')
  }

  /** Ends the campaign. All its requests belong to its first hold, because the servers know no terms. */
  *resign(): Process<ReleaseOutcome> {
    const { me, started, watcher } = this
    const { program } = me.session
    this.isOver = true
    me.session.candidate = undefined
    program.nodeProcess.watchers.delete(watcher)
    const origin = { ...watcher.frame.origin, activity: 'releasing' } as const
    const caller = { machine: me.machine, origin: () => origin }
    const { ok, value } = yield* callProgram(caller, program, ({ resign }) => {
      this.endCall()
      return resign?.(started?.ok === true ? started.value : undefined)
    })
    if (!ok) yield* note(`resign threw ${messageOf(value)}`)
    return ok ? 'ok' : 'unknown'
  }
}

/** Gives the process a turn, at whose end the flag is read. */
const wake = (me: Me) => callProgram(me, me.session.program, () => undefined)

const controlOf = (stepMs: number): WorkControl<Me, Term> => ({
  *wait(me, term, ms) {
    for (let leftMs = ms; leftMs > 0 && term.whyDeposed === undefined; leftMs -= stepMs) {
      yield* receive(term.deposed, Math.min(leftMs, stepMs))
      yield* wake(me)
    }
  },
  *whyStop(me, term) {
    yield* wake(me)
    return term.whyDeposed
  },
  goesOn: ({ session }) => session.candidate !== undefined,
})

/** The steps of such a client. */
export const leaderClient = (source: ProgramSource, { functions, leaseMs }: RealLock) => ({
  hooks: {
    workControl: controlOf(functions.has('isLeader') ? Math.ceil(leaseMs / FLAG_READS) : Infinity),
  },

  *open(this: { readonly sharesProcess?: boolean }, me: StartingClient): Process<LeaderSession> {
    const reportLoss = yield* watchLosses(me)
    return { reportLoss, program: yield* programFor(this, me, source) }
  },

  *acquire(me: Me): Process<Term | undefined> {
    const candidate = (me.session.candidate ??= new Candidate(me))
    while (candidate.term === undefined) {
      const { started, changes } = candidate
      // There is no handle to resign with. A program whose start fails ends, and is started again.
      if (started?.ok === false)
        yield* me.machine.exit(`campaign threw ${messageOf(started.value)}`)
      const mayGiveUp = started !== undefined && me.job?.givesUp === true
      if ((yield* receive(changes, mayGiveUp ? PATIENCE_MS : Infinity)) === undefined) {
        yield* candidate.resign()
        return undefined
      }
    }
    return candidate.term
  },

  *release(me: Me, { whyDeposed }: Term): Process<ReleaseOutcome> {
    const candidate = me.session.candidate as Candidate
    const mayGoOn = ++candidate.termsServed < TERMS_MAX && !me.stopping
    if (whyDeposed !== undefined && mayGoOn) return 'not-held'
    // It may have been elected before `campaign` has returned its handle.
    while (candidate.started === undefined && (yield* receive(candidate.changes, PATIENCE_MS)));
    return yield* candidate.resign()
  },
})
