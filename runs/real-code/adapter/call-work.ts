/** Runs code of the module as the work of a hold, and notices if it fails or makes no progress. */

import { mark, note, receive } from '#sim'
import type { Process } from '#sim'
import { WORK_THREW } from '../../engine/endings/hold-records.ts'
import { POOL_CONNECTION } from '../../engine/endings/rules/work-ends.ts'
import { messageOf } from './running-module.ts'
import type { CallResult, ProgramClient, RealGrant } from './running-module.ts'

/** Work is blocked if it has no timer, and begins nothing new for this long beyond its usual time. */
const BLOCKED_MS = 5_000

/** The errors of pg, knex, Prisma and Sequelize if a pool has no free connection in time. */
const POOL_TIMEOUT =
  /timeout exceeded when trying to connect|Timeout acquiring a connection|Timed out fetching a new connection|Operation timeout$/

/** Calls a part of the work. `usualMs` is how long it takes for a client that is alone. */
export function* callWork(
  me: ProgramClient,
  held: RealGrant,
  work: () => unknown,
  usualMs = 0,
): Process<CallResult> {
  const { nodeProcess } = me.session.program
  const { hold } = me.origin()
  const isCalm = me.job?.isCalm === true
  const results = me.machine.mailbox<CallResult>()
  const call = nodeProcess.call(me.origin(), work, [], (ok, value) => results.put({ ok, value }))
  if (held.called !== undefined) Object.assign(call.frame, { stores: held.called.stores })

  let patienceMs = isCalm ? usualMs + BLOCKED_MS : Infinity
  let result = yield* receive(results, patienceMs)
  while (result === undefined) {
    const begun = call.waits.length
    result = yield* receive(results, patienceMs)
    if (result !== undefined || call.waits.length > begun || nodeProcess.hasTimerOf(call)) continue
    const [on = 'a promise that nothing settles'] = call.waits.flatMap((wait) => wait() ?? [])
    yield* mark({ kind: 'work-blocked', hold, on, timedOut: false })
    patienceMs = Infinity
  }
  if (result.ok) return result

  held.outcome = result
  const message = messageOf(result.value)
  if (isCalm && POOL_TIMEOUT.test(message))
    yield* mark({ kind: 'work-blocked', hold, on: POOL_CONNECTION, timedOut: true })
  yield* note(`${WORK_THREW}${message}`)
  return result
}

/** The module's own critical section. */
export const ownWork = (usualMs: number | undefined) =>
  function* (me: ProgramClient, held: RealGrant): Process {
    const given = held.called?.given ?? [held.value]
    const work = () => me.session.program.exports['work']?.(...given)
    held.outcome = yield* callWork(me, held, work, usualMs)
  }
