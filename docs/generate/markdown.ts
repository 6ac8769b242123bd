/** Parts of Markdown for the generated pages of docs/reference. */

/** Text in a cell of a table. */
export const cell = (text: string): string => text.replaceAll('|', '\\|').replace(/\s+/g, ' ')

export const code = (value: unknown): string =>
  `\`${typeof value === 'string' ? value : String(value)}\``

export const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n')

/** Capitalises the first letter, and adds a full stop if there is no other end. */
export const sentence = (text: string): string => {
  const trimmed = text.trim()
  const ended = /[.!?]$/.test(trimmed) ? trimmed : `${trimmed}.`
  return ended.charAt(0).toUpperCase() + ended.slice(1)
}

/** A generated page; `about` is its introduction. */
export const page = (title: string, about: string, sections: readonly string[]): string =>
  [
    `# ${title}`,
    '<!-- Generated from the registries by `npm run docs`. Edit the sources. -->',
    about,
    ...sections,
  ]
    .join('\n\n')
    .concat('\n')
