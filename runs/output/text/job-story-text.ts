/** The rows of an operation as text: time, job, request with its result, and the line of the code at the right edge. */

import { numeral } from '#checkers'
import { briefRequest } from '../../engine/plan/job-words.ts'
import { wrap } from '../../engine/plan/wrap.ts'
import type { Row } from '../../explain/story/rows.ts'
import type { Story } from '../../explain/story/story.ts'
import { signed } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { plainPaint, printable, roomBehind, same } from './style.ts'
import type { Style } from './style.ts'

/** In a short story, a result keeps so many characters however long its request is. */
const RESULT_MIN = 20
const WRITE_RESULT_MIN = 12

const cut = (text: string, max: number): string =>
  text.length > max ? `${text.slice(0, max - 1).trimEnd()}…` : text

const timesText = ({ times }: Row): string => (times === 1 ? '' : ` (${numeral(times)} times)`)

/** One line. Only faults, the verdict and writes by SQL or MULTI may take more, because each of their words may matter. */
const briefText = (row: Row, room: number): string => {
  const { request, kind } = row
  const isCut =
    kind === 'job-ended' ||
    (kind === 'fault-began' && row.text.slice(0, room - 12).includes(' before '))
  if (request === undefined) return cut(row.text, isCut ? room : 3 * room)
  const { text, remark, effect, to } = request
  const tail = `${remark && ` (${remark})`}${timesText(row)}`
  const rest = room - tail.length - ' → '.length
  const kept = Math.min(request.result.length, effect === 'reads' ? RESULT_MIN : WRITE_RESULT_MIN)
  const max = Math.max(RESULT_MIN, rest - kept)
  const mayWrap = effect !== 'reads' && (to.startsWith('database') || text.startsWith('MULTI'))
  const asked = briefRequest(text, max, mayWrap ? max + Math.floor(0.7 * room) : max)
  const wrapped = RESULT_MIN * (request.result.startsWith('error') ? 2 : 1)
  return `${asked} → ${cut(request.result, asked.length > max ? wrapped : Math.max(kept, rest - asked.length))}${tail}`
}

const fileOf = (source: string): string => source.replace(/:\d+$/, '')

const commonestFile = (rows: readonly Row[]): string | undefined => {
  const counts = new Map<string, number>()
  for (const file of rows.flatMap(({ source }) => (source ? fileOf(source) : [])))
    counts.set(file, (counts.get(file) ?? 0) + 1)
  return [...counts].sort(([, one], [, other]) => other - one)[0]?.[0]
}

const atEdge = (text: string, taken: number, { columns }: Style): string =>
  text && ` ${text}`.padStart(columns - taken)

/** The head of the table, and the lines of each row. Where lines are short of room, the head names the commonest file. */
export const jobTableOf = (
  { rows, nodes, leftOut }: Story,
  style: Style,
  signOf: (row: Row) => Sign | undefined,
) => {
  const { paint, glyphs } = style
  const timeOf = ({ atMs }: Row): string => numeral(Math.floor(atMs))
  const timeColumns = rows.reduce((most, row) => Math.max(most, timeOf(row).length), 2)
  const leadColumns = timeColumns + 3
  const nameOf = ({ actor }: Row): string =>
    actor && `${printable(actor)} `.padEnd('job 10 '.length)
  const roomOf = (row: Row, source = ''): number =>
    roomBehind(leadColumns + nameOf(row).length + (source ? source.length + 1 : 0), style)
  const isBrief = leftOut !== undefined
  const file = commonestFile(rows)
  const isInFile = ({ source = '' }: Row): boolean => fileOf(source) === file
  const isTight = rows.some((row) => isInFile(row) && row.text.length > roomOf(row, row.source))
  const sourceOf = (row: Row): string =>
    printable(row.source ?? '').replace(isTight && isInFile(row) ? /.*(?=:)/ : /.*\//, '')
  const signs = new Set(rows.flatMap((row) => signOf(row) ?? []))
  const legend = [
    ...(rows.some(({ tone }) => tone === 'fault') ? [`${glyphs.fault} fault`] : []),
    ...[...signs].map((sign) => `${signed(sign, { ...style, paint: plainPaint })} violation`),
    ...(leftOut ? [`${numeral(leftOut)} of ${numeral(leftOut + rows.length)} rows left out`] : []),
  ]
  const title = `${'ms'.padStart(timeColumns)}${legend.length > 0 ? `   (${legend.join(', ')})` : ''}`
  const path = printable(isTight ? (file ?? '') : '')
  const shownPath = title.length + path.length < style.columns ? path : path.replace(/.*\//, '')
  return {
    leadColumns,
    head: title + atEdge(shownPath, title.length, style),
    linesOf(row: Row, sign: Sign | undefined): string[] {
      const { tone, client } = row
      const [name, source] = [nameOf(row), sourceOf(row)]
      const room = roomOf(row, source)
      const tint = { fault: paint.warn, quiet: paint.dim, plain: sign ? paint.strong : same }[tone]
      const mark = sign ? signed(sign, style) : tone === 'fault' ? tint(glyphs.fault) : ' '
      const colour = nodes.findIndex((node) => node.name === client && node.role === 'client')
      const lead = `${timeOf(row).padStart(timeColumns)} ${mark} ${colour < 0 ? name : paint.client(colour, name)}`
      const indent = leadColumns + name.length
      const text = isBrief ? briefText(row, room) : row.text + timesText(row)
      return wrap(printable(text), room).map((line, index) =>
        index === 0
          ? `${lead}${tint(line)}${paint.dim(atEdge(source, indent + line.length, style))}`
          : `${' '.repeat(indent)}${tint(line)}`,
      )
    },
  }
}
