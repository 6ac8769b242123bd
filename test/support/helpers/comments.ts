/** Reads the doc comments of fields from the sources, for pages and JSON schemas. */

const TOKEN =
  /\/\*\*(?<doc>[^]*?)\*\/|\/\/.*|(?<key>'[\w$-]+'|[\w$]+)\??:(?=\s)|(?<short>[\w$]+)(?=,\n)|(?<exported>export )?(?:const|interface|type) (?<name>\w+)|'(?:\\.|[^'\\\n])*'|`(?:\\.|[^`\\])*`|(?<open>[{([])|(?<close>[})\]])|(?<word>[\w$]+)/g

const plain = (comment: string): string =>
  comment
    .replace(/^\s*\* ?/gm, '')
    .replace(/\s+/g, ' ')
    .trim()

/**
 * The comment above each field or constant, by its name and by its path: `workMs`, `workload.workMs`, and `.workload` for a
 * field of an exported constant. A name alone has no entry if several fields have it with different comments.
 */
export const commentsIn = (text: string): ReadonlyMap<string, string> => {
  const comments = new Map<string, string>()
  const inside: string[] = []
  const exported = new Set<string>()
  let current = ''
  let doc: string | undefined
  for (const { groups = {} } of text.matchAll(TOKEN)) {
    const { key, short, name, open, close, word } = groups
    if (groups['doc'] !== undefined) {
      doc = plain(groups['doc'])
      continue
    }
    if (word === 'readonly') continue
    // A field without a value of its own, such as `hash,`, counts if it has a comment.
    const field = key?.replaceAll("'", '') ?? name ?? (doc === undefined ? undefined : short)
    if (field !== undefined) {
      if (doc !== undefined) {
        const owner = inside.at(-1) ?? ''
        comments.set(`${owner}.${field}`, doc)
        if (exported.has(owner)) comments.set(`.${field}`, doc)
        comments.set(field, (comments.get(field) ?? doc) === doc ? doc : '')
      }
      current = field
      if (groups['exported'] !== undefined) exported.add(field)
    }
    if (open !== undefined) inside.push(current)
    else if (close !== undefined) current = inside.pop() ?? ''
    doc = undefined
  }
  return new Map([...comments].filter(([, comment]) => comment !== ''))
}
