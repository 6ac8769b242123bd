/** Reads pages of the documentation for their tests: code blocks with their marks, links, headings. */

// The web site is made with the same two functions.
export { anchorsOf } from '../../../docs/generate/manual/headings.ts'
export { pages } from '../../../docs/generate/manual/pages.ts'

/** A fenced block. A comment above it says how to test it: `<!-- exit 1 -->`. Another mark may follow `outside`. */
export interface Block {
  readonly language: string
  /** Its marks, by name: `exit`, `file`, `output`, `faults`, `source`, `table`, `outside`, `questions`, `install`, `edit`. */
  readonly marks: ReadonlyMap<string, string>
  readonly text: string
  /** The position of `text` in the page. */
  readonly start: number
  readonly end: number
  /** Its line, counted from 1. */
  readonly line: number
}

const marksIn = (comment: string): ReadonlyMap<string, string> => {
  const [, name = '', value = ''] = /^\s*(\w+):?\s*([^]*?)\s*$/.exec(comment) ?? []
  return name === 'outside' && value !== ''
    ? new Map([[name, ''], ...marksIn(value)])
    : new Map([[name, value]])
}

/** The fenced blocks of a page, in order. */
export const blocksOf = (page: string): readonly Block[] => {
  const pattern = /(?:^<!--((?:(?!-->)[^])*)-->\n+)?^```(\w*)\n([^]*?)^```$/gm
  return [...page.matchAll(pattern)].map((match) => {
    const [whole, comment = '', language = '', text = ''] = match
    const end = match.index + whole.length - '```'.length
    const line = page.slice(0, end - text.length).split('\n').length
    return { language, marks: marksIn(comment), text, start: end - text.length, end, line }
  })
}

/** The prose of a page, without its fenced blocks and comments. */
const proseOf = (page: string): string =>
  page.replace(/^```[^]*?^```$/gm, '').replace(/<!--[^]*?-->/g, '')

/** The targets of the links of a page. */
export const linksOf = (page: string): readonly string[] =>
  [...proseOf(page).matchAll(/\]\(([^)\s]+)\)/g)].map(([, target = '']) => target)

/** Commands of locksim in the prose, such as `locksim list faults`, except those with a placeholder `<name>`. */
export const inlineCommandsOf = (page: string): readonly string[] =>
  [...proseOf(page).matchAll(/`(?:npx )?locksim ([^`<]+)`/g)].map(([, words = '']) => words)
