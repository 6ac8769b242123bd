/** commits-first: a lock that protects a transaction is released only after the commit. */

import { isPlainLock } from '../../plan/lock-setup.ts'
import { isDelay, RACE_MS } from '../hindrances.ts'
import { HINTS } from '../hints.ts'
import { ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

export const commitsFirst: Rule = {
  name: 'commits-first',
  demand: 'the commit must be answered before the lock is released',
  lostGrant({ setup, measured, spans, facts }, { end, hold, revoked, excuse }) {
    const { releasingMs = Infinity, hasFailed = false } = hold
    const isInTransaction = setup.algorithm.realCode?.hooks.transaction !== undefined
    if (!isPlainLock(measured) || !isInTransaction || end !== 'own' || hasFailed) return undefined
    const commit = facts.find((one) => one.kind === 'store-written' && one.hold === hold.name)
    if (revoked.atMs < releasingMs || (commit?.atMs ?? 0) <= revoked.atMs) return undefined
    // After an error or a timeout, a client cannot know whether its commit is still under way.
    const isPrompt = revoked.atMs - releasingMs < RACE_MS
    const hasWaited = !spans.every(
      ({ fault }) => fault.kind === 'pause' || (isPrompt && isDelay(fault)),
    )
    if (excuse !== undefined && hasWaited) return undefined
    return {
      name: 'early-release',
      way: 'early-release',
      ...ownRequests(hold, 'release', commit?.atMs),
      text: `${hold.client} releases the lock before its transaction commits`,
      hint: HINTS.commitFirst,
    }
  },
}
