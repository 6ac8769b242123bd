/** tokens-grow: a later grant has a higher fencing token, unless the servers have lost data. */

import type { Ending } from '../endings.ts'
import { UNTESTED_HINTS } from '../hints.ts'
import { holdRecordsAt } from '../hold-records.ts'
import { defectBy, ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

const SAME_TOKEN = {
  name: 'same-token',
  way: 'same-token',
  text: 'two acquisitions get the same fencing token, so the store accepts both',
  hint: UNTESTED_HINTS.tokenWithLock,
} as const

export const tokensGrow: Rule = {
  name: 'tokens-grow',
  demand: 'a later grant must have a higher token',
  wrongTokens({ facts }) {
    const holds = [...holdRecordsAt(facts, Infinity).values()]
      .flatMap(({ token, grantedMs, ...hold }) =>
        token === undefined || grantedMs === undefined ? [] : { ...hold, token, grantedMs },
      )
      .sort((one, other) => one.grantedMs - other.grantedMs)
    for (const [index, first] of holds.entries()) {
      const later = holds.slice(index + 1)
      // Readers have no order among themselves, so a writer is compared with each of them.
      const rivals = holds.some(({ isShared }) => isShared)
        ? later.filter(({ isShared }) => !(isShared === true && first.isShared === true))
        : later.slice(0, 1)
      const next = rivals.find(({ token }) => token <= first.token)
      if (next === undefined) continue
      const requests = ownRequests(
        first,
        'acquire',
        Math.max(first.enteredMs ?? 0, next.enteredMs ?? 0),
      )
      if (next.token === first.token) return { ...SAME_TOKEN, ...requests }
      const text = `${first.client} gets the token ${first.token}, and the later grant of ${next.client} gets ${next.token}`
      return { name: 'token-order', way: 'token-order', ...requests, text, hint: SAME_TOKEN.hint }
    }
    return undefined
  },
}

/** The defect if a store that checks every token has let two holds interfere. */
export const sameToken = (hold: string | undefined): Ending =>
  defectBy(tokensGrow, { ...SAME_TOKEN, hold, stage: 'acquire' })
