/** Lists the fields of an interface, a schema or a registry, each with its doc comment. */

import { join, posix } from 'node:path'
import { code } from '../../../docs/generate/markdown.ts'
import { childrenOf, SourceFile } from '../../support/helpers/declarations.ts'
import type { Declaration, Syntax } from '../../support/helpers/declarations.ts'

export const ROOT = join(import.meta.dirname, '../../..')

export const sourceAt = (path: string): SourceFile => SourceFile.at(join(ROOT, path))

/** What a name means in a file, which may have imported it. */
export const declared = (file: SourceFile, name: string): Declaration => {
  const found = file.find(name)
  if (found === undefined) throw new Error(`${file.path} does not declare ${name}`)
  return found
}

/** A node and all nodes in it, in the order of the source. */
const nodesIn = (syntax: Syntax): readonly Syntax[] => [
  syntax,
  ...childrenOf(syntax).flatMap(nodesIn),
]

/** The key of a field, or the first name or string in an item of a list. */
const nameOf = (syntax: Syntax): string => {
  const first = nodesIn(syntax).find(({ type }) => type === 'Identifier' || type === 'Literal')
  return String(first?.['name'] ?? first?.['value'])
}

const CONTAINERS = ['TSInterfaceBody', 'ObjectExpression', 'ArrayExpression']

const membersIn = (syntax: Syntax): readonly Syntax[] => {
  const container = nodesIn(syntax).find(({ type }) => CONTAINERS.includes(type))
  return container === undefined ? [] : childrenOf(container)
}

/**
 * The members of the first interface, object or list in a declaration, with those that it inherits
 * or spreads. A function whose result is spread counts as one member.
 */
export const fieldsOf = ({ file, syntax }: Declaration): readonly Declaration[] => {
  const parents = (syntax['extends'] ?? []) as readonly Syntax[]
  return [...parents, ...membersIn(syntax)].flatMap((member) => {
    const name = nameOf(member)
    if (member.type !== 'SpreadElement' && !parents.includes(member))
      return [{ name, file, syntax: member }]
    const source = declared(file, name)
    return childrenOf(member)[0]?.type === 'CallExpression' ? [source] : fieldsOf(source)
  })
}

/** A field of a definition, unless it is inherited or spread. */
export const fieldNamed = (owner: Declaration, name: string): Declaration | undefined => {
  const syntax = membersIn(owner.syntax).find((member) => nameOf(member) === name)
  return syntax && { name, file: owner.file, syntax }
}

/** Turns each path such as `docs/guides/fencing.md` into a link from docs/reference. */
export const withLinks = (text: string): string =>
  text.replaceAll(
    /\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/g,
    (path) => `[${posix.basename(path)}](${posix.relative('docs/reference', path)})`,
  )

export const hasComment = ({ file, syntax }: Declaration): boolean =>
  file.docOf(syntax) !== undefined

/** @throws Error if it has no doc comment */
export const about = ({ name, file, syntax }: Declaration): string => {
  const doc = file.docOf(syntax)
  if (doc === undefined) throw new Error(`${file.path}: ${name} has no doc comment`)
  return withLinks(doc.text)
}

/** Its name; for a function also its parameters. */
export const signatureOf = ({ name, syntax }: Declaration): string => {
  const parameters = ((syntax['init'] ?? syntax) as Syntax)['params'] as Syntax[] | undefined
  return parameters === undefined ? name : `${name}(${parameters.map(nameOf).join(', ')})`
}

export const list = (items: readonly string[]): string =>
  items.map((item) => `- ${item}`).join('\n')

/** A list of the fields that are not `@internal`. */
export const fieldList = (
  fields: readonly Declaration[],
  labelOf = (field: Declaration): string => code(signatureOf(field)),
): string =>
  list(
    fields
      .filter((field) => !about(field).startsWith('@internal'))
      .map((field) => `${labelOf(field)}: ${about(field)}`),
  )

/** A line of links to the sections with these names. */
export const contents = (entries: readonly { readonly name: string }[]): string =>
  entries.map(({ name }) => `[${name}](#${name.replace('/', '')})`).join(' · ')

export const sourceLink = (path: string): string => `[${code(path)}](../../${path})`

export const block = (language: string, text: string): string =>
  `\`\`\`${language}\n${text}\n\`\`\``
