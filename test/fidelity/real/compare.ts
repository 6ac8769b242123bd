/** Compares the commands that real and simulated servers received, for each connection, without random values. */

import type { Conversation } from './link.ts'

/** Identifiers, hashes, times and other numbers with many digits. */
const RANDOM = /^(?:(?:\w+:)?[0-9a-f-]{16,}|\d{12,}|0\.\d{8,}|[\w+/]{20,}={0,2})$/i

/** Part of the server's address that clients report. Real servers run on this machine. */
const ADDRESS = /^(?:internal|external)-ip$/

/** One line for each command. Random values are numbered in the order in which they appear. */
const textOf = (conversation: Conversation): string => {
  const values: string[] = []
  const shown = (word: string, index: number, words: readonly string[]): string => {
    const isHash = index === 1 && /^evalsha$/i.test(words[0] ?? '')
    if (ADDRESS.test(word)) return '<address>'
    if (isHash || !RANDOM.test(word)) return word.replace(/\s+/g, ' ').trim().slice(0, 60)
    if (!values.includes(word)) values.push(word)
    return `<value ${values.indexOf(word) + 1}>`
  }
  return conversation.map((words) => words.map(shown).join(' ')).join('\n')
}

/** The differences, as lines; none if each connection there has an equal one here. */
export const differenceOf = (
  real: readonly Conversation[],
  simulated: readonly Conversation[],
): readonly string[] => {
  const rest = simulated.map(textOf)
  const alone = real.map(textOf).filter((text) => {
    const place = rest.indexOf(text)
    if (place >= 0) rest.splice(place, 1)
    return place < 0
  })
  const shown = (who: string, texts: readonly string[]): readonly string[] =>
    texts.flatMap((text) => [`only ${who} servers received:`, ...text.split('\n')])
  return [...shown('real', alone), ...shown('simulated', rest)]
}
