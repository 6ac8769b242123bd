/** The steps of a run as lines: a time, a mark and a sentence each, and for a request its reply and its effect. */

import { distinctTimes, withUnbrokenTimes } from '../../engine/plan/time-words.ts'
import { listed } from '../../engine/plan/wrap.ts'
import type { ShownStep } from '../../explain/story/steps.ts'
import { signed } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { countOf } from '#checkers'
import { hanging, indented, labelled, plainPaint, same } from './style.ts'
import type { Style } from './style.ts'

export interface StepsInput {
  readonly steps: readonly ShownStep[]
  /** The sign of the violation, and the harm if no step shows it. */
  readonly sign?: Sign | undefined
  readonly harm?: string | undefined
  /** How many events are not shown, and whether `--full` of this command shows them. */
  readonly leftOut?: number
  readonly hasFull?: boolean | undefined
  /** How many of these are releases, if the grants would seem to overlap without them. */
  readonly releasesLeftOut?: number
  /** The file that the report names anyway, so that its lines need only their numbers. */
  readonly file?: string | undefined
  /** Whether the steps name the nodes of peers. */
  readonly namesPeers?: boolean
}

const TIME_COLUMNS_MIN = 5

const leftOutText = ({ leftOut = 0, releasesLeftOut = 0, hasFull = false }: StepsInput): string => {
  const others = leftOut - releasesLeftOut
  const events =
    releasesLeftOut > 0
      ? `the releases and ${countOf(others, 'other event')}`
      : countOf(leftOut, hasFull ? 'more event' : 'event')
  return hasFull ? `--full shows ${events}` : `${events} left out`
}

const headOf = (input: StepsInput, style: Style): string => {
  const { steps, sign, harm, leftOut = 0, namesPeers = false } = input
  const hasHarm = harm !== undefined || steps.some(({ isHarm }) => isHarm)
  const marks = [
    ...(steps.some(({ isFault }) => isFault) ? [`${style.glyphs.fault} is an injected fault`] : []),
    ...(sign && hasHarm
      ? [`${signed(sign, { ...style, paint: plainPaint })} is the violation`]
      : []),
  ]
  return [
    ...(leftOut > 0 ? [leftOutText(input)] : []),
    ...(marks.length > 0 ? [marks.join(', ')] : []),
    ...(namesPeers ? ['node 0 is client-1 in plans'] : []),
  ].join('; ')
}

/** The line above the steps, which explains their marks. */
export const legendLines = (input: StepsInput, style: Style): readonly string[] =>
  labelled('steps:', headOf(input, style), style, style.paint.dim).map((line) => line.trimEnd())

const placeText = (line: string, file: string | undefined): string => {
  const [, name, number] = /^(.+):(\d+)$/.exec(line) ?? []
  return name !== undefined && `/${file}`.endsWith(`/${name}`) ? `line ${number}` : line
}

/** A line may break between two fields, but not between a name and its value. */
const unbroken = (text: string): string => text.replaceAll(/ (?==)|(?<=\w:|=|\bnode) /g, '\u00A0')

/** The legend, and each step behind its time. */
export const stepLines = (input: StepsInput, style: Style): readonly string[] => {
  const { steps, sign = 'unsafe', harm, file } = input
  const { paint, glyphs } = style
  if (steps.length === 0) return labelled('steps:', 'no events to show', style, paint.dim)
  const times = distinctTimes(steps.map(({ atMs }) => atMs))
  const columns = Math.max(TIME_COLUMNS_MIN, ...times.map(({ length }) => length))
  const lead = (time: string, mark: string): string =>
    `${paint.dim(time.padStart(columns + 1))} ${mark} `
  const below = (text: string, colour = same) =>
    indented(columns + 6, withUnbrokenTimes(text), style, colour)
  const lines = steps.flatMap(({ text, request, effects = [], isFault, isHarm }, index) => {
    const mark = isHarm ? signed(sign, style) : isFault ? paint.warn(glyphs.fault) : ' '
    const label = lead(times[index] ?? '', mark)
    if (request === undefined) {
      const colour = isHarm ? paint.strong : isFault ? paint.warn : same
      const together = effects.join('; ')
      const fits = columns + 6 + together.length <= style.columns
      return [
        ...hanging(label, text, style, colour),
        ...(fits && together !== '' ? [together] : effects).flatMap((one) =>
          below(unbroken(one), paint.dim),
        ),
      ]
    }
    const { line, command, reply, remarks = [], effect, commands } = request
    const details = [...(line === null ? [] : [placeText(line, file)]), ...remarks]
    const sent = `${text} ${command}${details.length === 0 ? '' : ` (${listed(details, ';')})`}`
    const whole = hanging(label, `${sent} → ${reply}`, style)
    const result = effect === undefined ? [] : [effect]
    return [
      ...(whole.length === 1
        ? [...whole, ...result.flatMap((one) => below(one))]
        : [...hanging(label, sent, style), ...below([`→ ${reply}`, ...result].join('; '))]),
      ...(commands ? below(`it ran: ${commands.join('; ')}`, paint.dim) : []),
    ]
  })
  return [
    ...legendLines(input, style),
    ...lines,
    ...(harm === undefined
      ? []
      : hanging(lead('', signed(sign, style)), `result: ${harm}`, style, paint.strong)),
  ]
}
