/** Decides whether a parameter takes a client of Redis or PostgreSQL, and which one. */

import { dirname } from 'node:path'
import { parseFile } from '../../../files/syntax-tree.ts'
import { importsOf } from '../../../user-code/load/imports.ts'
import { packageNameOf } from '../../../user-code/modules/package-file.ts'
import { isPathReference } from '../../../engine/plan/reference.ts'
import type { ExportRef } from '../source/declarations.ts'
import { wordsIn } from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { originsOf, shapeOf } from '../source/type-shape.ts'
import type { TypeShape } from '../source/type-shape.ts'
import { librariesOfPackage } from './client-libraries.ts'
import { CLIENT_RECIPES, recipesFor } from './client-recipes.ts'
import type { ClientRecipe } from './client-recipes.ts'
import type { Target } from './draft.ts'

export const SEVERAL = /(?:redises|clients|servers|nodes|instances|^connections)$/i
const ONE =
  /^_?(?:\w*(?:redis|valkey)|(?:redis|pg|db|sql|database|postgres|lock)?_?(?:client|conn|connection|instance|pool)|cache|kv|store|db|pg|postgres|database|knex|sql|prisma|sequelize|drizzle|kysely|dataSource|queryable|executor|(?:entity)?manager|(?:query)?runner|t|tr?x|transaction)$/i
const COMMANDS = /^(?:set|setnx|eval|query|execute|raw|transaction|\$\w+Raw\w*)$/i
const SQL =
  /pg_\w*advisory|\binsert\s+into\b|\bfor\s+update\b|\block\s+table\b|\bupdate\s+\S+\s+set\b|^(?:knex|pg|onConflict\w*)$/is
const CLIENT_TYPE =
  /(?:redis|client(?:type)?|connection|pool|db|database|executor|transaction|tx)$/i

/** The store that the lock's file speaks to, as far as its words show. */
export const storeOf = ({ file }: Target): ClientRecipe['store'] =>
  wordsIn(parseFile(file)).some((word) => SQL.test(word)) ? 'sql' : 'redis'

export const clientTypeOf = (shape: TypeShape): ExportRef | undefined => {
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
export const elementOf = ({ type }: Parameter): TypeShape => {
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
export const likelyRecipes = (target: Target, parameter: Parameter): readonly ClientRecipe[] => {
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
