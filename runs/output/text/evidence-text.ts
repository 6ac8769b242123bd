/** The evidence of a defect as lines: its steps, with each deciding request and its effect. */

import { roundedDuration } from '../../engine/plan/fault-words.ts'
import { listed } from '../../engine/plan/wrap.ts'
import type { Evidence } from '../../engine/requests/evidence.ts'
import { hanging, indented } from './style.ts'
import type { Style } from './style.ts'

type Quote = NonNullable<Evidence[number]['request']>

const effectTexts = ({ heldBefore, heldAfter }: Quote): readonly string[] => {
  if (heldBefore === null) return []
  return heldBefore === heldAfter
    ? [`before and after: ${heldBefore}`]
    : [listed([`before: ${heldBefore}`, `after: ${heldAfter}`], ';')]
}

/** Each step behind its time. */
export const evidenceLines = (evidence: Evidence | undefined, style: Style): readonly string[] => {
  const { dim, strong } = style.paint
  const steps = evidence ?? []
  const columns = 2 + Math.max(...steps.map(({ atMs }) => roundedDuration(atMs).length))
  return steps.flatMap(({ atMs, text, request }) => {
    const time = dim(`${roundedDuration(atMs).padStart(columns)}  `)
    if (request === undefined) return hanging(time, text, style)
    const { line, command, reply } = request
    return [
      ...hanging(time, `${text}${line === null ? '' : ` (${line})`}:`, style),
      ...indented(columns + 4, `${command} → ${reply}`, style, strong),
      ...effectTexts(request).flatMap((effect) => indented(columns + 4, effect, style)),
    ]
  })
}
