/** Decides whether a parameter takes a client of Redis or PostgreSQL, and writes that argument. */

import { dirname } from 'node:path'
import { parseFile } from '../../../../files/syntax-tree.ts'
import { importsOf } from '../../../../user-code/load/imports.ts'
import { packageNameOf } from '../../../../user-code/node/loader/package-file.ts'
import { isPathReference } from '../../../../engine/plan/reference.ts'
import { installedVersion } from '../installed.ts'
import type { ExportRef } from '../source/declarations.ts'
import { isFunctionNode, valueIn, wordsIn } from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { originsOf, shapeOf } from '../source/type-shape.ts'
import type { TypeShape } from '../source/type-shape.ts'
import { librariesOfPackage } from './client-libraries.ts'
import { CLIENT_RECIPES } from './client-recipes.ts'
import type { ClientRecipe, WantedClient } from './client-recipes.ts'
import type { Target } from './draft.ts'
import type { ModuleBuilder } from './module-builder.ts'

const SEVERAL = /(?:redises|clients|servers|nodes|instances|^connections)$/i
const ONE =
  /^_?(?:\w*(?:redis|valkey)|(?:redis|pg|db|sql|database|postgres|lock)?_?(?:client|conn|connection|instance|pool)|cache|kv|store|db|pg|postgres|database|knex|sql|prisma|sequelize|drizzle|kysely|dataSource|queryable|executor|(?:entity)?manager|(?:query)?runner|t|tr?x|transaction)$/i
const COMMANDS = /^(?:set|setnx|eval|query|execute|raw|transaction|\$\w+Raw\w*)$/i
const SQL =
  /pg_\w*advisory|\binsert\s+into\b|\bfor\s+update\b|\block\s+table\b|\bupdate\s+\S+\s+set\b|^(?:knex|pg|onConflict\w*)$/is
const CLIENT_TYPE =
  /(?:redis|client(?:type)?|connection|pool|db|database|executor|transaction|tx)$/i
/** Names and types of one connection, and those of a pool. */
const SESSION =
  /^t$|tr?x$|transaction|(?<!prisma)client(?:base)?$|^conn|manager$|runner$|executor$|queryable$/i
const POOL = /pool$|^(?:dataSource|sequelize)$/i
const HOSTS = ['redis-1', 'redis-2', 'redis-3']

/** The store that the lock's file speaks to, as far as its words show. */
export const storeOf = ({ file }: Target): ClientRecipe['store'] =>
  wordsIn(parseFile(file)).some((word) => SQL.test(word)) ? 'sql' : 'redis'

/** The recipes for a type from a package. */
export const recipesFor = ({ from, name }: ExportRef): readonly ClientRecipe[] =>
  CLIENT_RECIPES.filter(({ type }) => type.test(`${from}#${name}`))

const clientTypeOf = (shape: TypeShape): ExportRef | undefined => {
  const types =
    shape.kind === 'typeof' ? originsOf(shape.at).exports : shape.kind === 'package' ? [shape] : []
  return types.find((type) => recipesFor(type).length > 0)
}

/** The methods that a parameter has or is asked for. */
export const methodsOf = ({ type, use }: Parameter): readonly string[] => {
  const shape = shapeOf(type)
  const declared = shape.kind === 'object' ? shape.members : []
  const methods = declared.filter((one) => shapeOf(one.type).kind === 'function')
  return [...methods.map(({ name }) => name), ...use.members('called')]
}

/** The type of the parameter, or of its elements. */
const elementOf = ({ type }: Parameter): TypeShape => {
  const shape = shapeOf(type)
  return shape.kind === 'array' ? shapeOf(shape.of) : shape
}

/** Whether a parameter takes one or several clients: by its type, or else by its methods or its name. */
export const takesClient = (parameter: Parameter): boolean => {
  const shape = elementOf(parameter)
  if (clientTypeOf(shape) !== undefined) return true
  if (!['object', 'unknown', 'package', 'typeof'].includes(shape.kind)) return false
  // The cache of another package has `set`, too, with other arguments.
  if (shape.kind === 'package' && !CLIENT_TYPE.test(shape.name)) return false
  if (methodsOf(parameter).some((name) => COMMANDS.test(name))) return true
  return shape.kind !== 'object' && [ONE, SEVERAL].some((names) => names.test(parameter.name))
}

const usedLibraries = new WeakMap<Target, readonly string[]>()

const librariesOf = (target: Target): readonly string[] => {
  const { what, file, module } = target
  const found =
    usedLibraries.get(target) ??
    (isPathReference(what) || storeOf(target) === 'sql'
      ? importsOf(file).packages
      : librariesOfPackage(packageNameOf(what), file, dirname(module)))
  usedLibraries.set(target, found)
  return found
}

