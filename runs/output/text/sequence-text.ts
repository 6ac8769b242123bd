/** The sequence diagram of a run as text: a column per node, and the label of each arrow beside it. */

import { shortTime, withShortTimes, withUnbrokenTimes } from '../../engine/plan/time-words.ts'
import { wrap } from '../../engine/plan/wrap.ts'
import type {
  LaneMark,
  SequenceDiagram,
  SequenceStep,
} from '../../explain/story/sequence/sequence-data.ts'
import { marksOf } from '../../explain/story/sequence/state-at.ts'
import { repliesText, rowsOfSequence } from '../../explain/story/sequence/step-words.ts'
import { shortNamesOf } from '../../explain/story/short-names.ts'
import { indented, pageOf, roomBehind, unicodeGlyphs } from './style.ts'
import type { Style } from './style.ts'

const UNICODE = { line: '─', dashed: '┄', right: '▶', left: '◀', open: '○', waits: '┆', more: '⋮' }
const ASCII = { line: '-', dashed: '.', right: '>', left: '<', open: '?', waits: '.', more: ':' }

const signsOf = ({ glyphs }: Style) => (glyphs.acts === unicodeGlyphs.acts ? UNICODE : ASCII)

const laneSign = ({ status, health }: LaneMark, style: Style): string => {
  const { glyphs } = style
  if (health === 'paused' || health === 'down') return glyphs[health]
  const idle = health === 'cut' ? glyphs.cut : glyphs.idle
  const { believes: holds, expired, doubt } = glyphs
  return { idle, waits: signsOf(style).waits, holds, expired, doubt }[status]
}

/** Only the signs that the diagram has. */
const legendOf = ({ steps }: SequenceDiagram, marks: readonly LaneMark[], style: Style): string => {
  const { glyphs } = style
  const has = (word: string): boolean =>
    marks.some(({ status, health }) => status === word || health === word)
  const entries: readonly (readonly [boolean, string])[] = [
    [has('holds'), `${glyphs.believes} holds the lock`],
    [has('expired'), `${glyphs.expired} holds it after its lease has expired`],
    [has('doubt'), `${glyphs.doubt} in doubt`],
    [has('waits'), `${signsOf(style).waits} waits`],
    [has('paused'), `${glyphs.paused} paused`],
    [has('down'), `${glyphs.down} crashed`],
    [has('cut'), `${glyphs.cut} partitioned`],
    [steps.some(({ kind }) => kind === 'sent'), `${signsOf(style).open} not yet there`],
    [steps.some(({ kind }) => kind === 'lost'), 'x does not arrive'],
    [steps.some(({ isHarm }) => isHarm), `${glyphs.unsafe} violation`],
  ]
  return entries
    .flatMap(([isShown, text]) => (isShown ? text.replaceAll(' ', '\u00A0') : []))
    .join(', ')
}

/** `isFull`: with the retries and heartbeats that are otherwise folded. */
export const sequenceText = (
  sequence: SequenceDiagram,
  headline: string,
  isFull: boolean,
  style: Style,
): string => {
  const { lanes, steps } = sequence
  const { glyphs, paint } = style
  const signs = signsOf(style)
  const shortNames = [
    ...shortNamesOf(lanes.map(({ name }) => name.replace(/ (?=\d+$)/, '-'))).values(),
  ]
  const pitch = Math.max(...shortNames.map(({ length }) => length + 1), lanes.length > 5 ? 3 : 5)
  const rows = rowsOfSequence(sequence, () => isFull)
  const marks = marksOf(steps, lanes.length)
  const timeColumns = Math.max(
    4,
    ...new Set(rows.map(({ step }) => shortTime(steps[step]?.atMs ?? 0).length)),
  )
  const room = roomBehind(timeColumns + 2 + lanes.length * pitch, style)

  const cellsOf = (step: number): string[] =>
    (marks[step] ?? []).flatMap((mark) => [
      laneSign(mark, style),
      ...Array.from({ length: pitch - 1 }, () => ' '),
    ])
  const withArrow = (
    step: number,
    { kind, from, to }: Pick<SequenceStep, 'kind' | 'from' | 'to'>,
  ): string[] => {
    const cells = cellsOf(step)
    const [left, right] = [Math.min(...from, ...to) * pitch, Math.max(...from, ...to) * pitch]
    if (to.length > 0) cells.fill(kind === 'reply' ? signs.dashed : signs.line, left, right)
    for (const lane of from) cells[lane * pitch] = glyphs.acts
    for (const lane of to) {
      const head = lane > (from[0] ?? 0) ? signs.right : signs.left
      cells[lane * pitch] = kind === 'lost' ? 'x' : kind === 'sent' ? signs.open : head
    }
    return cells
  }
  const labelled = (
    time: string,
    first: readonly string[],
    step: number,
    text: string,
    colour = (one: string) => one,
  ) =>
    wrap(withUnbrokenTimes(text), room).map((line, index) => {
      const cells = index === 0 ? first : cellsOf(step)
      return `${paint.dim((index === 0 ? time : '').padStart(timeColumns))}  ${cells.join('')}${colour(line)}`
    })

  const lines = rows.flatMap(({ step: index, fold, isFolded }) => {
    if (isFolded && fold) return labelled(signs.more, cellsOf(index), index, fold.text, paint.dim)
    const step = steps[index] as SequenceStep
    const { atMs, kind, text, replies = [], remarks = [], sources: [source] = [], isHarm } = step
    const words = step.to.length === 0 ? withShortTimes(text) : text
    const label = `${isHarm ? `${glyphs.unsafe} ` : kind === 'fault' ? 'fault: ' : ''}${words}${source ? ` (${source})` : ''}`
    const back = {
      kind: 'reply',
      from: replies.flatMap(({ from }) => from),
      to: step.from,
    } as const
    const reply = repliesText(sequence, step)
    return [
      ...labelled(
        shortTime(atMs),
        withArrow(index, step),
        index,
        label,
        isHarm ? paint.bad : undefined,
      ),
      ...(reply === undefined ? [] : labelled('', withArrow(index, back), index, reply)),
      ...remarks.flatMap((one) =>
        labelled('', cellsOf(index), index, withShortTimes(one), paint.dim),
      ),
    ]
  })
  const names = lanes.map(
    ({ name }, lane) => `${shortNames[lane]}\u00A0=\u00A0${name.replaceAll(' ', '\u00A0')}`,
  )
  const hint = rows.some(({ isFolded }) => isFolded) ? ['', '--full shows the repeated steps.'] : []
  return pageOf([
    ...indented(0, headline, style),
    '',
    ...indented(0, names.join(', '), style, paint.dim),
    ...indented(0, legendOf(sequence, [...new Set(marks)].flat(), style), style, paint.dim),
    '',
    `${'time'.padStart(timeColumns)}  ${shortNames.map((name) => name.padEnd(pitch)).join('')}`.trimEnd(),
    ...lines,
    ...hint,
  ])
}
