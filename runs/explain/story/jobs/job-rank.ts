/** Which rows of an operation a short story keeps. */

import type { Row } from '../rows.ts'
import { RANK } from './suspect-steps.ts'

/** For wrong data, and for a run without a violation. */
export const rankForData = ({ rank = RANK.aside }: Row): number | undefined =>
  rank < RANK.aside ? rank : undefined

/** For jobs that are stuck up to the row `last`: what they wait for, and who has taken it. */
export const rankForProgress = (rows: readonly Row[], last: number) => {
  const before = rows.slice(0, last + 1)
  const latest = new Map(before.flatMap((row) => (row.request ? [[row.actor, row]] : [])))
  const returned = before.flatMap(({ kind, text, actor }) =>
    kind === 'job-ended' && text.startsWith('returns') ? actor : [],
  )
  return (row: Row, index: number): number | undefined => {
    const { kind, actor, request, rank, times } = row
    if (index === last || kind === 'jobs-over') return RANK.result
    // A request that has waited in the server has its row where the wait ends.
    if (index > last) return request?.remark ? RANK.conflict : undefined
    if (rank === RANK.fault) return rank
    const distance = returned.includes(actor) ? RANK.context : 0
    if (request === undefined) return kind === 'job-ended' ? RANK.conflict + distance : undefined
    if (!actor.startsWith('job')) return undefined
    const isCause = request.effect === 'takes' || times > 1 || latest.get(actor) === row
    return (
      distance + (isCause ? RANK.cause : request.effect === 'reads' ? RANK.context : RANK.conflict)
    )
  }
}
