/** Chooses an argument for each parameter of a lock, by the name of the parameter. */

import { OPTIONS } from './function-signature.ts'
import type { Parameter } from './function-signature.ts'

/** The callback to run while the lock is held, as in `withLock(name, work)`. */
const WORK = /^(?:fn|f|cb|func|callback|work|task|job|action|body|handler|routine)$/i

const CLIENTS = /(?:redises|clients|servers|nodes|instances|connections)$/i
/** Does not match `redisUrl` or `clientOptions`, from which a client is created. */
const CLIENT =
  /^(?!.*(?:ur[il]|string|host|port|options|opts|config|settings|password|prefix|key|name|id|ttl|ms|timeout)$).*(?:redis|client|conn|cache)/i

const NAMES = /(?:names|keys|resources)$/i
const NAME = /name|key|resource|lock|id$/i

/** Arguments by the name of the parameter; `name` is the name of the lock. */
const ROLES: readonly (readonly [pattern: RegExp, written: (name: string) => string])[] = [
  [WORK, () => 'work'],
  [CLIENTS, () => 'clients'],
  [CLIENT, () => 'redis'],
  [/ur[il]$/i, () => `'redis://redis'`],
  [/host$/i, () => `'redis'`],
  [/port$/i, () => '6379'],
  [/sec(?:onds?|s)?$/i, () => '10'],
  [/ttl|lease|expir|timeout|duration|ms$/i, () => '10_000'],
  [/log(?:ger)?$/i, () => 'console'],
  [NAMES, (name) => `[${name}]`],
  [NAME, (name) => name],
  [OPTIONS, () => '{} /* TODO: options */'],
]

/** Whether this parameter is the callback that does the work. */
export const isWork = ({ name }: Parameter): boolean => WORK.test(name)

const every = (parameters: readonly Parameter[]): readonly Parameter[] =>
  parameters.flatMap((parameter) => [parameter, ...every(parameter.fields)])

/** Whether the parameters include one client, several clients or none. */
export const clientsWanted = (parameters: readonly Parameter[]): 'none' | 'one' | 'several' => {
  const names = every(parameters).map(({ name }) => name)
  if (names.some((name) => CLIENTS.test(name))) return 'several'
  return names.some((name) => CLIENT.test(name)) ? 'one' : 'none'
}

/** Whether one of the parameters gets the name of the lock. A prefix is only a part of it. */
export const takesName = (parameters: readonly Parameter[]): boolean =>
  every(parameters).some(({ name }) => {
    const [role] = ROLES.find(([pattern]) => pattern.test(name)) ?? []
    return (role === NAME || role === NAMES) && !/prefix|namespace/i.test(name)
  })

/** Optional clients are passed as well: a lock that creates its own client would connect to another server. */
const isNeeded = (parameter: Parameter): boolean =>
  !parameter.isOptional || clientsWanted([parameter]) !== 'none'

const argumentFor = ({ name, fields }: Parameter, lockName: string): string => {
  if (fields.length > 0) {
    const needed = fields.filter(isNeeded)
    return `{ ${needed.map((field) => `${field.name}: ${argumentFor(field, lockName)}`).join(', ')} }`
  }
  const role = ROLES.find(([pattern]) => pattern.test(name))
  return role === undefined ? `undefined /* TODO: ${name} */` : role[1](lockName)
}

/** The required parameters, and those before them. */
export const neededOf = (parameters: readonly Parameter[]): readonly Parameter[] =>
  parameters.slice(0, parameters.findLastIndex(isNeeded) + 1)

/** The arguments of a call, without optional ones at the end. */
export const argumentsFor = (parameters: readonly Parameter[], lockName: string): string =>
  neededOf(parameters)
    .map((parameter) => argumentFor(parameter, lockName))
    .join(', ')
