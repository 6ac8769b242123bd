/** Reads the words of a report as a person would, and lists what cannot be true. */

import type { Evidence } from '../../runs/engine/requests/evidence.ts'
import type { Row } from '../../runs/explain/story/rows.ts'

/** The steps that come before their cause, or that a dead client takes. */
export const misplacedSteps = (evidence: Evidence = []): readonly string[] =>
  evidence.flatMap(({ atMs, text, request }, index) => {
    const [client] = text.split(/[ ’,]/)
    const earlier = evidence.slice(0, index)
    const isDead = earlier.some((one) => one.text === `${client} crashes`)
    const isEarly = earlier.some((one) => one.atMs > atMs)
    const acts = /^client-\d+\b.*(?: sends$| gets the lock)/.test(text)
    const refusedBefore = earlier.some(
      (one) =>
        one.atMs === atMs &&
        one.request?.heldBefore === request?.heldAfter &&
        one.request?.heldAfter === request?.heldAfter,
    )
    const takes = request?.heldBefore === 'free' && request.heldAfter !== 'free'
    return isEarly || (isDead && acts) || (takes && refusedBefore) ? text : []
  })

/** The same for the rows of a story. */
export const misplacedRows = (rows: readonly Row[]): readonly string[] =>
  rows.flatMap(({ kind, actor, atMs, sentence }, index) => {
    const earlier = rows.slice(0, index)
    const hasCause =
      kind === 'resumed' || kind === 'restarted'
        ? earlier.some((one) => one.tone === 'fault' && one.sentence.includes(actor))
        : true
    return hasCause && earlier.every((one) => one.atMs <= atMs) ? [] : sentence
  })

/** The limits that a screen offers to accept, and has no line for. */
export const unshownLimits = (screen: string): readonly string[] =>
  (/^ +(?:--accept|accepts:) (.*)/m.exec(screen)?.[1]?.match(/[\w-]+/g) ?? []).filter(
    (name) => !screen.includes(`\n  ${name} `),
  )
