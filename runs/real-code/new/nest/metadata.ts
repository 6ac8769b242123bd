/** Reads from the metadata of NestJS which tokens a loaded provider or module gives, and which it needs. */

/** A token that the injector must resolve. */
export interface Need {
  /** A class by its name, a string in quotes, or a symbol. */
  readonly token: string
  /** The number of the constructor's parameter, or the name of the field. */
  readonly place?: number | string
  readonly isOptional: boolean
}

export interface TokenOffer {
  /** What others can inject. */
  readonly gives: readonly string[]
  /** Also what a module keeps to itself. */
  readonly has: readonly string[]
  readonly needs: readonly Need[]
  /** The modules that it imports without options, such as `ConfigModule`. */
  readonly bare: readonly string[]
}

export type GetMetadata = (key: string, target: unknown) => unknown

type Fields = Readonly<Record<string, unknown>>

/** NestJS itself provides these. */
const BUILT_IN = new Set(
  'ModuleRef Reflector ModulesContainer HttpAdapterHost LazyModuleLoader ApplicationConfig ExternalContextCreator "REQUEST" "INQUIRER"'.split(
    ' ',
  ),
)

const fieldsOf = (value: unknown): Fields => Object(value) as Fields
const listOf = <One = unknown>(value: unknown): readonly One[] =>
  Array.isArray(value) ? (value as One[]) : []

const unwrapped = (value: unknown): unknown => {
  const { forwardRef } = fieldsOf(value)
  return typeof forwardRef === 'function' ? forwardRef() : value
}

const tokenOf = (value: unknown): string => {
  const token = unwrapped(fieldsOf(value)['provide'] ?? value)
  if (typeof token === 'function') return typeof token.name === 'string' ? token.name : ''
  return typeof token === 'symbol' ? token.toString() : (JSON.stringify(token) ?? '')
}

const needsOfClass = (read: GetMetadata, type: unknown): readonly Need[] => {
  if (typeof type !== 'function') return []
  const tokens = [...listOf(read('design:paramtypes', type))]
  for (const { index, param } of listOf<{ index: number; param: unknown }>(
    read('self:paramtypes', type),
  ))
    tokens[index] = param
  const optional = ['optional:paramtypes', 'optional:properties_metadata'].flatMap((key) =>
    listOf(read(key, type)),
  )
  const fields = listOf<{ key: string; type: unknown }>(read('self:properties_metadata', type))
  return [...tokens.entries(), ...fields.map((one) => [one.key, one.type] as const)].map(
    ([place, token]) => ({
      token: tokenOf(token),
      place,
      isOptional: optional.includes(place),
    }),
  )
}

const needsOf = (read: GetMetadata, provider: unknown): readonly Need[] => {
  const { useClass, useExisting, inject } = fieldsOf(provider)
  if (typeof provider === 'function' || useClass) return needsOfClass(read, useClass ?? provider)
  return (useExisting ? [useExisting] : listOf(inject)).map((one) => ({
    token: tokenOf(fieldsOf(one)['token'] ?? one),
    isOptional: fieldsOf(one)['optional'] === true,
  }))
}

const isOpen = ({ token }: Need): boolean => !BUILT_IN.has(token)

export const offerOfProviders = (read: GetMetadata, providers: readonly unknown[]): TokenOffer => {
  const gives = providers.map(tokenOf)
  const needs = providers.flatMap((one) => needsOf(read, one)).filter(isOpen)
  return { gives, has: gives, needs, bare: [] }
}

export const offerOfModules = (read: GetMetadata, modules: readonly unknown[]): TokenOffer => {
  const classOf = (one: unknown): unknown => fieldsOf(one)['module'] ?? one
  const listIn = (one: unknown, key: string): readonly unknown[] =>
    [
      ...(typeof classOf(one) === 'function' ? listOf(read(key, classOf(one))) : []),
      ...(typeof one === 'function' ? [] : listOf(fieldsOf(one)[key])),
    ].map(unwrapped)
  const all = new Set(modules.map(unwrapped))
  for (const one of all) for (const inner of listIn(one, 'imports')) all.add(inner)
  const isGlobal = (one: unknown): boolean =>
    fieldsOf(one)['global'] === true ||
    (typeof classOf(one) === 'function' && read('__module:global__', classOf(one)) === true)
  const visible = new Set([...modules.map(unwrapped), ...[...all].filter(isGlobal)])
  const gives: string[] = []
  for (const one of visible) {
    for (const exported of listIn(one, 'exports')) {
      gives.push(tokenOf(classOf(exported)))
      for (const inner of listIn(one, 'imports'))
        if (classOf(inner) === classOf(exported)) visible.add(inner)
    }
  }
  const inner = offerOfProviders(
    read,
    [...all].flatMap((one) => [classOf(one), ...listIn(one, 'providers')]),
  )
  return {
    gives,
    has: inner.has,
    needs: inner.needs
      .filter(({ token }) => !inner.has.includes(token))
      .map(({ token, isOptional }) => ({ token, isOptional })),
    bare: [...all].filter((one) => typeof one === 'function').map(tokenOf),
  }
}
