/** The evidence of a defect as lines: its steps, with each deciding request and its effect. */

import { distinctTimes } from '../../engine/plan/time-words.ts'
import { listed } from '../../engine/plan/wrap.ts'
import type { Evidence } from '../../engine/requests/evidence.ts'
import { hanging, indented, printable } from './style.ts'
import type { Style } from './style.ts'

type Quote = NonNullable<Evidence[number]['request']>

const effectTexts = ({ heldBefore, heldAfter }: Quote): readonly string[] => {
  if (heldBefore === null) return []
  return heldBefore === heldAfter
    ? [`before and after: ${heldBefore}`]
    : [listed([`before: ${heldBefore}`, `after: ${heldAfter}`], ';')]
}

/** Each step behind its time. */
export const evidenceLines = (
  evidence: Evidence | undefined,
  style: Style,
  showsEffects = true,
): readonly string[] => {
  const { dim, strong } = style.paint
  const steps = evidence ?? []
  const times = distinctTimes(steps.map(({ atMs }) => atMs))
  const columns = 2 + Math.max(...times.map(({ length }) => length))
  return steps.flatMap(({ text, request }, index) => {
    const time = dim(`${times[index]?.padStart(columns)}  `)
    if (request === undefined) return hanging(time, text, style)
    const { line, command, reply, commands } = request
    const [head, quote] = [`${text}${line === null ? '' : ` (${line})`}:`, `${command} → ${reply}`]
    const details = [
      ...(showsEffects ? effectTexts(request) : []),
      ...(commands ? [`ran: ${commands.join('; ')}`] : []),
    ]
    return [
      ...(hanging(time, `${head} ${quote}`, style).length === 1
        ? [`${time}${printable(head)} ${strong(printable(quote))}`]
        : [...hanging(time, head, style), ...indented(columns + 4, quote, style, strong)]),
      ...details.flatMap((detail) => indented(columns + 4, detail, style)),
    ]
  })
}
