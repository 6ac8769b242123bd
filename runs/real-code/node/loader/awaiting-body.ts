/** Rewrites a compiled module as the body of an async function, which waits for imports that have top-level `await`. */

import type { Node } from '@babel/types'
import { childrenOf, nameIn, parseSource } from '../../../files/syntax-tree.ts'
import { inserted } from './insertions.ts'
import type { Insertion } from './insertions.ts'

/** The parameter of such a body that gets its `Evaluation`. */
export const EVALUATION = 'locksimEvaluation'

const waitsIn = (node: Node): readonly Insertion[] => {
  if (/Function|Method|Class/.test(node.type)) return []
  if (node.type !== 'CallExpression' || nameIn(node.callee) !== 'require')
    return childrenOf(node).flatMap(waitsIn)
  return [
    [node.start, `(${EVALUATION}.mustWait(`],
    [node.end, `) && await ${EVALUATION}.imported, ${EVALUATION}.exports)`],
  ]
}

/** A body that does not wait ends synchronously, and reports that itself, because a promise would be too late for `require`. */
export const awaitingBody = (code: string): string => {
  const { body = [] } = parseSource(code, 'module.js') ?? {}
  return inserted(code, [
    [body[0]?.start, ';try {'],
    ...body.flatMap(waitsIn),
    [
      code.length,
      `\n} catch (error) { ${EVALUATION}.fail(error) } finally { ${EVALUATION}.end() }`,
    ],
  ])
}
