/** Reads whether callers pass a pool, a connection or a transaction, and which client of the application it belongs to. */

import type { Node } from '@babel/types'
import { nameIn } from '../../../files/syntax-tree.ts'
import type { Callers } from '../source/callers.ts'
import { declarationOf, dottedName } from '../source/declarations.ts'
import type { ExportRef, Located } from '../source/declarations.ts'
import { ancestorsOf, lastNameOf } from '../source/scopes.ts'
import { annotationOf, isClassNode, isFunctionNode, wordsIn } from '../source/signatures.ts'
import type { Origin, FlowStep, ValueFlow } from '../source/value-flow.ts'
import { recipesFor } from './client-recipes.ts'
import type { Handle } from './draft.ts'

const byName = (names: Readonly<Record<string, string>>) =>
  new Map(
    Object.entries(names).flatMap(([handle, list]) =>
      list.split(' ').map((name) => [name, handle as Handle | 'same'] as const),
    ),
  )

/** What the methods of the client libraries give, as a result or to their callback. */
const METHODS = byName({
  transaction: 'transaction $transaction startTransaction begin savepoint tx',
  connection: 'connect connection reserve createQueryRunner acquireConnection task',
  same: '$extends withSchema withPlugin getRepository initialize',
})

/** The types that leave no doubt. `Kysely`, `Knex` and `EntityManager` may be any. */
const TYPES = byName({
  pool: 'Pool DataSource Sequelize PrismaClient PrismaService',
  connection: 'Client ClientBase PoolClient QueryRunner ReservedSql',
  transaction: 'Transaction ControlledTransaction TransactionSql TransactionClient PgTransaction',
})
const DEPTH_MAX = 5

export const handleOfType = (type: Located | undefined, depth = 0): Handle | undefined => {
  if (type === undefined || depth > DEPTH_MAX) return undefined
  const { node, file } = type
  if (node.type === 'TSUnionType') {
    const all = node.types
      .filter((one) => one.type !== 'TSUndefinedKeyword' && one.type !== 'TSNullKeyword')
      .map((one) => handleOfType({ node: one, file }, depth + 1))
    return all.every((one) => one === all[0]) ? all[0] : undefined
  }
  // As in `Parameters<Parameters<typeof db.transaction>[0]>[0]`.
  if (node.type === 'TSIndexedAccessType' && wordsIn(node).includes('transaction'))
    return 'transaction'
  const name = (node.type === 'TSTypeReference' && dottedName(node.typeName)) || ''
  const alias = declarationOf(file, name, 'type')?.at
  return alias?.node.type === 'TSTypeAliasDeclaration' && !name.includes('.')
    ? handleOfType({ ...alias, node: alias.node.typeAnnotation }, depth + 1)
    : (TYPES.get(name.split('.').at(-1) ?? '') as Handle | undefined)
}

/** Where the application creates a client. */
export interface MadeClient {
  readonly origin: Origin
  /** The class or function of its library. */
  readonly maker: ExportRef
}

interface ReadClient {
  /** Undefined if the source does not show it. */
  readonly handle?: Handle | undefined
  readonly made?: MadeClient | undefined
}

/** The outermost of those methods in a chain of calls, with its object. */
const methodIn = (node: Node): readonly [gives: Handle | 'same', object: Node] | undefined => {
  if ('callee' in node) return methodIn(node.callee)
  if (node.type !== 'MemberExpression' && node.type !== 'OptionalMemberExpression') return undefined
  const gives = METHODS.get(lastNameOf(node) ?? '')
  if (gives !== undefined) return [gives, node.object]
  return 'callee' in node.object ? methodIn(node.object) : undefined
}

/** Whether a function on the way of a connection begins a transaction. */
const beginsTransaction = ({ trail }: Origin): boolean =>
  trail.some((step) =>
    wordsIn(ancestorsOf(step).find(isFunctionNode)).some((word) =>
      ['begin', 'starttransaction'].some((start) =>
        word.replaceAll(' ', '').toLowerCase().startsWith(start),
      ),
    ),
  )

const makerOf = (flow: ValueFlow, { node, file }: Located): ExportRef | undefined => {
  if (!('callee' in node)) return undefined
  // Prisma generates its client into the project.
  if (nameIn(node.callee) === 'PrismaClient')
    return { from: '@prisma/client', name: 'PrismaClient' }
  return flow
    .originsOf({ node: node.callee, file })
    .flatMap(({ exported, at }) =>
      exported ? { ...exported, name: at.path.at(-1) ?? exported.name } : [],
    )
    .find((one) => recipesFor(one).length > 0)
}

/** A framework gives a service what all its jobs share. */
const isInjected = ({ at }: Origin): boolean => {
  const around = ancestorsOf(at)
  const inner = around.find(isFunctionNode)
  const isOfClass = inner === undefined || ('kind' in inner && inner.kind === 'constructor')
  const isDeclared = at.node.type === 'ClassProperty' || 'typeAnnotation' in at.node
  return isDeclared && isOfClass && (around.find(isClassNode)?.decorators ?? []).length > 0
}

/** The manager of TypeORM is what its owner is. */
const isWhole = ({ path }: FlowStep): boolean => path.every((name) => name === 'manager')

export const readClient = (flow: ValueFlow, origin: Origin, depth = 0): ReadClient => {
  const { at, givenTo, trail } = origin
  const { node, file } = givenTo ?? at
  const of = (inner: Node | undefined): ReadClient => {
    const origins = inner && depth < DEPTH_MAX ? flow.originsOf({ node: inner, file }) : []
    const all = origins.map((one) => readClient(flow, one, depth + 1))
    return all.find(({ made }) => made) ?? all[0] ?? {}
  }
  const read = (): ReadClient => {
    if (!isWhole(at)) return {}
    const [gives, object] = ('callee' in node && methodIn(node)) || []
    if (gives !== undefined) return { ...of(object), ...(gives !== 'same' && { handle: gives }) }
    const maker = givenTo ? undefined : makerOf(flow, at)
    if (maker === undefined) return isInjected(origin) ? { handle: 'pool' } : {}
    // Drizzle takes the client of its driver.
    const inner = of('arguments' in node ? node.arguments[0] : undefined).handle
    const handle = inner ?? (maker.name === 'Client' ? 'connection' : 'pool')
    return { handle, made: handle === 'pool' ? { origin, maker } : undefined }
  }
  const { handle: seen, made } = read()
  const [typed] = trail.flatMap((step) =>
    isWhole(step) ? (handleOfType(annotationOf(step.node, step.file)) ?? []) : [],
  )
  const handle = isInjected(origin) ? (typed ?? seen) : (seen ?? typed)
  return {
    handle: handle === 'connection' && beginsTransaction(origin) ? 'transaction' : handle,
    made,
  }
}

export interface PassedClient extends ReadClient {
  readonly where: string
}

const known = new WeakMap<Callers, readonly PassedClient[]>()

/** One for each value that a caller may pass. */
export const passedClients = (callers: Callers): readonly PassedClient[] => {
  const found =
    known.get(callers) ??
    callers.passed.flatMap(({ where, origins }) =>
      origins
        .filter(({ isMissing }) => isMissing !== true)
        .map((origin) => ({ where, ...readClient(callers.flow.begin(), origin) })),
    )
  known.set(callers, found)
  return found
}
