/** The repairs of defects that depend on the server, or on what carries the lock. */

import { isRealCode } from '#algorithms'
import { commitsUnsafely } from '../diagnosis/planned-backend.ts'
import type { PlannedBackend } from '../diagnosis/planned-backend.ts'
import { observe } from '../diagnosis/observe-run.ts'
import type { CheckTarget } from '../diagnosis/observe-run.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { HINTS } from '../../engine/endings/hints.ts'
import type { Hint } from '../../engine/endings/hints.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { TracedRequest } from '../../engine/requests/traced-requests.ts'

/** A defect, with all requests of its run. */
interface Defect {
  readonly target: CheckTarget
  readonly plan: Plan
  readonly ending: Ending
  readonly backend: PlannedBackend
  readonly requests: readonly TracedRequest[]
}

const sends = ({ requests }: Defect, pattern: RegExp): boolean =>
  requests.some(({ shape }) => pattern.test(shape))

const needsPooler = ({ target, plan, backend }: Defect): boolean => {
  const services = { ...plan.services, sql: { ...plan.services['sql'], pooler: 'none' } }
  return backend.isPooled && observe(target, { ...plan, services }).verdict === 'held'
}

const hasSequenceCache = ({ target }: Defect): boolean =>
  isRealCode(target.runner.algorithm) &&
  /\bcache +(?!1\b)\d/i.test(JSON.stringify(target.runner.algorithm.services?.({}) ?? {}))

const onPostgres = (defect: Defect): Hint | undefined => {
  const { target, plan, ending, backend } = defect
  if (sends(defect, /advisory.lock/i) && needsPooler(defect)) return HINTS.avoidPooler
  switch (ending.rule) {
    case 'tokens-grow':
      if (commitsUnsafely(target.runner, plan)) return HINTS.waitForCommit
      if (ending.way === 'token-order' && hasSequenceCache(defect)) return HINTS.noSequenceCache
      return backend.isOfSession && sends(defect, /begin|start transaction|nextval/i)
        ? HINTS.commitToken
        : undefined
    case 'server-clock':
      return HINTS.postgresClock
    case 'leaves-nothing':
      return backend.isOfSession && ending.breach?.hint !== undefined
        ? HINTS.closeAfterError
        : undefined
    default:
      return ending.way === 'idle-connection' ? HINTS.noIdleTimeout : undefined
  }
}

const onRedis = (defect: Defect): Hint | undefined => {
  const { ending, backend } = defect
  if (ending.rule === 'server-clock') return HINTS.redisClock
  const countsApart = ending.way === 'token-order' && sends(defect, /^incr/)
  return countsApart && !backend.hasManyPrimaries ? HINTS.countInScript : undefined
}

export const findServerHint = (defect: Defect): Hint | undefined => {
  const { server } = defect.backend
  if (server === 'postgres') return onPostgres(defect)
  return server === 'redis' || server === 'upstash' ? onRedis(defect) : undefined
}
