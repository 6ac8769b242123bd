/** The first lines of the module: imports, clients, and the creation of the lock. */

import { backends } from '../../real/backends/index.ts'
import { argumentsFor, clientsWanted } from './arguments.ts'
import type { Parameter } from './function-signature.ts'
import type { Source } from './find-lock.ts'
import { stringLiteral } from './text.ts'

/** Options for the text. */
export interface AdapterOptions {
  /** The specifier by which the lock is imported. */
  readonly from: string
  /** The name that is passed to constructors and factories. */
  readonly lockName: string
  readonly library: string
  /** The lines that export `locksim`, if any. */
  readonly settings?: string
}

/** The expression that identifies a new holder. */
export const NEW_OWNER = 'crypto.randomUUID()'

/** Names for default exports. */
const DEFAULT_NAMES = {
  class: 'TheLock',
  factory: 'createLock',
  object: 'theLock',
  functions: 'runLocked',
} as const

/** The name of an export in the module, which itself exports `acquire` and `release`, or `withLock`. */
export const localName = (name: string, kind: Source['kind']): string => {
  if (name === 'default') return DEFAULT_NAMES[kind]
  if (name === 'withLock') return DEFAULT_NAMES.functions
  return name === 'acquire' || name === 'release' ? `${name}Lock` : name
}

const importOf = (names: readonly string[], kind: Source['kind'], from: string): string => {
  const named = names.flatMap((name) => {
    const local = localName(name, kind)
    return name === 'default' ? [] : name === local ? name : `${name} as ${local}`
  })
  const imported = [
    ...(names.includes('default') ? [localName('default', kind)] : []),
    ...(named.length === 0 ? [] : [`{ ${named.join(', ')} }`]),
  ]
  return `import ${imported.join(', ')} from ${stringLiteral(from)}`
}

/** The statement that creates the lock from a class or a factory. */
export const creationOf = (
  { exportName, kind, made }: Source,
  { lockName }: AdapterOptions,
): string =>
  `const lock = ${kind === 'class' ? 'new ' : ''}${localName(exportName, kind)}(${argumentsFor(made, { name: `'${lockName}'`, owner: NEW_OWNER })})`

/**
 * Writes these lines.
 *
 * @param names the exports to import
 * @param parameters all their parameters
 * @param isPerJob whether `acquire` creates the lock
 */
export const moduleHead = (
  source: Source,
  names: readonly string[],
  parameters: readonly Parameter[],
  options: AdapterOptions,
  isPerJob = false,
): string => {
  const { kind } = source
  const { from, library } = options
  const wanted = clientsWanted(parameters)
  const [clients] = Object.values(backends).flatMap(
    (one) => (wanted !== 'none' && one.clientLines(library, wanted)) || [],
  )
  const lines = [
    ...(clients === undefined ? [] : ['// Every host is a simulated server.', clients.made]),
    ...(!isPerJob && (kind === 'class' || kind === 'factory')
      ? [
          '// All jobs of a process share this object. If each of your jobs has its own,',
          '// create it in acquire, and return it so that release can use it.',
          creationOf(source, options),
        ]
      : []),
  ]
  return [
    ...(clients === undefined ? [] : [clients.imported]),
    importOf(names, kind, from),
    '',
    ...(lines.length === 0 ? [] : [...lines, '']),
    options.settings ?? '',
  ].join('\n')
}
