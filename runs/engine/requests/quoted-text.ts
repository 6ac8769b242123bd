/** A request in the words of its protocol: `EVAL <script> 1 lock bcfe… 10000`. */

import { withoutMiddleWords } from '../plan/wrap.ts'
import { requestText } from './message-rows.ts'

const LONG_ID = /\b(?!\d+\b)([\da-f]{4})[\da-f-]{16,}…?/g

/** The words for the fields that hold a number. Other commands than SET take it without any. */
const OPTIONS = new Map([
  ['pxMs', 'PX'],
  ['exSeconds', 'EX'],
  ['pxAtMs', 'PXAT'],
  ['by', ''],
])

const KEYS_MAX = 3

const wordsOf = (body: unknown): readonly unknown[] => {
  const {
    op,
    keys,
    args,
    requests,
    timeoutMs,
    end,
    name = '<script>',
    script = name,
  } = (body ?? {}) as Record<string, unknown>
  if (typeof op !== 'string') return [requestText(body)]
  // The server keeps only the name of a command whose arguments it rejects.
  if (op === 'wrong' && typeof name === 'string') return [name.toUpperCase(), '…']
  // One command with several fields or members.
  if (op === 'together' && Array.isArray(requests)) {
    const [first = [], ...more] = requests.map(wordsOf)
    return [...first, ...more.flatMap((words) => words.slice(words[1] === first[1] ? 2 : 1))]
  }
  if (op === 'blpop' && Array.isArray(keys))
    return [end === 'right' ? 'BRPOP' : 'BLPOP', ...keys, Number(timeoutMs) / 1_000]
  if (Array.isArray(keys) && Array.isArray(args)) {
    const shown: readonly unknown[] = keys.length > KEYS_MAX ? [keys[0], '…'] : keys
    return [op.toUpperCase(), script, keys.length, ...shown, ...args]
  }
  // The options of SET come last, wherever the request has them.
  const ordered = op === 'set' ? { op, key: '', value: '', ...(body as object) } : body
  const [, ...rest] = requestText(ordered).split(' ')
  const words =
    op === 'set'
      ? rest.map((word) => OPTIONS.get(word) ?? word)
      : rest.filter((word) => !OPTIONS.has(word))
  return [op.toUpperCase(), ...words]
}

const LENGTH_MAX = 280

/** Words as one line, with random values shortened. */
export const spokenWords = (words: readonly unknown[]): string => {
  const text = words.join(' ').replaceAll(LONG_ID, '$1…').replaceAll(/\s+/g, ' ').trim()
  return withoutMiddleWords(text, LENGTH_MAX)
}

export const quotedText = (body: unknown): string => spokenWords(wordsOf(body))
