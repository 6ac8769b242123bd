/** A request as its author wrote it: `EVAL <script> 1 lock bcfe… 10000`. */

import { requestText } from './message-rows.ts'

const LONG_ID = /\b([\da-f]{4})[\da-f-]{16,}…?/g

const OPTIONS_OF_SET = { pxMs: 'PX', exSeconds: 'EX', pxAtMs: 'PXAT' } as const

const wordsOf = (body: unknown): readonly unknown[] => {
  const { op, keys, args, script = '<script>' } = (body ?? {}) as Record<string, unknown>
  if (typeof op !== 'string') return [requestText(body)]
  if (Array.isArray(keys) && Array.isArray(args))
    return [op.toUpperCase(), script, keys.length, ...keys, ...args]
  const [, ...rest] = requestText(body).split(' ')
  return [
    op.toUpperCase(),
    ...rest.map((word) =>
      Object.hasOwn(OPTIONS_OF_SET, word) ? Reflect.get(OPTIONS_OF_SET, word) : word,
    ),
  ]
}

const LENGTH_MAX = 220

/** The text of a request, with random values shortened. */
export const quotedText = (body: unknown): string => {
  const text = wordsOf(body).join(' ').replaceAll(LONG_ID, '$1…')
  const half = LENGTH_MAX / 2
  return text.length <= LENGTH_MAX ? text : `${text.slice(0, half)} … ${text.slice(-half)}`
}
