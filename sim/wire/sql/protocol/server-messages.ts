/** Writes the messages of PostgreSQL to its client (manual, protocol-message-formats). Bytes are one character each. */

import { toBytes } from '../../../services/utf8.ts'
import { isBinary, SERVER_VERSION } from '../../../services/sql/client-requests.ts'
import type { Answer, Cell } from '../../../services/sql/client-requests.ts'
import { bytesInHex } from '../text/values/bytes.ts'

const int16 = (value: number): string => String.fromCharCode((value >> 8) & 0xff, value & 0xff)
const int32 = (value: number): string => int16(value >> 16) + int16(value)
const text = (value: string): string => `${toBytes(value)}\0`
const message = (letter: string, content = ''): string =>
  letter + int32(content.length + 4) + content

const list = <Item>(
  items: readonly Item[],
  write: (item: Item, position: number) => string,
): string => int16(items.length) + items.map(write).join('')

const STATUS = {
  server_version: SERVER_VERSION,
  client_encoding: 'UTF8',
  DateStyle: 'ISO, MDY',
  integer_datetimes: 'on',
  standard_conforming_strings: 'on',
  TimeZone: 'UTC',
}

/** No password is asked for, so any is accepted. */
const WELCOME = [
  message('R', int32(0)),
  ...Object.entries(STATUS).map((entry) => message('S', entry.map(text).join(''))),
].join('')

const LETTERS = { parsed: '1', bound: '2', closed: '3', empty: 'I', 'no data': 'n', suspended: 's' }

const cellBytes = (cell: Cell, inBinary: boolean): string => {
  if (cell === null) return int32(-1)
  const bytes = inBinary ? bytesInHex(cell) : toBytes(cell)
  return int32(bytes.length) + bytes
}

const reportBytes = (report: Extract<Answer, { type: 'report' }>): string => {
  const { severity, code, detail, table, column, constraint } = report
  const fields = {
    S: severity,
    V: severity,
    C: code,
    M: report.text,
    D: detail,
    t: table,
    c: column,
    n: constraint,
    // postgres.js prepares a statement again if the error comes from this routine.
    R:
      code === '26000' && !report.text.startsWith('unnamed') ? 'FetchPreparedStatement' : undefined,
  }
  const content = Object.entries(fields).map(([letter, value]) =>
    value === undefined ? '' : letter + text(value),
  )
  return message(severity === 'ERROR' || severity === 'FATAL' ? 'E' : 'N', `${content.join('')}\0`)
}

export const bytesOfAnswer = (answer: Answer): string => {
  switch (answer.type) {
    case 'greeting':
      return WELCOME + message('K', int32(answer.pid) + int32(0))
    case 'parameters':
      return message('t', list(answer.oids, int32))
    case 'fields':
      // The table, the position in it, the size of the type and its modifier are left open.
      return message(
        'T',
        list(answer.fields, ({ name, oid }, at) =>
          [
            text(name),
            int32(0),
            int16(0),
            int32(oid),
            int16(-1),
            int32(-1),
            int16(Number(isBinary(answer.formats, at))),
          ].join(''),
        ),
      )
    case 'row':
      return message(
        'D',
        list(answer.cells, (cell, at) => cellBytes(cell, isBinary(answer.formats, at))),
      )
    case 'complete':
      return message('C', text(answer.tag))
    case 'report':
      return reportBytes(answer)
    case 'notification':
      return message('A', int32(answer.pid) + text(answer.channel) + text(answer.payload))
    case 'ready':
      return message('Z', answer.status)
    default:
      return message(LETTERS[answer.type])
  }
}
