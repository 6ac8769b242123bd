/** Chooses an argument for each parameter of a lock, by the name of the parameter. */

import type { Parameter } from './function-signature.ts'

/** The name of a parameter that is an object with options. */
export const OPTIONS =
  /^(?:options|opts|config|settings|params)$|[a-z](?:Options|Opts|Config|Settings)$/

/** Marks options of which nothing is known. If the lock works without any, there is nothing to do. */
export const UNKNOWN_OPTIONS = ' /* TODO: options */'

/** The callback to run while the lock is held, as in `withLock(name, work)`. */
const WORK = /^(?:fn|f|cb|func|callback|done|work|task|job|action|body|handler|routine)$/i

const CLIENTS = /(?:redises|clients|servers|nodes|instances|connections)$/i
/** Does not match `redisUrl` or `clientOptions`, from which a client is created. */
const CLIENT =
  /^(?!.*(?:ur[il]|string|host|port|options|opts|config|settings|password|prefix|key|name|id|ttl|ms|timeout)$).*(?:redis|client|conn|cache)/i

/** Identifies the holder, so no two holds may have the same. */
const OWNER =
  /^(?:lock_?)?(?:owner|holder|token|value)$|^(?:owner|holder|client|worker|instance|process)_?id$/i

const NAMES = /(?:names|keys|resources)$/i
const NAME = /name|key|resource|lock|id$/i

const ADDRESS = `'redis://redis'`
const ADDRESSES = `['redis://redis-1', 'redis://redis-2', 'redis://redis-3']`

/** The expressions for the name of the lock and for its holder, at the place of a call. */
export interface Scope {
  readonly name: string
  readonly owner: string
}

/** Arguments by the name of the parameter. */
const ROLES: readonly (readonly [pattern: RegExp, written: (scope: Scope) => string])[] = [
  [WORK, () => 'work'],
  [OPTIONS, () => `{}${UNKNOWN_OPTIONS}`],
  [OWNER, ({ owner }) => owner],
  [CLIENTS, () => 'clients'],
  [CLIENT, () => 'redis'],
  [/ur[il]$/i, () => ADDRESS],
  [/host$/i, () => `'redis'`],
  [/port$/i, () => '6379'],
  [/sec(?:onds?|s)?$/i, () => '10'],
  [/ttl|lease|expir|timeout|duration|ms$/i, () => '10_000'],
  [/log(?:ger)?$/i, () => 'console'],
  [NAMES, ({ name }) => `[${name}]`],
  [NAME, ({ name }) => name],
]

/** Whether this parameter is the callback that does the work. */
export const isWork = ({ name }: Parameter): boolean => WORK.test(name)

const roleOf = ({ name, argument }: Parameter): (typeof ROLES)[number] | undefined =>
  argument === undefined ? ROLES.find(([pattern]) => pattern.test(name)) : undefined

/** The parameters and all their fields. */
export const every = (parameters: readonly Parameter[]): readonly Parameter[] =>
  parameters.flatMap((parameter) => [parameter, ...every(parameter.fields)])

/** Whether the parameters include one client, several clients or none. */
export const clientsWanted = (parameters: readonly Parameter[]): 'none' | 'one' | 'several' => {
  const all = every(parameters)
  if (all.some(({ isClient }) => isClient === true)) return 'one'
  const names = all.flatMap(({ name, isAddress, isClient }) =>
    isAddress === true || isClient === false ? [] : name,
  )
  if (names.some((name) => CLIENTS.test(name))) return 'several'
  return names.some((name) => CLIENT.test(name)) ? 'one' : 'none'
}

/** Whether one of the parameters gets the name of the lock. A prefix is only a part of it. */
export const takesName = (parameters: readonly Parameter[]): boolean =>
  every(parameters).some((parameter) => {
    const [role] = roleOf(parameter) ?? []
    return (role === NAME || role === NAMES) && !/prefix|namespace/i.test(parameter.name)
  })

/** Whether the caller has to identify the holder. */
export const takesOwner = (parameters: readonly Parameter[]): boolean =>
  neededOf(parameters).some(({ name, fields }) =>
    fields.length === 0 ? OWNER.test(name) : takesOwner(fields.filter(isNeeded)),
  )

/** Optional clients are passed as well: a lock that creates its own client would connect to another server. */
const isNeeded = (parameter: Parameter): boolean =>
  !parameter.isOptional ||
  every([parameter]).some(
    ({ name, argument, isClient }) =>
      argument !== undefined || (isClient ?? (CLIENTS.test(name) || CLIENT.test(name))),
  )

const argumentFor = (parameter: Parameter, scope: Scope): string => {
  const { name, fields, isAddress, argument = parameter.key } = parameter
  if (argument !== undefined) return argument
  if (fields.length > 0) {
    const needed = fields.filter(isNeeded)
    return `{ ${needed.map((field) => `${field.name}: ${argumentFor(field, scope)}`).join(', ')} }`
  }
  const [role, written] = roleOf(parameter) ?? []
  if (isAddress === true && role === CLIENT) return ADDRESS
  if (isAddress === true && role === CLIENTS) return ADDRESSES
  return written?.(scope) ?? `undefined /* TODO: ${name} */`
}

/** The required parameters, and those before them. */
export const neededOf = (parameters: readonly Parameter[]): readonly Parameter[] =>
  parameters.slice(0, parameters.findLastIndex(isNeeded) + 1)

/** The arguments of a call, without optional ones at the end. */
export const argumentsFor = (parameters: readonly Parameter[], scope: Scope): string =>
  neededOf(parameters)
    .map((parameter) => argumentFor(parameter, scope))
    .join(', ')
