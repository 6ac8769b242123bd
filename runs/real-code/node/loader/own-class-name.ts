/** A legacy decorator may name its own class: `@InjectLogger(Locks.name)`. Unlike TypeScript, the transformer evaluates it before the class. */

import type { Node } from '@babel/types'
import { nameIn, nodesIn } from '../../../files/syntax-tree.ts'

const inlineName = (declared: Node): void => {
  const value = declared.type === 'ClassDeclaration' ? nameIn(declared.id) : undefined
  if (value === undefined) return
  const decorators = nodesIn(declared).filter(({ type }) => type === 'Decorator')
  for (const node of decorators.flatMap(nodesIn)) {
    if (
      node.type === 'MemberExpression' &&
      nameIn(node.object) === value &&
      nameIn(node.property) === 'name'
    )
      Object.assign(node, { type: 'StringLiteral', value })
  }
}

/** A plugin for the transformer that puts the name in its place. */
export const inlineClassNames = (): object => ({
  visitor: { Program: ({ node }: { readonly node: Node }) => nodesIn(node).forEach(inlineName) },
})
