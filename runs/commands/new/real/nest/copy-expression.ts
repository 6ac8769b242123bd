/** Copies an expression of the application into the module, with the imports and constants that it uses. */

import { dirname } from 'node:path'
import type { Node } from '@babel/types'
import { relativeReference } from '../../../../files/module-path.ts'
import { readCode } from '../../../../files/read-text.ts'
import { childrenOf, nameIn, withoutTypes } from '../../../../files/syntax-tree.ts'
import type { ModuleBuilder } from '../draft/module-builder.ts'
import { bindingsOf, declarationOf, ownFileOf } from '../source/declarations.ts'
import type { Located } from '../source/declarations.ts'
import { bindingAt } from '../source/scopes.ts'
import { valueIn, wordsIn } from '../source/signatures.ts'
import { valueFor } from '../surroundings/example-env.ts'
import { usesIn } from '../surroundings/variable-uses.ts'
import { accessOf, stringLiteral } from '../text.ts'

/** The module's name for a name of that file. */
const localName = (to: ModuleBuilder, at: Located, name: string): string => {
  const { file = '' } = at
  const folder = relativeReference(dirname(file), dirname(to.target.module))
  if (name === '__dirname' && dirname(file) !== dirname(to.target.module))
    return `(__dirname + ${stringLiteral(`/${folder}`)})`
  const binding = bindingAt(at, name)
  if (binding !== undefined && binding.scope.type !== 'Program') return name
  const { at: declared, exported } = declarationOf(file, name) ?? {}
  // The file of a token may be that of a module.
  const value = declared && valueIn(declared.node)
  if (value?.type === 'StringLiteral') return stringLiteral(value.value)
  const imported = bindingsOf(file).imports.get(name)
  if (declared !== undefined && exported !== undefined && imported?.name !== '*')
    return to.import(exported, name)
  if (imported !== undefined)
    return to.import({ ...imported, from: ownFileOf(imported.from, file) ?? imported.from }, name)
  if (binding === undefined) return name
  const { node, path } = binding
  const local = to.once(`name of ${file}#${name}`, () => to.unique(name))
  // A function may contain its own name, which must not start another copy.
  if (path.length === 0 && to.copied.some((one) => one.node === valueIn(node))) return local
  return to.once(`${file}#${name}`, () => {
    const copy = copyOf(to, { node: valueIn(node), file })
    to.statements.push(`const ${local} = ${path.reduce(accessOf, copy)}`)
    return local
  })
}

const isLabel = (node: Node, parent: Node): boolean =>
  'computed' in parent &&
  !parent.computed &&
  (('key' in parent && parent.key === node) || ('property' in parent && parent.property === node))

/**
 * The text of an expression. Its types become `any`, so that they need no imports.
 *
 * @param omitted the names of options to leave out
 */
export const copyOf = (
  to: ModuleBuilder,
  { node: root, file = '' }: Located,
  omitted: readonly string[] = [],
): string => {
  const source = readCode(file)
  const within = (node: Node): string => {
    let [text, end] = ['', node.start ?? 0]
    for (const child of childrenOf(node).toSorted(
      (one, other) => (one.start ?? 0) - (other.start ?? 0),
    )) {
      text += source.slice(end, child.start ?? 0) + textOf(child, node)
      end = child.end ?? 0
    }
    return text + source.slice(end, node.end ?? 0)
  }
  const textOf = (node: Node, parent: Node): string => {
    if (node.type === 'TSTypeAnnotation')
      return 'returnType' in parent && parent.returnType === node ? '' : '«: any»'
    if (node.type === 'TSTypeParameterInstantiation' || node.type === 'TSTypeParameterDeclaration')
      return ''
    if (withoutTypes(node) !== node) return `(${textOf(withoutTypes(node), node)}« as any»)`
    if (node.type === 'ObjectProperty') {
      const key = nameIn(node.key) ?? ''
      if (omitted.includes(key)) return `${key}: undefined`
      if (!node.shorthand) return within(node)
      const value = textOf(node.value, root)
      return value === key || parent.type === 'ObjectPattern' ? value : `${key}: ${value}`
    }
    if (node.type !== 'Identifier' || node.typeAnnotation || isLabel(node, parent))
      return within(node)
    return localName(to, { node, file }, node.name)
  }
  to.copied.push({ node: root, file })
  const words = new Set(wordsIn(root))
  for (const { name, hasDefault, isRule } of usesIn(file))
    if (words.has(name) && !hasDefault && !isRule && valueFor(name, file) !== undefined)
      to.environment.add(name)
  const line = source.split('\n')[(root.loc?.start.line ?? 1) - 1] ?? ''
  const margin = line.slice(0, line.length - line.trimStart().length)
  return textOf(root, root).replaceAll(`\n${margin}`, '\n')
}
