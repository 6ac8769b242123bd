/** Templates for TypeScript and JavaScript. */

/** In templates, types are enclosed in «…». JavaScript omits them. */
export const inLanguage = (text: string, typescript: boolean): string =>
  text.replace(/«([^»]*)»/g, typescript ? '$1' : '')

/** A text as a string in a template. */
export const stringLiteral = (text: string): string =>
  `'${JSON.stringify(text).slice(1, -1).replaceAll("'", "\\'").replaceAll('«', '\\xab')}'`
