/** Makes text from anywhere safe to show: traces, notes and names may contain characters that change what a reader sees. */

// Control characters, which a terminal may execute, and those that change the order of the text around them.
const HARMFUL = /[\p{Cc}\p{Bidi_Control}]/gu

/** Replaces control characters and those that change the direction of text. */
export const printable = (text: string): string => text.replace(HARMFUL, '\uFFFD')

/** The same for a text of several lines. */
export const printableLines = (text: string): string => text.split('\n').map(printable).join('\n')

/** Longer texts are cut. */
const CHARACTERS_MAX = 2_000

const shown = (text: string): string =>
  printable(text.length > CHARACTERS_MAX ? `${text.slice(0, CHARACTERS_MAX - 1)}…` : text)

/** Whether `printableData` would change nothing, as in almost all cases. Looking is much faster than copying. */
const isPrintable = (data: unknown): boolean => {
  if (typeof data === 'string') return shown(data) === data
  if (Array.isArray(data)) return data.every(isPrintable)
  if (typeof data !== 'object' || data === null) return true
  for (const [name, value] of Object.entries(data)) {
    if (!isPrintable(name) || !isPrintable(value)) return false
  }
  return true
}

/** The same data with every text in it printable and of limited length. */
export const printableData = <Data>(data: Data): Data => {
  if (isPrintable(data)) return data
  if (typeof data === 'string') return shown(data) as Data
  if (Array.isArray(data)) return data.map((one: unknown) => printableData(one)) as Data
  if (typeof data !== 'object' || data === null) return data
  return Object.fromEntries(
    Object.entries(data).map(([name, value]) => [shown(name), printableData(value)]),
  ) as Data
}

/** These characters, and the first of `##[`, with which a command to GitHub Actions begins, even inside a line. */
const HARMFUL_IN_JSON = /[\u007F-\u009F\p{Bidi_Control}]|#(?=#\[)/gu

/** A value as JSON with the same meaning, in which such characters are written as `\u202e`. */
export const printableJson = (value: unknown, indent?: number): string =>
  JSON.stringify(value, null, indent).replace(
    HARMFUL_IN_JSON,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
