/** one-holder: `acquire` succeeds only if it has taken a free lock, or a free permit of a semaphore. */

import { givesOf } from '#algorithms'
import { isClient } from '../../plan/lock-setup.ts'
import type { FailedRun, Revoked } from '../failed-run.ts'
import { serverFailure } from '../failed-run.ts'
import { HINTS } from '../hints.ts'
import { isTakeover, isUnlockRepeated, tooEarlyWords } from '../lost-grant.ts'
import type { LostGrant } from '../lost-grant.ts'
import { ownRequests, requestBehind } from './rule.ts'
import type { Broken, Rule } from './rule.ts'
import { holdRecordsAt } from '../hold-records.ts'

const withoutGrant = (run: FailedRun, { hold, usedMs }: LostGrant): Broken => {
  const { client, askedMs, enteredMs = usedMs } = hold
  const isRepeated = [...holdRecordsAt(run.facts, askedMs).values()].some(
    (one) => one.client === client && one.hasFailed === true && one.left?.atMs === enteredMs,
  )
  if (isRepeated) {
    return {
      name: 'without-lock',
      way: 'repeated-without-it',
      ...ownRequests(hold, 'acquire', usedMs),
      text: `${client} repeats its failed work without the lock`,
      hint: HINTS.passErrorOn,
    }
  }
  return {
    name: 'without-lock',
    way: 'never-had-it',
    ...ownRequests(hold, 'acquire', usedMs),
    text: `${client} works without the lock`,
  }
}

/** An attempt that replaces a valid grant by its own. */
const takenOver = (run: FailedRun, revoked: Revoked): Broken | undefined => {
  const request = requestBehind(run, revoked)
  const { by, client, stage } = request
  if (stage !== 'acquire' || !isClient(by) || !isTakeover(run, revoked)) return undefined
  const text = `${by} takes the lock of ${client} ${tooEarlyWords(run)}`
  return { name: 'ends-other', way: 'taken-early', ...request, text }
}

const SHARING = {
  intent: 'readers are meant to hold it together',
  inModel: '`shared: true` in the result of `gives`, and in the grant of a reader',
}

/** Whether the lock may be a read/write lock that does not say so. */
const mayShare = ({ setup: { algorithm, parameters }, plan }: FailedRun): boolean =>
  plan.faults.length === 0 && givesOf(algorithm, parameters).shared === undefined

const grantedTwice = (run: FailedRun, { hold, usedMs }: LostGrant): Broken => ({
  name: 'granted-twice',
  way: 'granted-twice',
  ...ownRequests(hold, 'acquire', usedMs),
  hold: run.facts.filter((one) => one.kind === 'granted').findLast(({ atMs }) => atMs <= usedMs)
    ?.hold,
  text: `two clients get the lock at once, although no server has ${serverFailure(run, usedMs) ? 'lost it' : 'failed'}`,
  declaration: mayShare(run) ? SHARING : undefined,
})

export const oneHolder: Rule = {
  name: 'one-holder',
  demand: 'acquire may succeed only if it has taken a free lock',
  lostGrant(run, lost) {
    const { end, revoked, excuse } = lost
    const { grantedMs = 0, enteredMs = 0 } = lost.hold
    if (excuse !== undefined) return undefined
    if (end === 'foreign') return takenOver(run, revoked)
    if (end === 'standing' || end === 'lost') return grantedTwice(run, lost)
    // An attempt that removes its own grant has failed.
    const hasFailed =
      end === 'own' &&
      revoked.by?.activity === 'acquiring' &&
      !isUnlockRepeated(run, revoked) &&
      (requestBehind(run, revoked).stage === 'acquire' || grantedMs > enteredMs)
    return end === 'never-granted' || hasFailed ? withoutGrant(run, lost) : undefined
  },
}
