/** Makes a generated client of Prisma use the runtime of its installed package, and that runtime the engine of `builtins/prisma`. */

import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { findImport } from './resolve-import.ts'

const NATIVE_RUNTIME = /[\\/]@prisma[\\/]client[\\/]runtime[\\/]library\.m?js$/
const START = 'async instantiateLibrary(){'

/**
 * The text of a file to evaluate. The runtime starts programs to find its platform, from the constructor of a class that it does not
 * export, so no patch comes early enough. A client that was generated with `--no-engine` gets the engine, too.
 */
export const withPrismaEngine = (file: string, text: string): string =>
  NATIVE_RUNTIME.test(file)
    ? text
        .replace(
          START,
          `${START}this.libraryLoader=require("locksim:prisma").loaderFor(this.config,__filename);return this.loadEngine();`,
        )
        .replace(/\(\{copyEngine:(?=[\w$]+=!0\})/, '({unused:')
    : text

const COPIED_RUNTIME = /^\.\/(runtime\/(?:library|client))(?:\.js)?$/

/**
 * The specifier that an import stands for. `prisma generate` copies its runtime to an `output`; that copy has no engine beside it, and
 * would be read as the user's own code, so the original takes its place.
 */
export const withOriginalRuntime = (id: string, from: string): string => {
  const [, runtime] = COPIED_RUNTIME.exec(id) ?? []
  if (runtime === undefined || !existsSync(join(dirname(from), 'schema.prisma'))) return id
  const original = `@prisma/client/${runtime}.js`
  return findImport(original, from, false) === undefined ? id : original
}
