/** Reduces a TypeScript type to what is needed to build a value of it. */

import type { Node } from '@babel/types'
import { nameIn, nodesIn } from '../../../files/syntax-tree.ts'
import { stringLiteral } from '../text.ts'
import { bindingsOf, declarationOf, dottedName, ownFileOf, propertiesIn } from './declarations.ts'
import type { Declaration, ExportRef, Located } from './declarations.ts'
import { annotationOf, isClassNode, valueIn } from './signatures.ts'

/** A member of an object type. The type of a method is its signature. */
interface TypeMember {
  readonly name: string
  readonly type: Located | undefined
  readonly isOptional: boolean
}

export type TypeShape =
  | { readonly kind: 'string' | 'number' | 'bigint' | 'unknown' }
  | { readonly kind: 'literal'; readonly text: string }
  | { readonly kind: 'array' | 'function'; readonly of: Located | undefined }
  | { readonly kind: 'object'; readonly members: readonly TypeMember[]; readonly name?: string }
  /** A class of the project, or `typeof` one of its variables or functions. */
  | ({ readonly kind: 'class' | 'typeof'; readonly at: Located } & Declaration)
  | ({ readonly kind: 'package'; readonly of?: Located | undefined } & ExportRef)

const UNKNOWN = { kind: 'unknown' } as const
const literal = (text: string | undefined): TypeShape =>
  text === undefined ? UNKNOWN : { kind: 'literal', text }

const BUILT_IN: Readonly<Record<string, TypeShape>> = {
  TSStringKeyword: { kind: 'string' },
  TSTemplateLiteralType: { kind: 'string' },
  TSNumberKeyword: { kind: 'number' },
  TSBigIntKeyword: { kind: 'bigint' },
  TSBooleanKeyword: literal('false'),
  Date: literal('new Date()'),
  AbortSignal: literal('new AbortController().signal'),
  Record: literal('{}'),
  Function: { kind: 'function', of: undefined },
}

/** Types that have the members of their first argument, or are derived from it. */
const TRANSPARENT =
  /^(?:Promise|Awaited|Readonly|NonNullable|Required|Partial|Pick|Omit|Exclude|ReturnType|Parameters|InstanceType)$/
const DEPTH_MAX = 12

const textOf = (node: Node | null | undefined): string | undefined => {
  if (node?.type === 'StringLiteral') return stringLiteral(node.value)
  if (node?.type === 'BigIntLiteral') return `${node.value}n`
  const isPlain = node?.type === 'NumericLiteral' || node?.type === 'BooleanLiteral'
  return isPlain ? String(node.value) : undefined
}

const objectOf = (members: readonly Node[], file: string | undefined): TypeShape => ({
  kind: 'object',
  members: members.flatMap((node) => {
    if (node.type !== 'TSPropertySignature' && node.type !== 'TSMethodSignature') return []
    const type = node.type === 'TSMethodSignature' ? { node, file } : annotationOf(node, file)
    return { name: nameIn(node.key) ?? '', type, isOptional: node.optional === true }
  }),
})

/** An intersection. A branded string is a string, and an extended client a client. */
const merged = (shapes: readonly TypeShape[]): TypeShape =>
  shapes.find(({ kind }) => kind !== 'object' && kind !== 'unknown') ?? {
    kind: 'object',
    members: shapes.flatMap((shape) => (shape.kind === 'object' ? shape.members : [])),
  }

/** `Partial`, `Pick` and `Omit` of an object type. */
const narrowed = (utility: string, shape: TypeShape, keys: Node | undefined): TypeShape => {
  if (shape.kind !== 'object') return shape
  const named = new Set(nodesIn(keys).map(nameIn))
  const members = shape.members
    .filter(({ name }) => (utility === 'Pick' ? named.has(name) : !named.has(name)))
    .map((member) => (utility === 'Partial' ? { ...member, isOptional: true } : member))
  return { ...shape, members }
}

const referenced = (
  name: string,
  given: readonly Located[],
  { file }: Located,
  depth: number,
): TypeShape => {
  const [first, second] = given
  const { at, exported } = declarationOf(file, name, 'type') ?? {}
  // Prisma generates its client into the project.
  const prisma = /^Prisma(?:Client$|(?=\.))/.exec(name)?.[0]
  const from = prisma && file && bindingsOf(file).imports.get(prisma)?.from
  if (from && file)
    return { kind: 'package', from: ownFileOf(from, file) ?? from, name: 'PrismaClient' }
  if (at !== undefined)
    return isClassNode(at.node) ? { kind: 'class', at, exported } : shapeOf(at, depth)
  if (exported !== undefined) return { kind: 'package', ...exported, of: first }
  if (/^(?:Readonly)?Array$/.test(name)) return { kind: 'array', of: first }
  return TRANSPARENT.test(name)
    ? narrowed(name, shapeOf(first, depth), second?.node)
    : (BUILT_IN[name] ?? UNKNOWN)
}

