/** Reads the imports of one source file. */

import type { Node, Program } from '@babel/types'
import { readCode } from '../../files/read-text.ts'
import { isOfType, nameIn, nodesIn, parseSource, withoutTypes } from '../../files/syntax-tree.ts'
import { withOriginalRuntime } from '../modules/prisma-runtime.ts'

/** An import of a module that is named by a string, in any module system. */
export interface SourceImport {
  readonly id: string
  /** `effect`: a statement that imports no name. */
  readonly kind: 'values' | 'types' | 'effect' | 'require'
}

/** `require`, `module.require`, and their `resolve`. */
const isRequire = (callee: Node): boolean => {
  if (callee.type !== 'MemberExpression') return nameIn(withoutTypes(callee)) === 'require'
  return isRequire(nameIn(callee.property) === 'resolve' ? callee.object : callee.property)
}

const named = (
  source: Node | null | undefined,
  kind: SourceImport['kind'],
): readonly SourceImport[] => {
  const text = source && withoutTypes(source)
  const id = text?.type === 'Identifier' ? undefined : nameIn(text)
  return id === undefined || id === '' ? [] : [{ id, kind }]
}

const importAt = (node: Node): readonly SourceImport[] => {
  if (node.type === 'ImportDeclaration' || node.type === 'ExportNamedDeclaration') {
    if (node.specifiers.length === 0 && !isOfType(node)) return named(node.source, 'effect')
    return named(
      node.source,
      isOfType(node) || node.specifiers.every(isOfType) ? 'types' : 'values',
    )
  }
  if (node.type === 'ExportAllDeclaration')
    return named(node.source, isOfType(node) ? 'types' : 'values')
  if (node.type === 'TSImportType') return named(node.argument, 'types')
  if (node.type === 'TSExternalModuleReference') return named(node.expression, 'require')
  if (node.type !== 'CallExpression') return []
  if (node.callee.type === 'Import') return named(node.arguments[0], 'values')
  return isRequire(node.callee) ? named(node.arguments[0], 'require') : []
}

/** Text that may be an import, to the end of the line with its string. It only says how much of a file to parse. */
const CANDIDATE = /\b(?:from\s*(?=['"/])|(?:import|require)\b)(?=([^'"`]*['"`].*))/g
const STATEMENT_END = /[;\n]/g
const BEGINNINGS_MAX = 100

/** The statements at the top of a file with a syntax error. They say how to load the file, which reports the error. */
const beginningOf = (source: string, file: string): Program | undefined => {
  const ends = [...source.matchAll(STATEMENT_END)].slice(0, BEGINNINGS_MAX)
  for (const { index } of ends.toReversed()) {
    const tree = parseSource(source.slice(0, index), file)
    if (tree !== undefined) return tree
  }
  return undefined
}

/** Most files have their imports at the top, so the rest, which is huge in a bundle, is not parsed. */
const treeWithImports = (source: string, file: string): Program | undefined => {
  const last = [...source.matchAll(CANDIDATE)].at(-1)
  if (last === undefined) return undefined
  const top = source.slice(0, last.index + last.join('').length)
  return parseSource(top, file) ?? parseSource(source, file) ?? beginningOf(top, file)
}

const read = new Map<
  string,
  { readonly source: string; readonly imports: readonly SourceImport[] }
>()

/** The imports of a file, in their order. */
export const importsIn = (file: string): readonly SourceImport[] => {
  const source = readCode(file)
  const known = read.get(file)
  if (known?.source === source) return known.imports
  const imports = nodesIn(treeWithImports(source, file))
    .flatMap(importAt)
    .map(({ id, kind }) => ({ id: withOriginalRuntime(id, file), kind }))
  read.set(file, { source, imports })
  return imports
}
