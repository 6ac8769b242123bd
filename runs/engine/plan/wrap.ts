/** Breaks sentences into lines, for reports and for the comments of generated files. */

/** Entries as one text. `wrap` breaks it only between them. */
export const listed = (entries: readonly string[], separator = ','): string =>
  entries.map((entry) => entry.replaceAll(' ', '\u00A0')).join(`${separator} `)

/** The words of a text. An entry of a list is one word, unless it is longer than a line. */
const wordsOf = (text: string, columns: number): readonly string[] =>
  text.split(' ').flatMap((word) => (word.length > columns ? word.split('\u00A0') : [word]))

/** Of a text that is longer than `max`, the whole words at both ends. */
export const withoutMiddleWords = (text: string, max: number): string => {
  if (text.length <= max) return text
  const head = text.slice(0, max / 2 + 1).replace(/ \S*$/, '')
  const tail = text.slice(-max / 2 - 1).replace(/^\S* /, '')
  return `${head} … ${tail}`
}

/** Breaks a text into lines of at most `columns`. A single longer word gets a line of its own. */
export const wrap = (text: string, columns: number): string[] => {
  const lines: string[] = []
  let line = ''
  for (const word of wordsOf(text, columns)) {
    if (line !== '' && line.length + 1 + word.length > columns) {
      lines.push(line)
      line = word
    } else line = line === '' ? word : `${line} ${word}`
  }
  return [...lines, line].map((one) => one.replaceAll('\u00A0', ' '))
}
