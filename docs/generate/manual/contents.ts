/** Reads the table of contents: the sections of the manual, and their pages in reading order. */

import { posix } from 'node:path'
import { lexer, walkTokens } from 'marked'
import { titleOf, wordsOf } from './headings.ts'
import { CONTENTS, README } from './pages.ts'

export interface Entry {
  readonly path: string
  /** The page's own title, because the text of its link may be part of a sentence. */
  readonly title: string
}

interface Section {
  readonly title: string
  readonly entries: readonly Entry[]
}

export interface Contents {
  /** The pages before the first section. */
  readonly front: readonly Entry[]
  readonly sections: readonly Section[]
}

/** Each heading of the second level starts a section. A page belongs to the first section that links to it. */
export const contentsOf = (markdownOf: (path: string) => string): Contents => {
  const entryOf = (path: string): Entry => ({ path, title: titleOf(markdownOf(path)) ?? path })
  const sections: { title: string; entries: Entry[] }[] = []
  const listed = new Set([README, CONTENTS])
  const front = [...listed].map(entryOf)
  void walkTokens(lexer(markdownOf(CONTENTS)), (token) => {
    if (token.type === 'heading' && token.depth === 2) {
      sections.push({ title: wordsOf([token]), entries: [] })
    }
    const section = sections.at(-1)
    const [file] = token.type === 'link' ? (/^[^:#]+\.md/.exec(token.href) ?? []) : []
    if (section === undefined || file === undefined) return
    const path = posix.join(CONTENTS, '..', file)
    if (!listed.has(path)) section.entries.push(entryOf(path))
    listed.add(path)
  })
  return { front, sections }
}
