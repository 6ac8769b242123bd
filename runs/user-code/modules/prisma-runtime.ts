/** Makes a generated client of Prisma use the runtime of its installed package, and that runtime the engine of `builtins/prisma`. */

import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { findImport } from './resolve-import.ts'

const RUNTIME_FILE = /[\\/]@prisma[\\/]client[\\/]runtime[\\/](library|client)\.m?js$/
const START = 'async instantiateLibrary(){'

/**
 * The runtime starts programs to find its platform, from the constructor of a class that it does not
 * export, so no patch comes early enough. A client that was generated with `--no-engine` or for the binary engine gets the engine, too.
 */
const withEngine = (text: string): string =>
  text
    .replace(
      START,
      `${START}this.libraryLoader=require("locksim:prisma").loaderFor(this.config,__filename);return this.loadEngine();`,
    )
    .replace(/\(\{copyEngine:(?=[\w$]+=!0\})/, '({unused:')
    .replace('process.env.PRISMA_CLIENT_ENGINE_TYPE', '"library"')
    // Some versions count their native engines to warn at the tenth. A kept copy would count those of all processes.
    .replace('checkForTooManyEngines(){', '$&return;')

export type SendRequest = (transaction?: { readonly kind: string }) => unknown

/** What locksim needs of a runtime, although that does not export it. */
interface Internals {
  /** The classes that generate `uuid()`, `cuid()` and `nanoid()`, in this order, if no engine does. */
  readonly generators: readonly { readonly prototype: { generate(argument?: unknown): unknown } }[]
  /** Called when a query is made, with the function that will send it. */
  wrapQuery(send: SendRequest): SendRequest
}

const INTERNALS = '__locksim'
const MAKES_QUERY =
  /return function\(([\w$]+)(?:,[\w$]+)?\)\{(?=let [^{]{1,30}\{try\{return [^{]{1,30}"itx")/
const GENERATOR = /(?<=this\.register\("(?:uuid|cuid|nanoid)",new )[\w$]+/g

export const internalsOf = (exports: unknown): Internals | undefined =>
  Reflect.get(Object(exports), INTERNALS) as Internals | undefined

/** The text of a file to evaluate. */
export const withPrismaPatches = (file: string, text: string): string => {
  const [, name] = RUNTIME_FILE.exec(file) ?? []
  if (name === undefined) return text
  return [
    (name === 'library' ? withEngine(text) : text).replace(
      MAKES_QUERY,
      `$&$1=${INTERNALS}.wrapQuery($1);`,
    ),
    `var ${INTERNALS}={generators:[${text.match(GENERATOR)?.join() ?? ''}],wrapQuery:(send)=>send};`,
    file.endsWith('.mjs')
      ? `export{${INTERNALS}}`
      : `Object.defineProperty(module.exports,'${INTERNALS}',{value:${INTERNALS}})`,
  ].join('\n')
}

const RUNTIME = /^(\.|@prisma\/client)\/runtime\/(library|binary|client)(?:\.js)?$/

/**
 * The specifier that an import stands for. `prisma generate` copies its runtime to an `output`; that copy has no engine beside it, and
 * would be read as the user's own code, so the original takes its place. The binary engine is the native one in a child process.
 */
export const withOriginalRuntime = (id: string, from: string): string => {
  const [, place, name] = RUNTIME.exec(id) ?? []
  const isReplaced =
    place === '.' ? existsSync(join(dirname(from), 'schema.prisma')) : name === 'binary'
  if (!isReplaced) return id
  const original = `@prisma/client/runtime/${name === 'client' ? name : 'library'}.js`
  return findImport(original, from, false) === undefined ? id : original
}
