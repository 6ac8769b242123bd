/** The text of the module that runs the user's lock. Users read and change it. */

import { argumentsFor, clientsWanted, neededOf, takesName, takesOwner } from './arguments.ts'
import { creationOf, moduleHead, localName, NEW_OWNER } from './module-head.ts'
import type { AdapterOptions } from './module-head.ts'
import { isShared, isValue } from './usages.ts'
import type { Usage } from './usages.ts'
import type { Parameter } from './function-signature.ts'
import type { Method, Source, FoundLock } from './find-lock.ts'

const HELD = `«type Held = Exclude<Awaited<ReturnType<typeof acquire>>, false | null | undefined>

»`

const NAME = 'name«: string»'

const PER_JOB = `// The object remembers its key, so each job has its own. If your jobs share one,
// move the line that creates it out of this function.
`

/** A rejected promise that every `acquire` awaits would look like a deadlock. */
const starting = (
  call: string,
): string => `// A program whose start fails ends, and is started again.
const ready = Promise.resolve(${call}).catch((error«: unknown») => {
  console.error(error)
  process.exit(1)
})

`

const linesOf = (statements: readonly string[], indent: string): string =>
  statements.map((statement) => `\n${indent}${statement}`).join('')

/** The parameter of `acquire`, if this call uses it. */
const nameFor = (call: string): string => (/\bname\b/.test(call) ? NAME : '')

/** `withLock` for a function that runs a callback while it holds the lock. */
const around = (call: string, before: readonly string[]): string =>
  `export const withLock = async (${nameFor(call) || `_${NAME}`}, work«: () => Promise<void>») => {${linesOf(before, '  ')}
  return ${call}
}
`

/**
 * An object that remembers its key stands for one hold, so most programs create one for each job. It gets the key when it is created,
 * or from `acquire` if `release` takes nothing.
 */
const isPerJob = ({ made, acquire, release }: FoundLock): boolean =>
  takesName(acquire.parameters)
    ? release !== undefined &&
      neededOf(release.parameters).length === 0 &&
      clientsWanted(made) !== 'none'
    : takesName(made)

/** The data that `acquire` passes to `release`: the object of this job, the name of the lock and of its holder, the result of the user's function. */
type Kept = readonly ('lock' | 'name' | 'owner' | 'value')[]

const keptFor = (lock: FoundLock, { releasing }: Usage): Kept => {
  if (releasing !== undefined) return ['value']
  const parameters = neededOf(lock.release?.parameters ?? [])
  const shared = parameters.filter((each) => isShared(each, lock))
  return [
    ...(isPerJob(lock) ? (['lock'] as const) : []),
    ...(takesName(shared) ? (['name'] as const) : []),
    ...(takesOwner(shared) ? (['owner'] as const) : []),
    ...(parameters.some((each) => isValue(each, lock)) ? (['value'] as const) : []),
  ]
}

const fieldOf = (value: string, field: string | undefined): string =>
  field === undefined ? value : `${value}.${field}`

/** What `acquire` returns: its only part, or an object with all parts. */
const resultOf = (kept: Kept, value: string): string => {
  const [only = 'value', ...more] = kept
  if (more.length === 0) return only === 'value' ? value : only
  return `{ ${kept.map((part) => (part === 'value' && value !== part ? `value: ${value}` : part)).join(', ')} }`
}

const acquiring = (call: string, kept: Kept, usage: Usage, before: readonly string[]): string => {
  const { returns, flag, field } = usage
  const isNamed = kept.includes('name')
  const given = isNamed ? NAME : nameFor(call)
  const head = `export const acquire = async (${given}) => {${linesOf(before, '  ')}`
  if (returns === 'nothing') {
    return `${head}
  await ${call}
  return ${resultOf(kept, 'true')}
}`
  }
  if (before.length === 0 && !isNamed && flag === undefined && field === undefined) {
    return `export const acquire = (${given}) => ${call}`
  }
  if (kept.length === 1 && kept[0] === 'value' && flag === undefined && field === undefined) {
    return `${head}
  return ${call}
}`
  }
  // With `&&`, the type of the result would include '' and 0.
  return `${head}
  const value = await ${call}
  return ${fieldOf('value', flag)} ? ${resultOf(kept, fieldOf('value', field))} : undefined
}`
}

/** The object that has the methods. `instance` is that of a class or a factory. */
const objectIn = ({ exportName, kind }: FoundLock, instance = 'lock'): string =>
  kind === 'object' ? localName(exportName, kind) : instance

/** The call of a method. */
const callOf = (lock: FoundLock, { name }: Method, given: string, instance?: string): string => {
  const { kind, callsBack } = lock
  const owner = objectIn(lock, instance)
  const called = kind === 'functions' ? localName(name, kind) : `${owner}.${name}`
  if (!callsBack) return `${called}(${given})`
  return kind === 'functions'
    ? `promisify(${called})(${given})`
    : `promisify(${called}).call(${given === '' ? owner : `${owner}, ${given}`})`
}

const releasing = (lock: FoundLock, kept: Kept): string => {
  const { release } = lock
  if (release === undefined) return ''
  const held = (part: Kept[number]): string => (kept.length > 1 ? `held.${part}` : 'held')
  const given = neededOf(release.parameters).map((parameter) =>
    isValue(parameter, lock)
      ? held('value')
      : argumentsFor([parameter], { name: held('name'), owner: held('owner') }),
  )
  return callOf(lock, release, given.join(', '), kept.includes('lock') ? held('lock') : 'lock')
}

/** All parameters that a lock takes. */
export const parametersIn = ({ made, acquire, release }: FoundLock): readonly Parameter[] => [
  ...made,
  ...acquire.parameters,
  ...(release?.parameters ?? []),
]

/** Writes the module. Types are enclosed in «…». */
export const adapterText = (found: FoundLock, usage: Usage, options: AdapterOptions): string => {
  // If the value has a method to release it, that of the lock is not imported.
  const lock = usage.releasing === undefined ? found : { ...found, release: undefined }
  const { exportName, kind, acquire, release, isAround, callsBack } = lock
  const names =
    kind === 'functions' ? [acquire, release].flatMap((method) => method?.name ?? []) : [exportName]
  const start = isPerJob(lock) ? undefined : lock.start
  const before = [
    ...(isPerJob(lock) ? [creationOf(lock, options)] : []),
    ...(takesOwner(acquire.parameters) ? [`const owner = ${NEW_OWNER}`] : []),
  ]
  const taking = callOf(
    lock,
    acquire,
    argumentsFor(acquire.parameters, { name: 'name', owner: 'owner' }),
  )
  const kept = keptFor(lock, usage)
  const first = start === undefined ? before : ['await ready', ...before]
  const functions = isAround
    ? around(taking, first)
    : `${acquiring(taking, kept, usage, first)}

${kept.length === 0 ? '' : HELD}export const release = (${kept.length === 0 ? '' : 'held«: Held»'}) => ${usage.releasing ?? releasing(lock, kept)}
`
  return [
    callsBack ? `import { promisify } from 'node:util'\n` : '',
    moduleHead(lock, names, parametersIn(lock), options, isPerJob(lock)),
    start === undefined ? '' : starting(`${objectIn(lock)}.${start}()`),
    isPerJob(lock) ? PER_JOB : '',
    functions,
  ].join('')
}

/** A module that exports the result of a factory, for inspection. */
export const factoryText = (factory: Source, options: AdapterOptions): string =>
  `${moduleHead(factory, [factory.exportName], factory.made, options)}export { lock }\n`
