/** Reads the exports of one source file. */

import type { Node, Program } from '@babel/types'
import { nameIn, nodesIn, withoutTypes } from '../../files/syntax-tree.ts'

/** A name that a module exports, or that its default export has. */
interface SourceExport {
  readonly name: string | undefined
  /** Its function or value, if an `export` statement declares it. */
  readonly declared?: Node | null | undefined
}

/** A chain of properties, such as `module.exports`. */
const pathOf = (node: Node): string | undefined =>
  node.type === 'MemberExpression'
    ? `${pathOf(node.object)}.${nameIn(node.property)}`
    : nameIn(node)

const membersOf = (value: Node): readonly SourceExport[] => {
  const object = withoutTypes(value)
  if (object.type !== 'ObjectExpression') return []
  return object.properties.flatMap((member) => {
    if (member.type === 'SpreadElement') return membersOf(member.argument)
    return member.type === 'ObjectMethod' && member.generator ? [] : { name: nameIn(member.key) }
  })
}

const declaredBy = (node: Node | null | undefined): readonly SourceExport[] => {
  if (node?.type === 'FunctionDeclaration')
    return node.generator ? [] : [{ name: node.id?.name, declared: node }]
  if (node?.type !== 'VariableDeclaration') return []
  return node.declarations.flatMap(({ id, init }): readonly SourceExport[] =>
    id.type === 'ObjectPattern'
      ? id.properties.flatMap((one) =>
          one.type === 'RestElement' ? [] : { name: nameIn(one.value) },
        )
      : [{ name: nameIn(id), declared: init }],
  )
}

const exportsAt = (node: Node): readonly SourceExport[] => {
  if (node.type === 'ExportNamedDeclaration' && node.exportKind !== 'type')
    return [
      ...declaredBy(node.declaration),
      ...node.specifiers.map(({ exported }) => ({ name: nameIn(exported) })),
    ]
  if (node.type === 'ExportDefaultDeclaration') return membersOf(node.declaration)
  if (node.type !== 'AssignmentExpression' || node.left.type !== 'MemberExpression') return []
  if (pathOf(node.left) === 'module.exports') return membersOf(node.right)
  const owner = pathOf(node.left.object)
  return owner === 'exports' || owner === 'module.exports'
    ? [{ name: nameIn(node.left.property) }]
    : []
}

/** The exports of a module in any module system, without classes and declared generators. */
export const exportsIn = (tree: Program | undefined): readonly SourceExport[] =>
  nodesIn(tree).flatMap(exportsAt)
