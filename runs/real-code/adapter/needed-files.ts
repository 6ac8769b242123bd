/** Finds the files of a project whose exports a module can reach on any path through its code. In doubt, a file is needed. */

import type { Node } from '@babel/types'
import { isOfType, nameIn, nodesIn } from '../../files/syntax-tree.ts'
import { takenBy, treeOf } from '../../user-code/modules/imports-in.ts'
import { findImport } from '../../user-code/modules/resolve-import.ts'

const ALL = '*'

const hasEffect = ({ type }: Node): boolean => !/Declaration$|^EmptyStatement/.test(type)

/** The names that a statement declares, if it is a declaration. */
const declaredBy = (node: Node): readonly (string | undefined)[] | undefined => {
  if (node.type === 'ExportDefaultDeclaration')
    return ['default', 'id' in node.declaration ? nameIn(node.declaration.id) : undefined]
  if (node.type === 'ExportNamedDeclaration' && node.declaration)
    return declaredBy(node.declaration)
  if (node.type === 'VariableDeclaration')
    return node.declarations.flatMap(({ id }) => nodesIn(id).map(nameIn))
  return node.type.endsWith('Declaration') && 'id' in node ? [nameIn(node.id)] : undefined
}

/** @param files those of the project that the module loads */
export const neededFiles = (module: string, files: ReadonlySet<string>): ReadonlySet<string> => {
  const needed = new Set<string>()
  const asked = new Set<string>()

  const needFrom = (file: string, id: string | undefined, name: string): void => {
    const target =
      id === undefined ? undefined : (findImport(id, file, true) ?? findImport(id, file, false))
    if (target !== undefined && files.has(target)) need(target, name)
  }
  const follow = (file: string, statement: Node): void => {
    for (const node of nodesIn(statement)) {
      if (node.type === 'Identifier') need(file, node.name)
      // It may be the argument of `require` or `import()`.
      else if (node.type === 'CallExpression' && node.arguments[0]?.type !== 'Identifier')
        needFrom(file, nameIn(node.arguments[0]), ALL)
      else if (node.type === 'TSExternalModuleReference') needFrom(file, node.expression.value, ALL)
    }
  }
  /** All that a needed file does while it loads counts, except for its declarations. */
  const enter = (file: string): void => {
    if (needed.has(file)) return
    needed.add(file)
    for (const statement of treeOf(file)?.body ?? []) {
      if (statement.type === 'ImportDeclaration' && statement.specifiers.length === 0)
        needFrom(file, statement.source.value, ALL)
      else if (hasEffect(statement)) follow(file, statement)
    }
  }
  const need = (file: string, name: string): void => {
    if (asked.has(`${file}\n${name}`)) return
    asked.add(`${file}\n${name}`)
    const isMeant = (one: string | undefined): boolean => name === ALL || one === name
    const tree = treeOf(file)
    if (name === ALL || tree === undefined) enter(file)
    for (const statement of tree?.body ?? []) {
      if (isOfType(statement)) continue
      const id = 'source' in statement ? statement.source?.value : undefined
      if (statement.type === 'ExportAllDeclaration') {
        enter(file)
        needFrom(file, id, name)
      } else if (declaredBy(statement)?.some(isMeant) === true) {
        enter(file)
        follow(file, statement)
      }
      for (const one of ('specifiers' in statement && statement.specifiers) || []) {
        if (isOfType(one) || !isMeant(nameIn('exported' in one ? one.exported : one.local)))
          continue
        enter(file)
        if (id === undefined) need(file, takenBy(one))
        else needFrom(file, id, takenBy(one))
      }
    }
  }
  need(module, ALL)
  // Such a file may add a listener that only a fault calls.
  for (const file of files) if (treeOf(file)?.body.some(hasEffect) === true) enter(file)
  return needed
}
