/** Parses JavaScript and TypeScript, with a parser that is loaded at the first use. */

import { createRequire } from 'node:module'
import type * as Parser from '@babel/parser'
import type { Node, Program } from '@babel/types'
import { readCode } from './read-text.ts'

let parser: typeof Parser | undefined

/**
 * The tree of a source, without its comments; undefined if it has a syntax error. The loader reports that error.
 *
 * @param file its extension says whether `<` may begin an element
 */
export const parseSource = (source: string, file = 'source.ts'): Program | undefined => {
  parser ??= createRequire(import.meta.url)('@babel/parser') as typeof Parser
  const language: Parser.ParserPlugin[] = [
    ...(/tsx?$/i.test(file) ? (['typescript'] as const) : []),
    ...(/ts$/i.test(file) ? [] : (['jsx'] as const)),
  ]
  for (const decorators of ['decorators-legacy', 'decorators'] as const) {
    try {
      return parser.parse(source, {
        sourceType: 'unambiguous',
        errorRecovery: true,
        attachComment: false,
        plugins: [...language, decorators, 'decoratorAutoAccessors', 'deprecatedImportAssert'],
      }).program
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error
    }
  }
  return undefined
}

const parsed = new Map<string, { readonly source: string; readonly tree: Program | undefined }>()

/** The same for a file. The tree is the same object until the file changes. */
export const parseFile = (file: string): Program | undefined => {
  const source = readCode(file)
  if (parsed.get(file)?.source !== source)
    parsed.set(file, { source, tree: parseSource(source, file) })
  return parsed.get(file)?.tree
}

const isNode = (value: unknown): value is Node => typeof (value as Node | null)?.type === 'string'

/** The nodes directly below a node. With `flat` and `filter`, this takes longer than parsing. */
export const childrenOf = (node: Node): readonly Node[] => {
  const children: Node[] = []
  for (const value of Object.values(node)) {
    if (isNode(value)) children.push(value)
    else if (Array.isArray(value)) for (const one of value) if (isNode(one)) children.push(one)
  }
  return children
}

/** A node and all below it, each before its children. */
export const nodesIn = (root: Node | null | undefined): readonly Node[] => {
  const found: Node[] = []
  const open = root ? [root] : []
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    found.push(node)
    for (const child of childrenOf(node).toReversed()) open.push(child)
  }
  return found
}

/** The text of a name, a key or a string without placeholders. */
export const nameIn = (node: Node | null | undefined): string | undefined => {
  if (node?.type === 'Identifier') return node.name
  if (node?.type === 'StringLiteral') return node.value
  if (node?.type === 'PrivateName') return `#${node.id.name}`
  return node?.type === 'TemplateLiteral' && node.expressions.length === 0
    ? (node.quasis[0]?.value.cooked ?? undefined)
    : undefined
}

/** An expression without `as`, `satisfies` and `!`. */
export const withoutTypes = (node: Node): Node =>
  node.type === 'TSAsExpression' ||
  node.type === 'TSSatisfiesExpression' ||
  node.type === 'TSNonNullExpression' ||
  node.type === 'TSTypeAssertion'
    ? withoutTypes(node.expression)
    : node

/** Whether an import or export is marked with `type`. */
export const isOfType = (node: Node): boolean =>
  ('importKind' in node && node.importKind === 'type') ||
  ('exportKind' in node && node.exportKind === 'type')
