/** Writes a module of NestJS that has only what a service needs, and takes the service from it. */

import type { ModuleBuilder } from '../draft/module-builder.ts'
import { HOOKS } from '../draft/object-start.ts'
import { importOwn } from '../draft/services.ts'
import { mayCarryData, placeholderFor, stubFor } from '../draft/stubs.ts'
import { lineOf } from '../source/callers.ts'
import type { Located } from '../source/declarations.ts'
import { declaredMembers } from '../source/member-reader.ts'
import { exportsIn } from '../source/nearby-exports.ts'
import { wordsIn } from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { originsOf } from '../source/type-shape.ts'
import { usesIn } from '../surroundings/variable-uses.ts'
import { indent, objectLiteral, stringLiteral } from '../text.ts'
import { copyOf } from '../draft/copy-expression.ts'
import type { ModuleEntry } from './module-entries.ts'

export interface Stub {
  readonly parameter: Parameter
  readonly token: Located | string
  /** Whether the code needs it, but no module gives it. */
  readonly isNeeded: boolean
}

export interface Wiring {
  /** Each before those that need it. */
  readonly entries: readonly ModuleEntry[]
  readonly stubs: readonly Stub[]
  /** The token of the service, if that is not its class. */
  readonly token: Located | undefined
  /** Whether imported modules inject what the module has, as from a global one. */
  readonly isShared: boolean
}

/** The options of `ConfigModule` that check the variables of the whole application. */
export const VALIDATION = ['validate', 'validationSchema']

const validates = ({ at }: ModuleEntry): boolean =>
  wordsIn(at.node).some((word) => VALIDATION.includes(word))

/** The variables that the rules of a validator ask for. */
const requiredBy = ({ at }: ModuleEntry): readonly string[] =>
  [...new Set(originsOf(at).files)]
    .flatMap((file) => (file === undefined ? [] : usesIn(file)))
    .flatMap(({ name, isRule, hasDefault }) => (isRule === true && !hasDefault ? name : []))

const stubText = (to: ModuleBuilder, { parameter, token, isNeeded }: Stub): string => {
  if (isNeeded) to.unbuilt.add(parameter.name)
  // NestJS calls the hooks of a value, too.
  const value = mayCarryData(to, parameter)
    ? `{ __proto__: ${placeholderFor(to, parameter)}, ${HOOKS.map((hook) => `${hook}: null`).join(', ')} }`
    : stubFor(to, parameter)
  return `{ provide: ${typeof token === 'string' ? stringLiteral(token) : copyOf(to, token)}, useValue: ${value} }`
}

/** The class of a module may connect the client that its factory creates. As a provider, it gets the same hooks. */
const startersOf = (to: ModuleBuilder, entries: readonly ModuleEntry[]): readonly string[] =>
  [
    ...new Set(
      entries.flatMap(({ list, plain, module }) =>
        list === 'providers' && !plain ? module.at : [],
      ),
    ),
  ]
    .filter((at) => declaredMembers(at).some(({ name }) => HOOKS.includes(name)))
    .flatMap(({ node, file = '' }) => exportsIn(file).filter(({ at }) => at.node === node))
    .map(({ at, exported }) => importOwn(to, exported, at))

const listText = (elements: readonly string[]): string =>
  elements.length === 0 ? '[]' : `[\n${indent(elements.map((one) => `${one},`).join('\n'))}\n]`

/**
 * Returns the expression for the service; undefined if the search has chosen to build it with `new`.
 *
 * @param service the name of its class in the module
 */
export const writeWiring = (
  to: ModuleBuilder,
  { entries, stubs, token, isShared }: Wiring,
  service: string,
): string | undefined => {
  const checked = entries.filter(validates)
  const way = to.choose('service from its module', [
    'whole',
    ...(checked.length > 0 ? ['unchecked'] : []),
    'none',
  ])
  if (way === 'none') return undefined
  if (way === 'whole') for (const name of checked.flatMap(requiredBy)) to.environment.add(name)
  else to.guesses.add('The variables are not validated, so they lack the defaults of your schema.')
  const copies = (list: ModuleEntry['list']): readonly string[] =>
    entries.flatMap((one) =>
      one.list === list ? copyOf(to, one.at, way === 'whole' ? [] : VALIDATION) : [],
    )
  const imports = to.declare('imports', `await Promise.all(${listText(copies('imports'))})`)
  const providers = to.declare(
    'providers',
    listText([
      ...stubs.map((one) => stubText(to, one)),
      ...copies('providers'),
      ...startersOf(to, entries),
    ]),
  )
  const common = (name: string): string => to.import({ from: '@nestjs/common', name })
  const module = to.unique('Wiring')
  const exports = isShared ? [['exports', `[...${imports}, ...${providers}]`] as const] : []
  to.statements.push(
    `class ${module} {}`,
    `${common('Module')}(${objectLiteral([['imports', imports], ['providers', providers], ...exports])})(${module})`,
    ...(isShared ? [`${common('Global')}()(${module})`] : []),
  )
  const factory = to.import({ from: '@nestjs/core', name: 'NestFactory' })
  const app = to.declare(
    'app',
    `await ${factory}.createApplicationContext(${module}, {\n  logger: ['error', 'warn'],\n  abortOnError: false,\n})`,
  )
  const copied = entries.flatMap(({ at, plain }) => (plain === undefined ? lineOf(at) : []))
  to.guesses.add(
    `NestJS builds ${service} with what it needs of your modules, copied from ${[...new Set(copied)].join('; ')}.`,
  )
  return token === undefined
    ? `${app}.get(${service})`
    : `${app}.get«<${service}>»(${copyOf(to, token)}« as never»)`
}
