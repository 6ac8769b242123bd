/** Uncovers an `import()` that code hides from its compiler in a string, as TypeORM does to load entities. */

import type { Node } from '@babel/types'
import { nameIn, nodesIn, parseSource } from '../../../files/syntax-tree.ts'

/** Only spares the parser for nearly all files. */
const MAY_HIDE = /\b(?:Function|eval)\([^()]{0,80}\bimport\(/

/** The code that `Function('…')` or `eval('…')` would compile, if it imports. */
const codeOf = (node: Node): string | undefined => {
  if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return undefined
  const texts = node.arguments.map((one) => (one.type === 'Identifier' ? undefined : nameIn(one)))
  const body = texts.at(-1)
  if (texts.includes(undefined) || body?.includes('import(') !== true) return undefined
  if (nameIn(node.callee) === 'eval') return `Object(${body.replace(/;\s*$/, '')})`
  return nameIn(node.callee) === 'Function'
    ? `Object(function (${texts.slice(0, -1).join()}) { ${body} })`
    : undefined
}

/** The source with such code in place of its string. All lines keep their numbers. `Object(…)` stands for brackets, which would continue the line before. */
export const uncoverImports = (source: string, file: string): string => {
  if (!MAY_HIDE.test(source)) return source
  return nodesIn(parseSource(source, file)).reduceRight((text, node) => {
    const code = codeOf(node)
    if (code === undefined || code.includes('\n')) return text
    const [start, end] = [node.start as number, node.end as number]
    const breaks = text.slice(start, end).replaceAll(/[^\n]/g, '')
    return `${text.slice(0, start)}${code.slice(0, -1)}${breaks})${text.slice(end)}`
  }, source)
}
