/** What a server answered to a job, with its values: `1000`, `1 row`, `200 {"id":7}`. */

import { countOf } from '#checkers'
import { fromBytes } from '#sim'
import { spokenWords } from '../../../engine/requests/quoted-text.ts'

type Fields = Readonly<Record<string, unknown>>

/** A saved trace may have anything where a list belongs. */
const listIn = <Item = Fields>(value: unknown): readonly Item[] =>
  Array.isArray(value) ? value : []

const BOOLEAN_OID = 16

/** Values that the statement itself names, such as the id, come last, where a short line cuts them. */
const rowText = (cells: readonly unknown[], fields: readonly Fields[], asked: string): string => {
  const values = cells.map((cell, at) =>
    fields[at]?.['oid'] === BOOLEAN_OID && cell !== null ? `${cell === 't'}` : String(cell) || 'ok',
  )
  if (values.length === 1) return values.join()
  const names = fields.map((field) => String(field?.['name']))
  // TypeORM puts the name of the table before each.
  const [prefix = ''] = /^[^_]+_/.exec(names[0] ?? '') ?? []
  const skipped = names.every((name) => name.startsWith(prefix)) ? prefix.length : 0
  const pairs = values.map((value, at) => `${names[at]?.slice(skipped).concat('=') ?? ''}${value}`)
  const known = (pair: string): number => Number(asked.replaceAll(/[ ']/g, '').includes(pair))
  return pairs.sort((one, other) => known(one) - known(other)).join(' ')
}

const sqlResult = (answers: readonly Fields[], asked: string): string => {
  const all = (type: string) => answers.filter((one) => one?.['type'] === type)
  const error = all('report').find(({ severity }) => severity === 'ERROR' || severity === 'FATAL')
  if (error !== undefined) return `error: ${String(error['text'])}`
  const fields = listIn(all('fields').at(-1)?.['fields'])
  const rows = all('row').map(({ cells }) => rowText(listIn(cells), fields, asked))
  if (rows.length > 0) return `${rows.length > 1 ? `${rows.length} rows: ` : ''}${rows.join(', ')}`
  const tag = String(all('complete').at(-1)?.['tag'])
  const [count] = /\d+$/.exec(tag) ?? []
  if (count !== undefined) return countOf(Number(count), 'row')
  return tag === 'ROLLBACK' && /^commit/i.test(asked) ? tag : 'ok'
}

const valueText = (value: unknown, asked: string): string => {
  if (typeof value === 'string') return value
  if (typeof value !== 'object' || value === null)
    return value === undefined ? 'OK' : `${value as number}`
  if (Array.isArray(value)) return `[${value.map((one) => valueText(one, asked)).join(', ')}]`
  const { ok, code, answers, status, headers, body, value: inner } = value as Fields
  if (typeof ok === 'boolean') return ok ? valueText(inner, asked) : `error: ${String(code)}`
  if (Array.isArray(answers)) return sqlResult(answers, asked)
  if (headers === undefined) return JSON.stringify(value)
  // A Buffer in a run, and its JSON in a saved trace.
  const bytes = ArrayBuffer.isView(body)
    ? [...(body as Uint8Array)]
    : listIn<number>((body as Fields | undefined)?.['data'])
  return `${String(status)} ${fromBytes(bytes.map((byte) => String.fromCharCode(byte)).join(''))}`
}

/** `asked` is the text of the request. */
export const resultText = (reply: unknown, asked: string): string =>
  spokenWords([valueText(reply, asked)]) || "''"
