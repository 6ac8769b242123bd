/** Copies an expression of the application into the module, with the imports and constants that it uses. */

import { dirname } from 'node:path'
import type { Node } from '@babel/types'
import { relativeReference } from '../../../files/module-path.ts'
import { readCode } from '../../../files/read-text.ts'
import { childrenOf, nameIn, withoutTypes } from '../../../files/syntax-tree.ts'
import { bindingsOf, declarationOf, ownFileOf } from '../source/declarations.ts'
import type { Located } from '../source/declarations.ts'
import { ancestorsOf, bindingAt } from '../source/scopes.ts'
import type { Binding } from '../source/scopes.ts'
import { valueIn, wordsIn } from '../source/signatures.ts'
import { valueFor } from '../surroundings/example-env.ts'
import { usesIn } from '../surroundings/variable-uses.ts'
import { accessOf, stringLiteral } from '../text.ts'
import type { ModuleBuilder } from './module-builder.ts'

const isWithin = ({ scope }: Binding, { node, file }: Located): boolean =>
  scope === node || ancestorsOf({ node: scope, file }).includes(node)

/** The module's name for a name in the copied expression `root`. */
const localName = (to: ModuleBuilder, at: Located, name: string, root: Located): string => {
  const { file = '' } = at
  const folder = relativeReference(dirname(file), dirname(to.target.module))
  if (name === '__dirname' && dirname(file) !== dirname(to.target.module))
    return `(__dirname + ${stringLiteral(`/${folder}`)})`
  const binding = bindingAt(at, name)
  if (binding !== undefined && isWithin(binding, root)) return name
  if (binding !== undefined && binding.scope.type !== 'Program')
    return binding.node.type === 'VariableDeclarator' ? copiedName(to, file, binding, name) : name
  const { at: declared, exported } = declarationOf(file, name) ?? {}
  // The file of a token may be that of a module.
  const value = declared && valueIn(declared.node)
  if (value?.type === 'StringLiteral') return stringLiteral(value.value)
  const imported = bindingsOf(file).imports.get(name)
  if (declared !== undefined && exported !== undefined && imported?.name !== '*')
    return to.import(exported, name)
  if (imported !== undefined)
    return to.import({ ...imported, from: ownFileOf(imported.from, file) ?? imported.from }, name)
  return binding === undefined ? name : copiedName(to, file, binding, name)
}

/** Copies a declaration that cannot be imported. */
const copiedName = (to: ModuleBuilder, file: string, { node, path }: Binding, name: string) => {
  const key = `${file}:${node.start}#${name}`
  const local = to.once(`name of ${key}`, () => to.unique(name))
  // A function may contain its own name, which must not start another copy.
  if (path.length === 0 && to.copied.some((one) => one.node === valueIn(node))) return local
  return to.once(key, () => {
    const copy = copyOf(to, { node: valueIn(node), file })
    to.statements.push(
      `const ${local} = ${path.reduce(accessOf, path.length > 0 ? `(${copy})` : copy)}`,
    )
    to.variables.add(local)
    return local
  })
}

const isLabel = (node: Node, parent: Node): boolean =>
  'computed' in parent &&
  !parent.computed &&
  (('key' in parent && parent.key === node) || ('property' in parent && parent.property === node))

/** Whether it needs nothing of a running call: no parameter, no `this`, and no variable that is assigned later. */
export const canCopy = (root: Located, seen = new Set<Node>()): boolean => {
  const isFree = (node: Node, parent: Node): boolean => {
    if (node.type === 'ThisExpression') return false
    if (node.type !== 'Identifier' || isLabel(node, parent))
      return childrenOf(node).every((child) => isFree(child, node))
    const binding = bindingAt({ ...root, node }, node.name)
    if (binding === undefined || isWithin(binding, root) || seen.has(binding.node)) return true
    if (binding.node.type !== 'VariableDeclarator') return binding.scope.type === 'Program'
    const { init } = binding.node
    if (!init || init.type === 'NullLiteral') return false
    return (
      binding.scope.type === 'Program' || canCopy({ ...root, node: init }, seen.add(binding.node))
    )
  }
  return isFree(root.node, root.node)
}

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
    return localName(to, { node, file }, node.name, { node: root, file })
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
