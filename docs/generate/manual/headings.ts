/** The headings of a page in Markdown, with the anchors that GitHub gives them. */

import { lexer, walkTokens } from 'marked'
import type { Token } from 'marked'

/** The words of inline Markdown, without its signs and without the targets of its links. */
export const wordsOf = (tokens: readonly Token[]): string =>
  tokens
    .map((token) => {
      if ('tokens' in token && token.tokens !== undefined) return wordsOf(token.tokens)
      return 'text' in token && token.type !== 'html' ? String(token.text) : ''
    })
    .join('')

const headingsOf = (page: string): readonly string[] => {
  const headings: string[] = []
  void walkTokens(lexer(page), (token) => {
    if (token.type === 'heading') headings.push(wordsOf([token]))
  })
  return headings
}

/** The first heading of a page. */
export const titleOf = (page: string): string | undefined =>
  // Some pages are long, and only this line is needed.
  headingsOf(/^# .+/m.exec(page)?.[0] ?? '')[0]

/** The anchors of the headings, in order. One that is taken gets a number, as in `options-1`. */
export const anchorsOf = (page: string): readonly string[] => {
  const anchors = new Set<string>()
  for (const heading of headingsOf(page)) {
    const plain = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-')
    let anchor = plain
    for (let number = 1; anchors.has(anchor); number++) anchor = `${plain}-${number}`
    anchors.add(anchor)
  }
  return [...anchors]
}
