/** Templates for TypeScript and JavaScript. */

import { relativeReference } from '../../files/module-path.ts'

/** In templates, types are enclosed in «…». JavaScript omits them. */
export const inLanguage = (text: string, typescript: boolean): string =>
  text.replace(/«([^»]*)»/g, typescript ? '$1' : '')

/** A text as a string in a template. */
export const stringLiteral = (text: string): string =>
  `'${JSON.stringify(text).slice(1, -1).replaceAll("'", "\\'").replaceAll('«', '\\xab')}'`

/** The specifier of a file. Compilers do not rewrite specifiers: they resolve my-lock.js to my-lock.ts. */
export const specifierOf = (file: string, folder: string): string =>
  relativeReference(file, folder).replace(/\.([cm]?)tsx?$/i, '.$1js')

/** Lines of code, one level deeper. */
export const indent = (code: string): string => code.replace(/^(?=.)/gm, '  ')

const IDENTIFIER = /^[a-z_$][\w$]*$/i

/** The access to a property. An empty name means the value itself. */
export const accessOf = (object: string, name: string): string => {
  if (name === '' || IDENTIFIER.test(name)) return name === '' ? object : `${object}.${name}`
  return `${object}[${/^(?:\d+|Symbol\.\w+)$/.test(name) ? name : stringLiteral(name)}]`
}

export const objectLiteral = (
  fields: readonly (readonly [name: string, value: string])[],
): string => {
  const parts = fields.map(([name, value]) =>
    name === value ? name : `${IDENTIFIER.test(name) ? name : stringLiteral(name)}: ${value}`,
  )
  return parts.length === 0 ? '{}' : `{ ${parts.join(', ')} }`
}
