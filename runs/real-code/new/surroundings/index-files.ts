/** Finds index files of which the code needs only a few exports, and the files that define these. */

import type { Node } from '@babel/types'
import { isOfType, nameIn, nodesIn } from '../../../files/syntax-tree.ts'
import { takenBy, treeOf } from '../../../user-code/modules/imports-in.ts'
import type { Edge, SourceGraph } from './source-graph.ts'

/** Where an export comes from. The name `*` is the whole file. */
export interface Definition {
  readonly file: string
  readonly name: string
  readonly isType?: boolean
}

/** The exports that are needed of an index file. */
export type NarrowIndex = Map<string, Definition>

/** An index file that leads to fewer files stays, unless one of them does not load. */
const FILES_MIN = 40

const declares = (node: Node | null | undefined, name: string): boolean =>
  node?.type === 'VariableDeclaration'
    ? node.declarations
        .flatMap(({ id }) => (id.type === 'Identifier' ? id : nodesIn(id)))
        .some((each) => nameIn(each) === name)
    : node !== null && node !== undefined && 'id' in node && nameIn(node.id) === name

/** Whether a file does something when it is loaded that other files may rely on. */
const hasEffects = (body: readonly Node[]): boolean =>
  body.some(({ type }) => type.endsWith('Statement') && type !== 'EmptyStatement')

/** The file and the export that an import binds to a name. */
const bindingIn = (node: Node, name: string): readonly [id: string, name: string] | undefined => {
  if (node.type !== 'ImportDeclaration') return undefined
  const specifier = node.specifiers.find(({ local }) => local.name === name)
  return specifier && [node.source.value, takenBy(specifier)]
}

const definitionOf = (
  graph: SourceGraph,
  here: Definition,
  seen = new Set<string>(),
): Definition | undefined => {
  const { file, name } = here
  if (name === '*') return here
  if (seen.has(`${file}#${name}`)) return undefined
  seen.add(`${file}#${name}`)
  const { body = [] } = treeOf(file) ?? {}
  const behind = (id: string, other: string): Definition | undefined => {
    const next = graph.fileOf(id, file)
    const found =
      next === undefined ? undefined : definitionOf(graph, { file: next, name: other }, seen)
    return found !== undefined && found.isType !== true && hasEffects(body) ? here : found
  }
  let type: Definition | undefined
  for (const node of body) {
    if (node.type === 'ExportDefaultDeclaration' && name === 'default') return here
    if (node.type !== 'ExportNamedDeclaration') continue
    const specifier = node.specifiers.find(({ exported }) => nameIn(exported) === name)
    if (specifier === undefined && !declares(node.declaration, name)) continue
    if (isOfType(node) || isOfType(specifier ?? node)) type = { ...here, isType: true }
    else if (specifier === undefined) return here
    else {
      const local = takenBy(specifier)
      const binding = node.source
        ? ([node.source.value, local] as const)
        : body.map((each) => bindingIn(each, local)).find(Boolean)
      return (binding && behind(...binding)) ?? here
    }
  }
  for (const node of type === undefined && name !== 'default' ? body : []) {
    const found = node.type === 'ExportAllDeclaration' && behind(node.source.value, name)
    if (found) return found
  }
  return type
}

/** The files that an index file imports only for their effect. */
export const effectsOf = (file: string): readonly string[] =>
  (treeOf(file)?.body ?? []).flatMap((node) =>
    node.type === 'ImportDeclaration' && node.specifiers.length === 0 ? node.source.value : [],
  )

/**
 * Follows the imports of some files past such index files.
 *
 * @param failed files through which loading has failed
 * @param isStub whether an import is replaced anyway
 */
export const narrowIndexes = (
  graph: SourceGraph,
  starts: readonly string[],
  failed: ReadonlySet<string>,
  isStub: (edge: Edge) => boolean,
  whole = new Set(starts),
): { readonly indexes: ReadonlyMap<string, NarrowIndex>; readonly files: readonly string[] } => {
  const indexes = new Map<string, NarrowIndex>()
  const follow = (edge: Edge): readonly string[] => {
    const { file, names = ['*'] } = edge
    if (file === undefined || isStub(edge)) return []
    if (whole.has(file)) return [file]
    const found = names.map((name) => [name, definitionOf(graph, { file, name })] as const)
    const values = found.filter(([, each]) => each?.isType !== true)
    const isNarrow =
      values.every(([, each]) => each !== undefined && each.file !== file) &&
      (failed.has(file) || graph.reach([file], FILES_MIN).length >= FILES_MIN)
    if (!isNarrow) return [file]
    const index: NarrowIndex = indexes.get(file) ?? new Map()
    indexes.set(file, index)
    for (const [name, each] of values) index.set(name, each as Definition)
    return [
      ...effectsOf(file).flatMap((id) => graph.fileOf(id, file) ?? []),
      ...values.flatMap(([, each]) => each?.file ?? []),
    ]
  }
  const files = graph.reach(starts, Infinity, follow)
  const needed = files.filter((file) => indexes.has(file))
  return needed.length === 0
    ? { indexes, files }
    : narrowIndexes(graph, starts, failed, isStub, new Set([...whole, ...needed]))
}
