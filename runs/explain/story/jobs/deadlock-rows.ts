/** The cycle of a deadlock in a story: each statement, and what it waits for. */

import { given } from '../../../engine/plan/defaults.ts'
import { briefRequest, senderOf } from '../../../engine/plan/job-words.ts'
import { sqlReplyOf } from '../../../engine/requests/sql-text.ts'
import { does } from '../wording.ts'
import type { Step } from './job-steps.ts'
import { RANK } from './suspect-steps.ts'

const STATEMENT_MAX = 70

/** The rows before this step; none unless the server has aborted it in a deadlock. */
export const deadlockRowsOf = (
  aborted: Step,
  steps: readonly Step[],
  nameOf: (hold: string) => string,
) => {
  const { event } = aborted
  const { deadlock } = event.kind === 'reply-sent' ? sqlReplyOf(event) : {}
  // A saved trace may have anything in a reply.
  const cycle: NonNullable<typeof deadlock> = Array.isArray(deadlock)
    ? deadlock.filter(Boolean)
    : []
  return cycle.flatMap(({ hold, lock, isForeignKey, message = NaN }, at) => {
    const waiting = steps.find(({ messages }) => messages.includes(message))
    if (waiting === undefined) return []
    const { asked, text } = waiting
    const next = cycle[(at + 1) % cycle.length]?.hold ?? ''
    const blocker = next === hold ? 'itself' : nameOf(next)
    const reason = isForeignKey === true ? ', to check a foreign key' : ''
    return {
      ...does(
        nameOf(hold),
        `waits behind ${blocker} for ${lock}${reason}: ${briefRequest(text, STATEMENT_MAX)}`,
      ),
      ...given({ source: asked.source }),
      kind: 'note' as const,
      client: senderOf(asked),
      rank: RANK.fault,
    }
  })
}
