/** Finds the export by which an application shares or creates its client, and writes its use. */

import { nameIn } from '../../../files/syntax-tree.ts'
import { callersIn } from '../source/callers.ts'
import { bindingsOf, ownFileOf } from '../source/declarations.ts'
import type { Located } from '../source/declarations.ts'
import { exportsIn } from '../source/nearby-exports.ts'
import type { OwnExport } from '../source/nearby-exports.ts'
import { resultsOf } from '../source/scopes.ts'
import { isFunctionNode, parametersOf, valueIn } from '../source/signatures.ts'
import { ValueFlow } from '../source/value-flow.ts'
import type { FlowStep } from '../source/value-flow.ts'
import { accessOf } from '../text.ts'
import { recipesFor } from './client-recipes.ts'
import type { ClientRecipe } from './client-recipes.ts'
import type { Target } from './draft.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { readClient } from './passed-clients.ts'
import type { MadeClient } from './passed-clients.ts'
import type { WriteArguments } from './slots.ts'

/** The method that starts what a package creates. */
export const STARTED_BY: Readonly<Record<string, string>> = {
  createClient: 'connect',
  Client: 'connect',
  Redis: 'connect',
  DataSource: 'initialize',
}

interface OwnClient extends OwnExport {
  /** The properties that lead from the export, or from its result, to the client. */
  readonly path: readonly string[]
  /** The method that the module calls first. */
  readonly start?: string | undefined
}

const FILES_MAX = 20
const EXPORTS_MAX = 2

/** Loading a file that imports the lock may start the application. */
const usesLock = (file: string, target: Target): boolean =>
  [...bindingsOf(file).imports.values()].some(({ from }) => ownFileOf(from, file) === target.file)

/** The exports among the steps to a client: each as it is, and started by the module. */
const readingsOf = (
  target: Target,
  steps: readonly FlowStep[],
  { maker }: MadeClient,
): readonly OwnClient[] => {
  const exports = steps.flatMap(({ node, file, path }) =>
    (file === undefined || usesLock(file, target) ? [] : exportsIn(file))
      .filter(({ at }) => at.node === node || (isFunctionNode(node) && valueIn(at.node) === node))
      .map((own) => ({ ...own, path: path.filter((name) => name !== 'manager') })),
  )
  const start = STARTED_BY[maker.name]
  return exports
    .filter(({ at }, index) => exports.findIndex((one) => one.at.node === at.node) === index)
    .slice(0, EXPORTS_MAX)
    .flatMap((own) => (start === undefined ? [own] : [own, { ...own, start }]))
}

/** The pools that an export is, or returns. */
const poolsOf = (flow: ValueFlow, at: Located): readonly MadeClient[] => {
  const value = { ...at, node: valueIn(at.node) }
  return (isFunctionNode(value.node) ? resultsOf(value) : [value.node])
    .flatMap((node) => flow.begin().originsOf({ ...at, node }))
    .flatMap((origin) => {
      const { made, handle } = readClient(flow, origin)
      return made && handle === 'pool' ? made : []
    })
}

const searched = new WeakMap<ValueFlow, Map<ClientRecipe, readonly OwnClient[]>>()

/** The exported clients of a recipe's library, if only one place in the project creates them. */
const searchProject = (
  target: Target,
  flow: ValueFlow,
  recipe: ClientRecipe,
): readonly OwnClient[] => {
  const quoted = [`'${recipe.library}`, `"${recipe.library}`, `'drizzle-orm/`, `"drizzle-orm/`]
  const files = flow.files.where(
    (text) => quoted.some((one) => text.includes(one)) && CREATES.some((one) => text.includes(one)),
    FILES_MAX,
  )
  // Who calls an export does not matter here, and to find that out may parse hundreds of files.
  const local = new ValueFlow(flow.files, 0)
  const steps: FlowStep[] = []
  let only: MadeClient | undefined
  for (const file of files)
    for (const { at } of exportsIn(file))
      for (const made of poolsOf(local, at)) {
        if (!recipesFor(made.maker).includes(recipe)) continue
        only ??= made
        if (made.origin.at.node !== only.origin.at.node) return []
        steps.push({ ...at, path: [] })
      }
  return only === undefined ? [] : readingsOf(target, steps, only)
}

/** Skips the many files that only use a library. */
const CREATES = [
  'new Pool',
  '.Pool(',
  'new Kysely',
  'new DataSource',
  'new Sequelize',
  'new PrismaClient',
  'drizzle(',
  'postgres(',
  'knex(',
  'Knex(',
]

/**
 * The ways to the application's own client, the most likely first.
 *
 * @param made the client that the callers pass, if they show it
 */
export const ownClientsFor = (
  target: Target,
  flow: ValueFlow,
  recipe: ClientRecipe,
  made: MadeClient | undefined,
): readonly OwnClient[] => {
  if (made !== undefined) return readingsOf(target, made.origin.trail, made)
  // An application often has several clients of Redis, each for another purpose.
  if (recipe.store !== 'sql') return []
  const known = searched.get(flow) ?? new Map<ClientRecipe, readonly OwnClient[]>()
  searched.set(flow, known.set(recipe, known.get(recipe) ?? searchProject(target, flow, recipe)))
  return known.get(recipe) ?? []
}

/** Adds its statements, and returns the expression for it. */
export const writeOwnClient = (
  to: ModuleBuilder,
  { at, exported, path, start }: OwnClient,
  write: WriteArguments,
): string =>
  to.once(at.node, () => {
    const value = { ...at, node: valueIn(at.node) }
    const wanted = ('id' in at.node && nameIn(at.node.id)) || 'db'
    const name = to.import(exported, exported.name === 'default' ? wanted : exported.name)
    const place = { id: name, within: [at.node], callers: callersIn(to.target, value) }
    const waits = 'async' in value.node && value.node.async === true ? 'await ' : ''
    const whole = isFunctionNode(value.node)
      ? to.declare('db', `${waits}${name}(${write(to, parametersOf(value), place).join(', ')})`)
      : name
    const client = path.reduce(accessOf, whole)
    if (start !== undefined) to.statements.push(`await ${client}.${start}()`)
    return client
  })
