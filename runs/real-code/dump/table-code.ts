/** Finds the code of a project on which its tables depend: migrations or entities, and what they import. */

import type { Node } from '@babel/types'
import { nameIn, nodesIn, parseFile } from '../../files/syntax-tree.ts'
import { isPackageFile } from '../../user-code/modules/package-file.ts'
import { theRealm } from '../adapter/backends/index.ts'
import { valuesOf } from './application.ts'
import type { Application } from './application.ts'

/** What an ORM has made tables of. */
export interface Entities {
  readonly values: readonly unknown[]
  /** The names of its classes or models, which no file may export. */
  readonly names: readonly string[]
  /** Whether this piece of code shapes the tables, although it may be anywhere, such as an association or a naming option. */
  shapesTables(node: Node): boolean
}

/** The files of the project that a file has imported so far, by specifier. Mocks are not among them. */
const importsOf = (file: string): readonly (readonly [id: string, file: string])[] => {
  const { required, imported } = theRealm().modules.files.at(file)
  return [...required, ...imported].flatMap(([id, found]) =>
    found === undefined || isPackageFile(found.path) ? [] : [[id, found.path] as const],
  )
}

/** These files, and those of the project that they have imported, at any depth. */
export const withOwnImports = (files: readonly string[]): ReadonlySet<string> => {
  const found = new Set(files)
  for (const file of found) for (const [, imported] of importsOf(file)) found.add(imported)
  return found
}

/** The name of the class that a node declares, or of the model that it defines. */
const definedBy = (node: Node): string | undefined => {
  if (node.type === 'ClassDeclaration') return nameIn(node.id)
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined
  return nameIn(node.callee.property) === 'define' ? nameIn(node.arguments[0]) : undefined
}

const identifiersIn = (node: Node | null | undefined): readonly string[] =>
  nodesIn(node).flatMap((one) => (one.type === 'Identifier' ? one.name : []))

const declaredBy = (node: Node): readonly string[] => {
  if (node.type === 'ImportDeclaration') return node.specifiers.map(({ local }) => local.name)
  return 'id' in node ? identifiersIn(node.id) : []
}

/** The imports of a file that these pieces of it use, also through its variables and functions. */
const importsBehind = (file: string, pieces: readonly Node[]): readonly string[] => {
  const nodes = nodesIn(parseFile(file))
  const needed = new Set(pieces)
  for (const piece of needed) {
    const names = identifiersIn(piece)
    for (const node of nodes)
      if (declaredBy(node).some((name) => names.includes(name))) needed.add(node)
  }
  const texts = [...needed].flatMap(nodesIn).map(nameIn)
  return importsOf(file).flatMap(([id, imported]) => (texts.includes(id) ? imported : []))
}

/**
 * `sources` export or define an entity. `code` has all that they depend on. A file that only passes entities on, or also has an
 * association, may import the whole application, so only the imports that the tables need are followed.
 */
export const codeOfEntities = ({ files, loader }: Application, entities: Entities) => {
  const exportedBy = (file: string): readonly unknown[] => {
    const exports = files.includes(file) ? loader.load(file) : undefined
    return [exports, ...valuesOf(exports)].filter((value) => entities.values.includes(value))
  }
  const defines = (file: string): boolean =>
    nodesIn(parseFile(file)).some((node) => entities.names.includes(definedBy(node) ?? ''))
  const sources = files.filter((file) => exportedBy(file).length > 0 || defines(file))
  const onlyPassesOn = (file: string): boolean => {
    const origins = importsOf(file).filter(([, other]) => !withOwnImports([other]).has(file))
    const passed = origins.flatMap(([, other]) => exportedBy(other))
    return !defines(file) && exportedBy(file).every((value) => passed.includes(value))
  }
  const shaping = files
    .map((file) => [file, nodesIn(parseFile(file)).filter(entities.shapesTables)] as const)
    .filter(([, pieces]) => pieces.length > 0)
  const roots = [
    ...sources.filter((file) => !onlyPassesOn(file)),
    ...shaping.flatMap(([file, pieces]) => importsBehind(file, pieces)),
  ]
  return { sources, code: [...withOwnImports(roots), ...shaping.map(([file]) => file)] }
}
