/** Makes a generated client of Prisma use the runtime of its installed package, and that runtime the engine of `builtins/prisma`. */

import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { findImport } from './resolve-import.ts'

const NATIVE_RUNTIME = /[\\/]@prisma[\\/]client[\\/]runtime[\\/]library\.m?js$/
const START = 'async instantiateLibrary(){'

/**
 * The text of a file to evaluate. The runtime starts programs to find its platform, from the constructor of a class that it does not
 * export, so no patch comes early enough. A client that was generated with `--no-engine` or for the binary engine gets the engine, too.
 */
export const withPrismaEngine = (file: string, text: string): string =>
  NATIVE_RUNTIME.test(file)
    ? text
        .replace(
          START,
          `${START}this.libraryLoader=require("locksim:prisma").loaderFor(this.config,__filename);return this.loadEngine();`,
        )
        .replace(/\(\{copyEngine:(?=[\w$]+=!0\})/, '({unused:')
        .replace('process.env.PRISMA_CLIENT_ENGINE_TYPE', '"library"')
    : text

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
