/** The strings in the source of a migration. */

import type { Node } from '@babel/types'
import { nameIn, nodesIn } from '../../../files/syntax-tree.ts'

/** Without those of the method `down`. A computed part becomes `${}`. */
export const stringsOfUp = (root: Node | undefined): readonly string[] => {
  const all = nodesIn(root)
  const undoing = new Set(
    all.flatMap((node) =>
      node.type === 'ClassMethod' && nameIn(node.key) === 'down' ? nodesIn(node) : [],
    ),
  )
  return all
    .filter((node) => !undoing.has(node))
    .flatMap((node) => {
      if (node.type === 'TemplateLiteral')
        return node.quasis.map(({ value }) => value.cooked).join('${}')
      return node.type === 'StringLiteral' ? node.value : []
    })
}
