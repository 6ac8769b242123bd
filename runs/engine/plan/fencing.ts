/** What the protected store checks. If it checked tokens of a lock that gives none, it would refuse every write. */

import { algorithms, givesOf, isRealCode } from '#algorithms'
import type { AnyAlgorithm, Fencing, ParameterDefinition } from '#algorithms'
import { InputError } from './errors.ts'
import { whyNoStore } from './only-locks.ts'
import type { Plan } from './plan.ts'
import { priceOfSetting } from './priced-settings.ts'
import { parametersOf } from './resolve.ts'

/** Values of a lock's parameters. */
export type Parameters = Readonly<Record<string, number | boolean | string>>

const givesToken = (lock: AnyAlgorithm, parameters: Parameters): boolean =>
  givesOf(lock, parameters).token

/** The values of a parameter that is a flag or a choice; none for a number. */
export const wordsOfParameter = (
  definition: ParameterDefinition,
): readonly (boolean | string)[] => {
  if (definition.type === 'flag') return [true, false]
  return definition.type === 'choice' ? definition.words : []
}

/** The parameter that makes the lock give tokens, with its value; undefined if there is none. */
const tokenSetting = (
  lock: AnyAlgorithm,
  parameters: Parameters,
): readonly [name: string, value: boolean | string] | undefined => {
  for (const [name, definition] of Object.entries(lock.parameters)) {
    const word = wordsOfParameter(definition).find((value) =>
      givesToken(lock, { ...parameters, [name]: value }),
    )
    if (word !== undefined) return [name, word]
  }
  return undefined
}

/** Locks that give tokens by default. */
const locksWithTokens = (): readonly string[] =>
  algorithms.filter((one) => givesToken(one, parametersOf(one, {}))).map(({ name }) => name)

const howToGetOne = (lock: AnyAlgorithm, parameters: Parameters): string => {
  const setting = tokenSetting(lock, parameters)
  if (setting !== undefined && priceOfSetting(lock, ...setting) === undefined) {
    const [name, value] = setting
    return `set its parameter ${name} to ${value} (--set ${name}=${value})`
  }
  if (isRealCode(lock)) {
    return 'export the token from its module: `export const token = (held) => held.fence`, a number that is higher for each grant'
  }
  return algorithms.includes(lock)
    ? `these locks give tokens: ${locksWithTokens().join(', ')}`
    : 'end acquire with `return { token }`, where each grant has a higher number than the one before, and declare `gives: () => ({ token: true, validity: false })`'
}

/** The parameters that must change so that this lock gives tokens, mostly none; undefined if it cannot give any. */
export const settingsForFencing = (
  algorithm: AnyAlgorithm,
  parameters: Parameters,
): Readonly<Record<string, boolean | string>> | undefined => {
  if (givesToken(algorithm, parameters)) return {}
  const setting = tokenSetting(algorithm, parameters)
  return setting === undefined ? undefined : Object.fromEntries([setting])
}

const wanted = (
  algorithm: AnyAlgorithm,
  parameters: Parameters,
  asked: Fencing | undefined,
): Fencing => asked ?? algorithm.fencing?.(parameters as never) ?? 'off'

/** What the store checks in a run of this plan. */
export const storeChecks = (lock: AnyAlgorithm, { parameters, store }: Plan): Fencing =>
  wanted(lock, parametersOf(lock, parameters), store.fencing)

/** The reason why the store cannot do the requested checks, or those that the lock asks for, and how to fix it. Undefined if it can. */
export const whyNoFencing = (
  algorithm: AnyAlgorithm,
  parameters: Parameters,
  asked?: Fencing,
): string | undefined => {
  const fencing = wanted(algorithm, parameters, asked)
  if (fencing === 'off') return undefined
  const noStore = whyNoStore(algorithm)
  if (noStore !== undefined) return `${algorithm.name} is ${noStore}; leave the field out`
  if (fencing === 'compare' || givesToken(algorithm, parameters)) return undefined
  return `${algorithm.name} gives no fencing tokens, so the store would reject every write; ${howToGetOne(algorithm, parameters)}`
}

/**
 * What the store checks: set in the plan, or else by the lock.
 *
 * @throws InputError if the lock gives nothing that can be checked
 */
export const fencingOf = (
  algorithm: AnyAlgorithm,
  parameters: Parameters,
  asked: Fencing | undefined,
): Fencing => {
  const fencing = wanted(algorithm, parameters, asked)
  const why = whyNoFencing(algorithm, parameters, asked)
  if (why !== undefined) throw new InputError(`store.fencing (--fencing) is "${fencing}": ${why}`)
  return fencing
}
