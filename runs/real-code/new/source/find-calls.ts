/** Finds the calls of a function or a class in its project. */

import { basename, dirname } from 'node:path'
import type { Node } from '@babel/types'
import { nameIn, nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import { bindingsOf, declarationOf } from './declarations.ts'
import type { Located } from './declarations.ts'
import type { ProjectFiles } from './project-files.ts'
import { ancestorsOf, lastNameOf } from './scopes.ts'
import { annotationOf, isClassNode, isFunctionNode, valueIn, wordsIn } from './signatures.ts'
import type { Origin } from './value-flow.ts'

export interface Call extends Located {
  /** Undefined if the function is only handed to this call of a package, which calls it back. */
  readonly given: readonly Node[] | undefined
}

const FILES_MAX = 80
const HANDOVERS_MAX = 4

type Resolve = (at: Located) => readonly Origin[]

const known = new WeakMap<Node, readonly Node[]>()

const nodesOf = (file: string): readonly Node[] => {
  const tree = parseFile(file)
  if (tree !== undefined && !known.has(tree)) known.set(tree, nodesIn(tree))
  return (tree && known.get(tree)) ?? []
}

/** The name of a function, or that of the variable or property which has it. */
const ownNameOf = (at: Located): string | undefined => {
  const [parent] = ancestorsOf(at)
  if (parent?.type === 'AssignmentExpression') return lastNameOf(parent.left)
  const holder = parent !== undefined && valueIn(parent) === at.node ? parent : at.node
  return nameIn('key' in holder ? holder.key : 'id' in holder ? holder.id : undefined)
}

/** The name that a node gives to one of these. */
const aliasIn = (node: Node, names: ReadonlySet<string>): string | undefined => {
  const [original, alias] =
    node.type === 'ImportSpecifier'
      ? [node.imported, node.local]
      : node.type === 'ExportSpecifier'
        ? [node.local, node.exported]
        : node.type === 'VariableDeclarator'
          ? [node.init, node.id]
          : node.type === 'ObjectProperty'
            ? names.has(nameIn(node.key) ?? '')
              ? [node.key, node.value]
              : [node.value, node.key]
            : []
  return original && names.has(lastNameOf(original) ?? '') ? nameIn(alias) : undefined
}

/** The calls that follow from one use of a function: as the callee, or as a callback. */
const callsAt = (use: Located, resolve: Resolve, left = HANDOVERS_MAX): readonly Call[] => {
  const { file } = use
  const [node] = ancestorsOf(use)
  if (node === undefined || !('callee' in node) || !('arguments' in node)) return []
  if (node.callee === use.node) return [{ node, file, given: node.arguments }]
  const place = (node.arguments as readonly Node[]).indexOf(use.node)
  const receivers = left === 0 ? [] : resolve({ node: node.callee, file })
  const inner = receivers.flatMap(({ at }) => {
    const name = isFunctionNode(at.node) ? nameIn(at.node.params[place]) : undefined
    return nodesIn(name === undefined ? undefined : at.node)
      .filter((one) => one.type === 'Identifier' && one.name === name)
      .flatMap((one) => callsAt({ ...at, node: one }, resolve, left - 1))
  })
  return inner.length > 0 ? inner : [{ node, file, given: undefined }]
}

/** Whether a value has the type of an interface or a parent of the method's class. */
const mayDispatchTo = (method: Located, { trail }: Origin): boolean => {
  const owner = ancestorsOf(method).find(isClassNode)
  const parents = [owner?.superClass ?? [], owner?.implements ?? []].flat().flatMap(wordsIn)
  return trail.some(({ node, file }) =>
    wordsIn(annotationOf(node, file)?.node).some((word) => parents.includes(word)),
  )
}

export const findCalls = (at: Located, files: ProjectFiles, resolve: Resolve): readonly Call[] => {
  const { file: home = '' } = at
  const own = ownNameOf(at)
  const direct = callsAt(at, resolve)
  if (direct.length > 0) return direct
  const isDefault = (file: string, local: string): boolean => {
    const found =
      bindingsOf(file).imports.get(local)?.name === 'default' && declarationOf(file, local)
    return Boolean(found && found.at && valueIn(found.at.node) === at.node)
  }
  const exportedAs = bindingsOf(home).exports.get('default')
  const [stem = ''] = basename(home).split('.')
  // A default export has any name, so its importers are found by the name of its file.
  const paths =
    exportedAs === own || (own === undefined && exportedAs !== undefined)
      ? [`/${stem === 'index' ? basename(dirname(home)) : stem}`]
      : []
  const names = new Set(own === undefined ? [] : [own])
  const owner = ancestorsOf(at).find(isClassNode)?.id?.name ?? `/${stem}`
  const mentions = (text: string): boolean =>
    [...names, ...paths].some((word) => text.includes(word))
  // Many files have a name such as `run`, so those that also name its class or its file are first.
  const mentioning = (): readonly string[] => [
    ...new Set([
      home,
      ...files.where((text) => mentions(text) && text.includes(owner), FILES_MAX),
      ...files.where(mentions, FILES_MAX / 2),
    ]),
  ]
  const read = new Set(mentioning())
  for (const file of read) {
    const before = names.size
    for (const node of nodesOf(file)) names.add(aliasIn(node, names) ?? own ?? 'default')
    for (const local of paths.length > 0 ? bindingsOf(file).imports.keys() : [])
      if (isDefault(file, local)) names.add(local)
    // An index file may export it under another name.
    const isRenamed = names.size > before && read.size < FILES_MAX
    for (const further of isRenamed ? mentioning() : []) read.add(further)
  }
  return [...read].flatMap((file) =>
    nodesOf(file).flatMap((node) => {
      if (!names.has(lastNameOf(node) ?? '')) return []
      const around = ancestorsOf({ node, file })
      if (around[0] === undefined || !('callee' in around[0]) || around.includes(at.node)) return []
      const isMeant = resolve({ node, file }).some(
        (origin) => origin.at.node === at.node || mayDispatchTo(at, origin),
      )
      return isMeant ? callsAt({ node, file }, resolve) : []
    }),
  )
}
