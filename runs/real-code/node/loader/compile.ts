/** Compiles the text of a module to a function, as `require` does. */

import { compileFunction } from 'node:vm'
import type { Context } from 'node:vm'
import { awaitingBody, EVALUATION } from './awaiting-body.ts'
import { uncoverImports } from './hidden-imports.ts'
import { hoistSettings, SET_UP } from './hoist-settings.ts'
import { checkForAwait, parseError, transform, TYPESCRIPT, within } from './transform.ts'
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
  /** Whether it may have top-level `await`, or import a file that has it. */
  readonly mayAwait: boolean
}

/** A module that has been compiled. */
export interface Compiled {
  /** The path that it sees. */
  readonly name: string
  /** Whether it was written as an ES module. */
  readonly isModule: boolean
  readonly isTypeScript: boolean
  /** Whether Node runs it as an ES module, without a compiler. Others may count on the variables of CommonJS. */
  readonly isNative: boolean
  readonly mayAwait: boolean
  /** Whether its body is an async function. */
  readonly isAsync: boolean
  /** Those of the passed globals that it mentions. */
  readonly globals: readonly string[]
  /** Takes the values of its globals and returns its body. */
  readonly bind: (...globals: readonly unknown[]) => Function
  /** The same for a kept copy. It is compiled again, because the engine optimizes all results of one `bind` together. */
  readonly bindKept: Compiled['bind']
}

const PARAMETERS = `exports, require, module, __filename, __dirname, jitiImport, jitiESMResolve, ${SET_UP}, ${EVALUATION}`

const MODULE_SYNTAX = /^\s*(?:import|export)\b|\bimport\s*\(|\bimport\.meta\b/m
/** The beginning of compiled modules. */
const MARK = 'Object.defineProperty(exports, "__esModule"'

/** The engine reports the line in the first line of the stack, and marks the column. */
const placeOf = ({ stack = '', message }: Error): CompileFailure => {
  const [first = '', , marks = ''] = stack.split('\n')
  const line = Number(/:(\d+)$/.exec(first)?.[1] ?? 1)
  return { line, column: Math.max(0, marks.indexOf('^')), message }
}

/**
 * Compiles a module.
 *
 * @throws SyntaxError that names file, line and column
 */
export const compile = ({
  text,
  file,
  name,
  type,
  globals,
  context,
  mayAwait,
}: Source): Compiled => {
  const source = uncoverImports(text.replace(/^#!.*/, ''), file)
  const isTypeScript = TYPESCRIPT.test(file)
  const isNamed = /\.m[jt]s$/.test(file)
  const isCommonJs = /\.c[jt]s$/.test(file)
  const isDeclared = isNamed || (!isCommonJs && type === 'module')
  const isNative = isDeclared && !isTypeScript
  const code =
    isTypeScript || isDeclared || MODULE_SYNTAX.test(source)
      ? transform(source, file, name, isNative, mayAwait && !isCommonJs)
      : source
  const isDetected =
    !isTypeScript && type === undefined && code.includes(MARK) && !source.includes(MARK)
  const isAsync = mayAwait && !isCommonJs && code !== source
  const hoisted = hoistSettings(code, mayAwait)
  const body = `function (${PARAMETERS}) {${isAsync ? awaitingBody(hoisted) : hoisted}\n}`
  const mentioned = globals.filter((global) => code.includes(global))
  const whole = `return ${isAsync ? 'async ' : ''}${body}`
  const makeBind = () =>
    compileFunction(whole, mentioned, {
      filename: file,
      parsingContext: context,
    }) as Compiled['bind']
  let kept: Compiled['bind'] | undefined
  let bind: Compiled['bind']
  try {
    bind = makeBind()
  } catch (error) {
    if (code === source) checkForAwait(source, file, name)
    throw parseError(file, within(source, placeOf(error as Error)))
  }
  return {
    name,
    isTypeScript,
    isNative,
    mayAwait,
    isAsync,
    isModule: isDeclared || (!isCommonJs && isDetected),
    globals: mentioned,
    bind,
    bindKept: (...values) => (kept ??= makeBind())(...values),
  }
}
