/** Compiles the text of a module to a function, as `require` does. */

import { compileFunction } from 'node:vm'
import type { Context } from 'node:vm'
import { parseError, transform, TYPESCRIPT } from './transform.ts'
import type { CompileFailure } from './transform.ts'

/** A module to compile for a context. */
interface Source {
  readonly text: string
  readonly file: string
  /** The path that it sees. */
  readonly name: string
  /** The module type that its package declares for `.js` files. */
  readonly type: string | undefined
  /** Names of globals that are passed as arguments, because looking them up in a context is slow. */
  readonly globals: readonly string[]
  readonly context: Context
}

/** A module that has been compiled. */
export interface Compiled {
  /** The path that it sees. */
  readonly name: string
  /** Whether it was written as an ES module. */
  readonly isModule: boolean
  readonly isTypeScript: boolean
  /** Takes the values of its globals and returns its body. */
  readonly bind: (...globals: readonly unknown[]) => Function
}

const PARAMETERS = 'exports, require, module, __filename, __dirname, jitiImport, jitiESMResolve'

const MODULE_SYNTAX = /^\s*(?:import|export)\b|\bimport\s*\(|\bimport\.meta\b/m
/** The beginning of compiled modules. */
const MARK = 'Object.defineProperty(exports, "__esModule"'
const AWAIT = /\bawait\b/

/** The engine reports the line in the first line of the stack, and marks the column. */
const placeOf = (error: Error, source: string): CompileFailure => {
  const [first = '', , marks = ''] = (error.stack ?? '').split('\n')
  const line = Number(/:(\d+)$/.exec(first)?.[1] ?? 1)
  const isAwait = error.message.startsWith('await is only valid')
  return {
    line,
    column: Math.max(
      0,
      isAwait ? (source.split('\n')[line - 1] ?? '').search(AWAIT) : marks.indexOf('^'),
    ),
    message: isAwait
      ? 'top-level `await` is not supported here; keep the promise in a constant, and await it in `acquire`'
      : error.message,
  }
}

/**
 * Compiles a module.
 *
 * @throws SyntaxError that names file, line and column
 */
export const compile = ({ text, file, name, type, globals, context }: Source): Compiled => {
  const source = text.replace(/^#!.*/, '')
  const isTypeScript = TYPESCRIPT.test(file)
  const isNamed = /\.m[jt]s$/.test(file)
  const isCommonJs = /\.c[jt]s$/.test(file)
  const code =
    isTypeScript || isNamed || (!isCommonJs && type === 'module') || MODULE_SYNTAX.test(source)
      ? transform(source, file, name)
      : source
  const isDetected =
    !isTypeScript && type === undefined && code.includes(MARK) && !source.includes(MARK)
  let bind: Function
  try {
    bind = compileFunction(`return function (${PARAMETERS}) {${code}\n}`, [...globals], {
      filename: file,
      parsingContext: context,
    })
  } catch (error) {
    throw parseError(file, placeOf(error as Error, source))
  }
  return {
    name,
    isTypeScript,
    isModule: isNamed || (!isCommonJs && (type === 'module' || isDetected)),
    bind: bind as Compiled['bind'],
  }
}
