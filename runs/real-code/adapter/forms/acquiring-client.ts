/** A client of a module that exports `acquire` and `release`. */

import type { ReleaseOutcome } from '#algorithms'
import { note } from '#sim'
import type { Process } from '#sim'
import { callProgram, grantOf, messageOf, programFor, watchLosses } from '../running-module.ts'
import type {
  Program,
  ProgramSource,
  RealClient,
  RealGrant,
  ReportLoss,
  StartingClient,
} from '../running-module.ts'

/** One client of a program. */
interface ClientSession {
  readonly program: Program
  readonly reportLoss: ReportLoss
}

type Me = RealClient<ClientSession>

const isGrant = (value: unknown): boolean =>
  value !== undefined && value !== null && value !== false && value !== '' && value !== 0

/** The steps of such a client. */
export const acquiringClient = (source: ProgramSource) => ({
  *open(this: { readonly sharesProcess?: boolean }, me: StartingClient): Process<ClientSession> {
    const reportLoss = yield* watchLosses(me)
    return { reportLoss, program: yield* programFor(this, me, source) }
  },

  *acquire(me: Me): Process<RealGrant | undefined> {
    const { program, reportLoss } = me.session
    const { hold } = me.origin()
    const given = [me.lock, source.realm.inside.callback((why) => reportLoss(hold, why))]
    const { ok, value } = yield* callProgram(
      me,
      program,
      // `lost` is passed only if the function declares it: a second parameter with a default is something else.
      ({ acquire }) => acquire?.(...given.slice(0, Math.max(1, acquire.length))),
      (result) => (isGrant(result) ? grantOf(program.exports, result) : undefined),
    )
    if (!ok) yield* note(`acquire threw ${messageOf(value)}`)
    return ok ? (value as RealGrant | undefined) : undefined
  },

  *release(me: Me, { value }: RealGrant): Process<ReleaseOutcome> {
    const { ok, value: answer } = yield* callProgram(me, me.session.program, ({ release }) =>
      release?.(value),
    )
    if (!ok) yield* note(`release threw ${messageOf(answer)}`)
    // Many libraries return whether there was a lock to release.
    return !ok ? 'unknown' : answer === false || answer === 0 ? 'not-held' : 'ok'
  },
})
