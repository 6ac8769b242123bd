/** The options of a lock's services: those of a plan, and those that the user has stated about their own servers. */

import type { AnyAlgorithm } from '#algorithms'
import { services } from '#sim'
import type { AnyService } from '#sim'
import { InputError, unknownName } from './errors.ts'
import type { Parameters } from './fencing.ts'
import { servicesOf } from './lock-setup.ts'
import type { Plan } from './plan.ts'

/** What the user's servers are like, e.g. `{ persistence: 'always' }`. An option applies to each service that has it. */
export type StatedOptions = Readonly<Record<string, number | boolean | string>>

type Options = Readonly<Record<string, unknown>>

/** The expected value of an option, or undefined if the value is valid. */
const expectedOption = (
  words: readonly string[] | undefined,
  byDefault: unknown,
  value: unknown,
): string | undefined => {
  if (words !== undefined) {
    return words.includes(value as string) ? undefined : `one of ${words.join(', ')}`
  }
  if (typeof value !== typeof byDefault) {
    return `a ${typeof byDefault} such as ${JSON.stringify(byDefault)}`
  }
  if (typeof value !== 'number' || value >= 0 || value === byDefault) return undefined
  return 'a number, 0 or more'
}

const hasOption = ({ options }: AnyService, name: string): boolean =>
  Object.hasOwn(options as Options, name)

const optionNames = (definitions: readonly AnyService[]): readonly string[] => [
  ...new Set(definitions.flatMap(({ options }) => Object.keys(options as Options))),
]

/**
 * Checks one option of a service. `place` says where it was written.
 *
 * @throws InputError for an unknown option or an invalid value
 */
export const checkOption = (
  place: string,
  definition: AnyService,
  [name, value]: readonly [string, unknown],
): void => {
  if (!hasOption(definition, name)) {
    throw new InputError(`${place}: ${unknownName('option', name, optionNames([definition]))}`)
  }
  const byDefault = (definition.options as Options)[name]
  const expected = expectedOption(definition.optionWords?.[name], byDefault, value)
  if (expected !== undefined) {
    throw new InputError(`${place}: found ${JSON.stringify(value)}, expected ${expected}`)
  }
}

const definitionsOf = (algorithm: AnyAlgorithm): readonly AnyService[] =>
  [...servicesOf(algorithm).values()].map(({ service }) => service)

/** Whether a service of this lock has this option. */
export const isServiceOption = (algorithm: AnyAlgorithm, name: string): boolean =>
  definitionsOf(algorithm).some((definition) => hasOption(definition, name))

/**
 * Checks what is stated about the servers of these locks. One of them must have each option.
 *
 * @throws InputError for an unknown option or an invalid value
 */
export const checkStated = (
  place: string,
  locks: readonly AnyAlgorithm[],
  stated: StatedOptions = {},
): void => {
  for (const [name, value] of Object.entries(stated)) {
    const definitions = [...new Set(locks.flatMap(definitionsOf))]
    const having = definitions.filter((definition) => hasOption(definition, name))
    for (const definition of having) checkOption(`${place} ${name}`, definition, [name, value])
    if (having.length > 0) continue
    const known = optionNames(definitions)
    const owner = definitions.map((definition) => definition.name).join(', ')
    throw new InputError(
      known.length === 0
        ? `${place} ${name}: this lock has no servers with options`
        : `${place} of ${owner}: ${unknownName('option', name, known)}`,
    )
  }
}

/**
 * The stated options without those of other services, because one command may run locks on several.
 *
 * @throws InputError for an option that no service has, or an invalid value
 */
export const applyingTo = (algorithm: AnyAlgorithm, stated: StatedOptions): StatedOptions => {
  const isForeign = (name: string): boolean =>
    !isServiceOption(algorithm, name) &&
    Object.values<AnyService>(services).some((one) => hasOption(one, name))
  const applying = Object.fromEntries(Object.entries(stated).filter(([name]) => !isForeign(name)))
  checkStated('service', [algorithm], applying)
  return applying
}

/** All that is stated about the servers of a lock: by the caller, or else in its module. */
export const statedFor = (algorithm: AnyAlgorithm, asked: StatedOptions = {}): StatedOptions =>
  applyingTo(algorithm, { ...algorithm.statedOptions, ...asked })

/** The options with which the servers of a service start, as far as they differ from its defaults. */
export const optionsInRun = (
  { algorithm, parameters }: { readonly algorithm: AnyAlgorithm; readonly parameters: Parameters },
  { statedOptions = {}, services: planned }: Plan,
  { service, definition }: { readonly service: string; readonly definition: AnyService },
): Options => ({
  ...algorithm.services?.(parameters as never)[service],
  ...Object.fromEntries(
    Object.entries(statedOptions).filter(([name]) => hasOption(definition, name)),
  ),
  // Only a repair that is being tried sets an option that is stated, too.
  ...planned[service],
})

/** Stated options as the user types them: `persistence=always`. */
export const statedWords = (stated: StatedOptions = {}): readonly string[] =>
  Object.entries(stated).map((entry) => entry.join('='))

/** The same at the end of a phrase: ` with persistence=always`. Empty if nothing is stated. */
export const withStatedText = (stated: StatedOptions = {}): string =>
  Object.keys(stated).length === 0 ? '' : ` with ${statedWords(stated).join(', ')}`

/** The same on the command line. */
export const serviceFlags = (stated: StatedOptions = {}): readonly string[] =>
  statedWords(stated).flatMap((word) => ['--service', word])