/** Without a type: first the clients whose methods it calls, then those that the code imports. */
const likelyRecipes = (target: Target, parameter: Parameter): readonly ClientRecipe[] => {
  const words = [parameter.name, ...methodsOf(parameter)]
  const store = /redis/i.test(parameter.name)
    ? 'redis'
    : words.includes('query')
      ? 'sql'
      : storeOf(target)
  const isUsed = ({ library }: ClientRecipe): boolean => librariesOf(target).includes(library)
  const rankOf = (recipe: ClientRecipe): number =>
    4 * Number(words.some((word) => recipe.sign?.test(word))) +
    2 * Number(recipe.store === store) +
    Number(isUsed(recipe))
  // The file of a job often uses both stores.
  const mayBeAny = target.isJob && !/redis/i.test(parameter.name)
  const all = CLIENT_RECIPES.filter(
    (recipe) => (mayBeAny || recipe.store === store) && recipe.needsType !== true,
  )
  // A package says in its manifest which clients it supports.
  const supported = isPathReference(target.what) || store === 'sql' ? all : all.filter(isUsed)
  return supported.toSorted((one, other) => rankOf(other) - rankOf(one))
}

/** The application's own client, if the type is `typeof` that. */
const ownClientOf = (shape: TypeShape): ExportRef | undefined =>
  shape.kind === 'typeof' && !isFunctionNode(valueIn(shape.at.node)) ? shape.exported : undefined

/**
 * A lock of a transaction that is taken through a pool ends at once. A transaction in place of the pool would hide that defect. Only a
 * function without work is of no use outside of a transaction, so it needs no sign of one.
 */
const mayBeTransaction = ({ draft }: ModuleBuilder, { name, type }: Parameter): boolean => {
  const has = (pattern: RegExp, words: readonly string[]): boolean =>
    words.some((word) => pattern.test(word))
  const ofType = wordsIn(type?.node)
  if (has(SESSION, ofType)) return true
  return !has(POOL, [name, ...ofType]) && (draft.form === 'pair' || SESSION.test(name))
}

/**
 * Writes the argument for a parameter that takes a client.
 *
 * @param isOfCall whether the tested function takes it, so that it may be the caller's transaction
 */
export const clientArgument = (
  to: ModuleBuilder,
  parameter: Parameter,
  isOfCall: boolean,
): string => {
  const { name, use } = parameter
  const shape = elementOf(parameter)
  const type = clientTypeOf(shape)
  const all = type === undefined ? likelyRecipes(to.target, parameter) : recipesFor(type)
  const installed = all.filter(({ library }) =>
    installedVersion(library, dirname(to.target.module)),
  )
  // Without any, the trial run names the package to install.
  const recipe = to.choose(`client of ${name}`, installed.length > 0 ? installed : all.slice(0, 1))
  const inner =
    shape.kind === 'package' && shape.name === 'Repository' ? shapeOf(shape.of) : undefined
  const entity = inner?.kind === 'class' ? inner.exported : undefined
  const wanted: WantedClient = { type, entity, connects: use.members('called').includes('connect') }
  const own = ownClientOf(shape)
  const write = (how = recipe.write): string =>
    own === undefined ? how(to, wanted) : to.import(own, own.name === 'default' ? name : own.name)
  const title = own === undefined ? recipe.title : 'the client of your application'
  const { transaction, base = recipe.write } = recipe

  if (isOfCall && transaction !== undefined && mayBeTransaction(to, parameter)) {
    to.enclosure = (body) => transaction(write(base), body)
    if (to.draft.opensTransaction === true) {
      to.guesses.add(
        `\`${name}\` is a transaction that the module opens with ${own === undefined ? recipe.library : title}.`,
      )
      return 'tx'
    }
  }
  if (
    recipe.store === 'redis' &&
    (SEVERAL.test(name) || shapeOf(parameter.type).kind === 'array')
  ) {
    to.guesses.add(`\`${name}\` has ${title} for each of three servers.`)
    return `[${HOSTS.map((host) => recipe.write(to, { type, host })).join(', ')}]`
  }
  to.guesses.add(`\`${name}\` is ${title}${own === undefined ? ' with default options' : ''}.`)
  if (type === undefined && recipe.ignoresArguments === true)
    to.doubts.add(`\`${name}\` may not be ${title}`)
  // These types depend on options that the module does not know.
  const isExact =
    own !== undefined || (type !== undefined && !/^(?:@?redis|drizzle)/.test(type.from))
  return isExact || parameter.type === undefined ? write() : `${write()}« as never»`
}
