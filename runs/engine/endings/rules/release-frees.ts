/** release-frees: if no fault disturbs a release, it frees the lock or shortens its lease, even if the work has failed. */

import { isPlainLock } from '../../plan/lock-setup.ts'
import { callsWork } from '../failed-run.ts'
import { demandsHandOver, wasHindered } from '../kept-grant.ts'
import { ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

const WAYS = {
  ok: 'still-counted',
  'not-held': 'release-missed',
  unknown: 'release-failed',
} as const

const STAYING = {
  intent: 'the lock is meant to stay until it expires',
  inModule: 'staysAfterRelease: true',
  inModel: 'staysAfterRelease: true',
}

export const releaseFrees: Rule = {
  name: 'release-frees',
  demand: 'a release must free the lock',
  longWait(run, { blocker, endMs }) {
    if (blocker?.releasingMs === undefined) return undefined
    const { client, left, hasFailed = false } = blocker
    const isHandOver = demandsHandOver(run)
    // The error that has ended the work does not disturb the release.
    const { releasingMs } = blocker
    const isOver =
      hasFailed &&
      run.spans.every(({ fault, toMs }) => fault.kind === 'refuse' && toMs <= releasingMs)
    if (!isHandOver && !isOver && wasHindered(run, blocker)) return undefined
    const outcome = left?.kind === 'released' ? left.outcome : 'unknown'
    return {
      name: 'not-released',
      way:
        hasFailed && (callsWork(run) || !isPlainLock(run.measured))
          ? 'kept-after-failure'
          : WAYS[outcome],
      ...ownRequests(blocker, 'release', endMs),
      text: `the lock stays with ${client} after its ${hasFailed ? 'work has failed' : 'release'}`,
      declaration: isHandOver && !hasFailed ? STAYING : undefined,
    }
  },
}
