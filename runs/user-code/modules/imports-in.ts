/** Lists what a source file imports when it runs. */

import type { Node, Program } from '@babel/types'
import { childrenOf, isOfType, nameIn, nodesIn, parseFile } from '../../files/syntax-tree.ts'
import { withOriginalRuntime } from './prisma-runtime.ts'

/** One import, re-export or call of `require`. */
export interface Import {
  readonly id: string
  readonly line: number
  /** The exports that it takes; undefined if it may take any. */
  readonly names: readonly string[] | undefined
  /** Whether it is a call, which may run later or never. */
  readonly isCall: boolean
  /** Whether it is an `import` without names. */
  readonly isBare?: boolean
}

/** The tree of a file, if it is JavaScript or TypeScript. */
export const treeOf = (file: string): Program | undefined =>
  /\.[cm]?[jt]sx?$/i.test(file) ? parseFile(file) : undefined

const WITHOUT_VALUES =
  /^(?:ImportDeclaration|TS(?:TypeAnnotation|TypeParameter|TypeAlias|Interface))/

/** The names that are used outside of types. With decorators, the compiler keeps types as values. */
const valuesIn = (tree: Program, hasDecorators: boolean): ReadonlySet<string> => {
  const nodes = new Set<Node>([tree])
  for (const node of nodes) {
    if (!WITHOUT_VALUES.test(node.type) || (hasDecorators && node.type === 'TSTypeAnnotation'))
      for (const child of childrenOf(node)) nodes.add(child)
  }
  return new Set(
    [...nodes].flatMap((node) =>
      node.type === 'Identifier' || node.type === 'JSXIdentifier' ? node.name : [],
    ),
  )
}

/** The export of the other file that a specifier takes; `*` for all. */
export const takenBy = (specifier: Node): string => {
  if (specifier.type === 'ImportDefaultSpecifier') return 'default'
  if (specifier.type === 'ImportSpecifier') return nameIn(specifier.imported) ?? '*'
  return specifier.type === 'ExportSpecifier' ? specifier.local.name : '*'
}

const calledFor = (node: Node): string | undefined => {
  if (node.type === 'TSExternalModuleReference') return node.expression.value
  if (node.type !== 'CallExpression') return undefined
  const [first] = node.arguments
  const loads = node.callee.type === 'Import' || nameIn(node.callee) === 'require'
  return loads && first?.type !== 'Identifier' ? nameIn(first) : undefined
}

const findImports = (tree: Program, isTypeScript: boolean): readonly Import[] => {
  const nodes = nodesIn(tree)
  const hasDecorators = nodes.some(({ type }) => type === 'Decorator')
  const values = isTypeScript ? valuesIn(tree, hasDecorators) : undefined
  const isUsed = (specifier: Node): boolean =>
    !isOfType(specifier) && !('local' in specifier && values?.has(specifier.local.name) === false)
  return nodes.flatMap((node): readonly Import[] => {
    const line = node.loc?.start.line ?? 1
    const called = calledFor(node)
    if (called !== undefined) return [{ id: called, line, names: undefined, isCall: true }]
    const id = 'source' in node && !isOfType(node) ? nameIn(node.source) : undefined
    if (id === undefined) return []
    const specifiers: readonly Node[] = ('specifiers' in node && node.specifiers) || []
    const names = specifiers.filter(isUsed).map(takenBy)
    if (specifiers.length > 0 && names.length === 0) return []
    const takesAny = names.length === 0 || names.includes('*')
    return [
      {
        id,
        line,
        names: takesAny ? undefined : names,
        isCall: false,
        isBare: node.type === 'ImportDeclaration' && names.length === 0,
      },
    ]
  })
}

const known = new WeakMap<Program, readonly Import[]>()

/** The imports of a file, without those that the compiler removes. */
export const importsIn = (file: string): readonly Import[] => {
  const tree = treeOf(file)
  if (tree === undefined) return []
  const imports =
    known.get(tree) ??
    findImports(tree, /tsx?$/i.test(file)).map((one) => ({
      ...one,
      id: withOriginalRuntime(one.id, file),
    }))
  known.set(tree, imports)
  return imports
}
