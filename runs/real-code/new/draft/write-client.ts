/** Writes the argument for a parameter that takes a client: that of the application, or a new one. */

import { dirname } from 'node:path'
import { installedVersion } from '../../../user-code/modules/installed.ts'
import { lineOf } from '../source/callers.ts'
import { isFunctionNode, valueIn, wordsIn } from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { shapeOf } from '../source/type-shape.ts'
import { clientTypeOf, elementOf, likelyRecipes, SEVERAL } from './client-argument.ts'
import { recipesFor } from './client-recipes.ts'
import type { ClientRecipe, WantedClient } from './client-recipes.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { ownClientsFor, writeOwnClient } from './own-client.ts'
import { handleOfType, passedClients } from './passed-clients.ts'
import type { PassedClient } from './passed-clients.ts'
import type { ArgumentPlace, WriteArguments } from './slots.ts'

/** Names and types of one connection, and those of a pool. */
const SESSION =
  /^t$|tr?x$|transaction|(?<!prisma)client(?:base)?$|^conn|manager$|runner$|executor$|queryable$/i
const POOL = /pool$|^(?:dataSource|sequelize)$/i
/** The names that say more than a type can. */
const TRANSACTION = new Set(['t', 'tx', 'trx', 'transaction'])
const HOSTS = ['redis-1', 'redis-2', 'redis-3']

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

/** The type of the parameter decides, then the library of its callers, then its use. */
const chooseRecipe = (
  to: ModuleBuilder,
  parameter: Parameter,
  passed: readonly PassedClient[],
): ClientRecipe => {
  const type = clientTypeOf(elementOf(parameter))
  const ofCallers = passed.flatMap(({ made }) => (made ? recipesFor(made.maker) : []))
  const likely = type === undefined ? likelyRecipes(to.target, parameter) : recipesFor(type)
  const isPassed = (one: ClientRecipe): number =>
    Number(ofCallers.some(({ library }) => library === one.library))
  const takesPool = type === undefined && passed.some(({ handle }) => handle === 'pool')
  const all = [
    ...new Set([
      ...(takesPool ? ofCallers : []),
      ...likely.toSorted((one, other) => isPassed(other) - isPassed(one)),
    ]),
  ]
  const installed = all.filter(({ library }) =>
    installedVersion(library, dirname(to.target.module)),
  )
  // Without any, the trial run names the package to install.
  return to.choose(
    `client of ${parameter.name}`,
    installed.length > 0 ? installed : all.slice(0, 1),
  )
}

/** The application's own client: that of `typeof`, that of the callers, or the only one. The search leaves it if it does not start. */
const chooseOwnClient = (
  to: ModuleBuilder,
  parameter: Parameter,
  recipe: ClientRecipe,
  { callers }: ArgumentPlace,
  write: WriteArguments,
): { readonly title: string; write(): string } | undefined => {
  const shape = elementOf(parameter)
  const { exported } =
    shape.kind === 'typeof' && !isFunctionNode(valueIn(shape.at.node)) ? shape : {}
  if (exported !== undefined)
    return {
      title: 'the client of your application',
      write: () =>
        to.import(exported, exported.name === 'default' ? parameter.name : exported.name),
    }
  if (callers === undefined) return undefined
  const made = passedClients(callers)
    .flatMap((one) => one.made ?? [])
    .find(({ maker }) => recipesFor(maker).some(({ library }) => library === recipe.library))
  const all = ownClientsFor(to.target, callers.flow, recipe, made)
  const own = to.choose(`own client of ${parameter.name}`, [...all, undefined])
  return (
    own && {
      title: `the client of your application (${lineOf(own.at)})`,
      write: () => writeOwnClient(to, own, write),
    }
  )
}

export const clientArgument = (
  to: ModuleBuilder,
  parameter: Parameter,
  place: ArgumentPlace,
  write: WriteArguments,
): string => {
  const { name, use } = parameter
  const { id, isOfCall = false, callers } = place
  const shape = elementOf(parameter)
  const type = clientTypeOf(shape)
  const passed = callers === undefined ? [] : passedClients(callers)
  const recipe = chooseRecipe(to, parameter, passed)
  if (
    recipe.store === 'redis' &&
    (SEVERAL.test(name) || shapeOf(parameter.type).kind === 'array')
  ) {
    to.guesses.add(`\`${name}\` has ${recipe.title} for each of three servers.`)
    return `[${HOSTS.map((host) => recipe.write(to, { type, host })).join(', ')}]`
  }
  const inner =
    shape.kind === 'package' && shape.name === 'Repository' ? shapeOf(shape.of) : undefined
  const entity = inner?.kind === 'class' ? inner.exported : undefined
  const wanted: WantedClient = { type, entity, connects: use.members('called').includes('connect') }
  const own = chooseOwnClient(to, parameter, recipe, place, write)
  const { transaction, connection = transaction, base = recipe.write } = recipe
  const pool = (): string => own?.write() ?? base(to, wanted)
  const kind = to.draft.handle?.id === id ? to.draft.handle.kind : undefined
  const isConnection =
    (recipe.isConnection === true && shape.kind !== 'typeof') || type?.name === 'ReservedSql'
  const mayOpen =
    isOfCall &&
    (mayBeTransaction(to, parameter) || passed.some((one) => one.handle === 'transaction'))
  const opens = kind === undefined ? mayOpen && to.draft.opensTransaction === true : kind !== 'pool'

  if (transaction !== undefined && connection !== undefined) {
    const written = kind ?? (opens ? 'transaction' : isConnection ? 'connection' : 'pool')
    const ofType = TRANSACTION.has(name) ? 'transaction' : handleOfType(parameter.type)
    if (place.within.length === 0 && entity === undefined)
      to.client = { id, name, written, ofType, passed, pool: opens ? pool() : undefined }
    const around = kind === 'connection' ? connection : transaction
    if (opens || (kind === undefined && mayOpen)) to.enclosure = (body) => around(pool(), body)
    if (opens) {
      const what =
        around === transaction ? 'a transaction that' : 'one connection for each job, which'
      const { where } = passed.find(({ handle }) => handle === written) ?? {}
      to.guesses.add(
        `\`${name}\` is ${what} the module opens with ${own?.title ?? recipe.library}${where === undefined ? '' : `, as in ${where}`}.`,
      )
      return around === transaction ? 'tx' : 'connection'
    }
  }
  const isNew = own === undefined || (isConnection && kind === undefined)
  const title = isConnection && kind === 'pool' ? `a pool of ${recipe.library}` : recipe.title
  to.guesses.add(`\`${name}\` is ${isNew ? `${title} with default options` : own.title}.`)
  if (isNew && type === undefined && recipe.ignoresArguments === true)
    to.doubts.add(`\`${name}\` may not be ${recipe.title}`)
  if (!isNew) return (shape.kind !== 'typeof' && recipe.partOf?.(to, pool(), wanted)) || pool()
  const made = isConnection && kind === 'pool' ? pool() : recipe.write(to, wanted)
  // These types depend on options that the module does not know.
  const isExact = type !== undefined && !/^(?:@?redis|drizzle)/.test(type.from)
  return isExact || parameter.type === undefined ? made : `${made}« as never»`
}