/** The first key and value of `typeof` a constant object or list. */
const firstEntryOf = (
  shape: TypeShape,
): readonly [key?: string, value?: Node | null | undefined] => {
  const node = shape.kind === 'typeof' ? valueIn(shape.at.node) : undefined
  if (node?.type === 'ArrayExpression') return ['0', node.elements[0]]
  return (node && propertiesIn(node)[0]) ?? []
}

/** The shape of a type. Of a union or an enum, it is that of the first member. */
export const shapeOf = (type: Located | undefined, depth = 0): TypeShape => {
  if (type === undefined || depth > DEPTH_MAX) return UNKNOWN
  const { node, file } = type
  const at = (inner: Node): Located => ({ node: inner, file })
  const of = (inner: Node): TypeShape => shapeOf(at(inner), depth + 1)
  switch (node.type) {
    case 'TSTypeAliasDeclaration':
    case 'TSParenthesizedType':
      return of(node.typeAnnotation)
    case 'TSTypeOperator': {
      if (node.operator !== 'keyof') return of(node.typeAnnotation)
      const [key] = firstEntryOf(of(node.typeAnnotation))
      return literal(key && stringLiteral(key))
    }
    case 'TSIndexedAccessType': {
      const whole = of(node.objectType)
      const picked = narrowed('Pick', whole, node.indexType)
      if (picked.kind === 'object') return shapeOf(picked.members[0]?.type, depth + 1)
      const text = textOf(firstEntryOf(whole)[1])
      return text === undefined ? whole : literal(text)
    }
    case 'TSLiteralType':
      return literal(textOf(node.literal))
    case 'TSEnumDeclaration':
      return literal(`${textOf(node.members[0]?.initializer) ?? 0}« as never»`)
    case 'TSArrayType':
      return { kind: 'array', of: at(node.elementType) }
    case 'TSFunctionType':
    case 'TSMethodSignature':
      return { kind: 'function', of: annotationOf(node, file) }
    case 'TSTypeLiteral':
      return objectOf(node.members, file)
    case 'TSInterfaceDeclaration': {
      const shape = merged([objectOf(node.body.body, file), ...(node.extends ?? []).map(of)])
      return shape.kind === 'object' ? { ...shape, name: node.id.name } : shape
    }
    case 'TSIntersectionType':
      return merged(node.types.map(of))
    case 'TSUnionType':
      return node.types.map(of).find(({ kind }) => kind !== 'unknown') ?? UNKNOWN
    case 'TSImportType':
      return { kind: 'package', from: node.argument.value, name: nameIn(node.qualifier) ?? '' }
    case 'TSTypeQuery': {
      const { at: value, exported } = declarationOf(file, dottedName(node.exprName) ?? '') ?? {}
      if (value !== undefined) return { kind: 'typeof', at: value, exported }
      return exported === undefined ? UNKNOWN : { kind: 'package', ...exported }
    }
    case 'TSTypeReference':
    case 'TSExpressionWithTypeArguments': {
      const name = dottedName('typeName' in node ? node.typeName : node.expression) ?? ''
      return referenced(name, (node.typeParameters?.params ?? []).map(at), type, depth + 1)
    }
    default:
      return BUILT_IN[node.type] ?? UNKNOWN
  }
}

const ORIGINS_MAX = 40

/** The exports of packages and the files of the project from which a declaration is made, the nearest first. */
export const originsOf = (start: Located, declarationsMax = ORIGINS_MAX) => {
  const visited = new Map([[start.node, start.file]])
  const found: ExportRef[] = []
  for (const [node, file] of visited) {
    for (const name of new Set(nodesIn(node).flatMap((one) => dottedName(one) ?? []))) {
      const { at, exported } = declarationOf(file, name) ?? {}
      if (exported !== undefined && (at === undefined || name === 'PrismaClient'))
        found.push(exported)
      else if (at !== undefined && visited.size < declarationsMax) visited.set(at.node, at.file)
    }
  }
  return { exports: found, files: [...visited.values()] }
}
