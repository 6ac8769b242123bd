/** Lists what the modules of a NestJS application import and provide, without loading them: a module's file loads all that it names. */

import { nameIn, nodesIn, parseFile, withoutTypes } from '../../../files/syntax-tree.ts'
import { declarationOf, dottedName } from '../source/declarations.ts'
import type { Located } from '../source/declarations.ts'
import { isClassNode } from '../source/signatures.ts'
import type { ValueFlow } from '../source/value-flow.ts'

/** An element of `imports` or `providers`. It may be a spread. */
export interface ModuleEntry {
  readonly at: Located
  readonly list: 'imports' | 'providers'
  readonly module: NestModule
  /** The class of the project that it names, with nothing around it. */
  readonly plain: Located | undefined
}

export interface NestModule {
  readonly at: Located
  readonly isGlobal: boolean
  readonly entries: readonly ModuleEntry[]
}

const FILES_MAX = 200

/** The calls of the decorators of a node. */
export const decoratorsOf = (node: Located['node']) =>
  (('decorators' in node && node.decorators) || []).flatMap(({ expression }) =>
    expression.type === 'CallExpression'
      ? { name: nameIn(expression.callee), given: expression.arguments, node: expression }
      : [],
  )

/** The class of the project that an expression names, also behind `forwardRef`. */
export const classNamedBy = ({ node, file }: Located): Located | undefined => {
  const [inner] =
    node.type === 'CallExpression' && nameIn(node.callee) === 'forwardRef' ? node.arguments : []
  const name = dottedName(inner?.type === 'ArrowFunctionExpression' ? inner.body : node)
  const at = name === undefined ? undefined : declarationOf(file, name)?.at
  return isClassNode(at?.node) ? at : undefined
}

/** The elements of a list, with those of the lists that it spreads. */
const elementsOf = (
  flow: ValueFlow,
  list: Located,
  path: readonly string[] = [],
): readonly Located[] =>
  flow.originsOf(list, path).flatMap(({ at: { node, file } }) =>
    (node.type === 'ArrayExpression' ? node.elements : []).flatMap((one) => {
      if (one === null) return []
      const inner =
        one.type === 'SpreadElement' && one.argument.type !== 'CallExpression'
          ? elementsOf(flow, { node: one.argument, file })
          : []
      return inner.length > 0 ? inner : { node: withoutTypes(one), file }
    }),
  )

export const modulesIn = (flow: ValueFlow): readonly NestModule[] =>
  flow.files
    .where((text) => text.includes('@Module('), FILES_MAX)
    .flatMap((file) =>
      nodesIn(parseFile(file)).flatMap((node) => {
        const decorators = isClassNode(node) ? decoratorsOf(node) : []
        const [settings] = decorators.find(({ name }) => name === 'Module')?.given ?? []
        if (settings === undefined) return []
        const entries: ModuleEntry[] = []
        const isGlobal = decorators.some(({ name }) => name === 'Global')
        const module = { at: { node, file }, isGlobal, entries }
        for (const list of ['providers', 'imports'] as const)
          for (const at of elementsOf(flow.begin(), { node: settings, file }, [list]))
            entries.push({ at, list, module, plain: classNamedBy(at) })
        return module
      }),
    )

/** All entries in the order in which a module sees them: its own, those of its imports, of global modules, and of the modules above it. */
export const entriesFrom = (
  all: readonly NestModule[],
  start: NestModule | undefined,
): readonly ModuleEntry[] => {
  const importsOf = ({ entries }: NestModule): readonly NestModule[] =>
    all.filter(({ at }) => entries.some(({ plain }) => plain?.node === at.node))
  const own = start === undefined ? [] : [start]
  const above = new Set(own)
  for (const one of above)
    for (const other of all)
      if (other.entries.some(({ plain }) => plain?.node === one.at.node)) above.add(other)
  const near = [...own, ...own.flatMap(importsOf), ...all.filter(({ isGlobal }) => isGlobal)]
  return [...new Set([...near, ...above, ...all])]
    .flatMap(({ entries }) => entries)
    .filter(({ list, plain }) => list === 'providers' || plain === undefined)
}
