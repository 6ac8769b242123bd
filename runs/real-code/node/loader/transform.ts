/** Compiles ES modules, TypeScript and decorators to CommonJS. */

// SWC is several times as fast until this output is cached. But it moves the lines that stories and stacks show,
// and `@swc/core` has an install script, of which npm and pnpm would warn in every project.

import type { SourceMap } from 'node:module'
import { dirname } from 'node:path/posix'
import { createJiti } from '../../../files/jiti.ts'
import { transformCacheOf } from '../../../files/cache.ts'
import { setFields } from './class-fields.ts'
import { hideCommonJs } from './hide-commonjs.ts'
import { inlineClassNames } from './own-class-name.ts'
import {
  awaitErrors,
  awaitMessage,
  awaitRefusal,
  refuseTopLevelAwait,
  TOP_LEVEL_AWAIT,
} from './top-level-await.ts'
import { definesFields, isLegacy, runTypeScript, settingsFor } from './typescript.ts'
import type { MappedCode } from './typescript.ts'
import { shownUrl } from './project-view.ts'

let jiti: ReturnType<typeof createJiti> | undefined

/** Files in TypeScript. */
export const TYPESCRIPT = /\.[cm]?tsx?$/
const FAILED = /^exports\.__JITI_ERROR__ = (.*)$/s
/** `name!: string` in a class. The transformer does not accept it together with a decorator. */
const DEFINITE = /([\w$\])])!(\s*:)/g
/** A helper of the transformer that throws for a field with a decorator, where TypeScript sets the field. */
const FIELD_HELPER =
  /(function _initializerWarningHelper\((\w+), (\w+)\) \{)throw Error\([^)]*\);?\}/
/** A helper that returns the class if `reflect-metadata` is missing, instead of doing nothing. */
const METADATA_HELPER = /(Reflect\.metadata\?\.\("design:\w+".*?\|\| \(\()t\) => t\)/gs

/** The reason why a module cannot be compiled. */
export interface CompileFailure {
  readonly line: number
  /** From 0. */
  readonly column: number
  readonly message: string
}

/** An error with its place in the format that `moduleError` expects. */
export const parseError = (file: string, { line, column, message }: CompileFailure): SyntaxError =>
  new SyntaxError(`ParseError: ${message.trim()} ${file}:${line}:${column}`)

/** Moves a failure after the last line, where compilers add their own code, to the end of the source. */
export const within = (source: string, failure: CompileFailure): CompileFailure => {
  const lines = source.trimEnd().split('\n')
  const end = { line: lines.length, column: lines.at(-1)?.length ?? 0 }
  return failure.line > end.line ? { ...failure, ...end } : failure
}

/** The part of a syntax tree that is used here. */
interface Node {
  readonly type: string
  readonly meta?: { readonly name: string }
  readonly object?: Node
  readonly property?: { readonly name?: string }
  readonly left?: { readonly name?: string }
  /** Number of characters before it. */
  readonly start: number
  loc?: { readonly start: Position; readonly end: Position } | null
}

interface Position {
  /** From 1. */
  readonly line: number
  /** From 0. */
  readonly column: number
}

/** A node that can be replaced. */
interface Place {
  readonly node: Node
  replaceWithSourceString(source: string): void
}

/** The argument of plugins. */
interface Babel {
  readonly types: { traverseFast(node: Node, visit: (node: Node) => void): void }
}

type Plugin = (babel: Babel) => object

/** Replaces `import.meta` where it is used as an object. The transformer itself replaces its usual members. */
const importMeta =
  (file: string): Plugin =>
  ({ types }) => ({
    // The transformer would make the URL by the rules of the host.
    pre: ({ ast }: { readonly ast: Node }) =>
      types.traverseFast(ast, (node) => {
        if (node.object?.meta?.name === 'import' && node.property?.name === 'url')
          Object.assign(node, { type: 'StringLiteral', value: shownUrl(file), extra: undefined })
      }),
    visitor: {
      MetaProperty(place: Place) {
        const meta = JSON.stringify({ url: shownUrl(file), filename: file, dirname: dirname(file) })
        if (place.node.meta?.name === 'import') place.replaceWithSourceString(`(${meta})`)
      },
    },
  })

/** A plugin that sees all nodes of a module before any other plugin changes them. */
const first =
  (visit: (node: Node, babel: Babel) => void): Plugin =>
  (babel) => ({
    visitor: {
      Program: ({ node }: Place) => babel.types.traverseFast(node, (each) => visit(each, babel)),
    },
  })

const COMPILER = 'needs `typescript` in the project, version 5, 6, or 7.1 and later'

/** Syntax that the transformer does not support or misinterprets. */
const FOREIGN: Readonly<Record<string, string>> = {
  Decorator: `a standard decorator ${COMPILER}; if it is a legacy one, set \`experimentalDecorators\` in tsconfig.json`,
  ClassAccessorProperty: `the keyword \`accessor\` ${COMPILER}`,
}

/** Refuses a module with such syntax. */
const refuse = (...types: readonly string[]): Plugin =>
  first(({ type, loc }) => {
    if (types.includes(type)) throw Object.assign(new Error(FOREIGN[type]), { loc: loc?.start })
  })

/** Removes the lines of a part of a module, so that the code after it keeps its own lines. */
const takeNoLines = (node: Node, { types }: Babel): void =>
  types.traverseFast(node, (each) => {
    each.loc = null
  })

/** The transformer calls all decorators before their class. */
const foldDecorators = first((node, babel) => {
  if (node.type === 'Decorator') takeNoLines(node, babel)
})

/** A part of the generated code, with its line in the source. */
interface Origin {
  readonly node: Node
  readonly line: number
}

const originsIn = (nodes: readonly Node[], map: SourceMap): readonly Origin[] =>
  nodes.flatMap((node) => {
    const { line = 0, column = 0 } = node.loc?.start ?? {}
    const entry = map.findEntry(line - 1, column)
    const isExact =
      'originalLine' in entry &&
      entry.generatedLine === line - 1 &&
      entry.generatedColumn === column
    return isExact ? [{ node, line: entry.originalLine + 1 }] : []
  })

/** The longest sequence of parts whose source lines are in order. Other parts were moved, and cannot keep their lines. */
const inOrder = (origins: readonly Origin[]): readonly Origin[] => {
  /** The last part of the best sequence of each length. */
  const lasts: Origin[] = []
  const before = new Map<Origin, Origin | undefined>()
  for (const origin of origins) {
    const length = lasts.findLastIndex(({ line }) => line <= origin.line) + 1
    before.set(origin, lasts[length - 1])
    lasts[length] = origin
  }
  const found: Origin[] = []
  for (let last = lasts.at(-1); last !== undefined; last = before.get(last)) found.push(last)
  return found
}

/** Code for decorators, which TypeScript puts before all methods. */
const isOfDecorators = ({ left }: Node): boolean => /^_\w*decorators$/i.test(left?.name ?? '')

/** Moves the output of TypeScript back to the lines of the source, which stories show. */
const backToLines =
  (map: SourceMap): Plugin =>
  (babel) => ({
    visitor: {
      Program({ node: program }: Place) {
        const nodes: Node[] = []
        babel.types.traverseFast(program, (node) => {
          if (isOfDecorators(node)) takeNoLines(node, babel)
          nodes.push(node)
        })
        nodes.sort((one, other) => one.start - other.start)
        const origins = inOrder(originsIn(nodes, map))
        takeNoLines(program, babel)
        for (const { node, line } of origins) {
          const start = { line, column: 0 }
          node.loc = { start, end: start }
        }
      },
    },
  })

/** The unsupported syntax that caused a failure. */
const foreignIn = ({ message }: CompileFailure): string | undefined =>
  Object.values(FOREIGN).find((each) => message.includes(each))

interface Job {
  readonly source: string
  readonly file: string
  /** The path that the module sees. */
  readonly name: string
  readonly isTypeScript: boolean
  readonly mayAwait?: boolean
  readonly plugins: readonly ((babel: never) => object)[]
}

/** Runs the transformer; returns the code or the failure. */
const tryBabel = (job: Job, checks = [refuseTopLevelAwait]): string | CompileFailure => {
  const { source, name, isTypeScript, plugins } = job
  const syntax = ['decoratorAutoAccessors', ...(isTypeScript ? [] : ['decorators'])]
  const babel = {
    parserOpts: { plugins: syntax },
    comments: false,
    plugins: [...checks, importMeta(name), ...plugins],
  }
  jiti ??= createJiti(import.meta.url, { fsCache: transformCacheOf('real-code') })
  const code = jiti.transform({ filename: name, ts: isTypeScript, async: false, babel, source })
  const [, failure] = FAILED.exec(code) ?? []
  if (failure === undefined) return code
  const found = JSON.parse(failure) as CompileFailure
  return job.mayAwait === true && isOfAwait(found)
    ? tryBabel(variantOf(job, 'awaits', plugins), [])
    : found
}

const isOfAwait = ({ message }: CompileFailure): boolean => message.includes(TOP_LEVEL_AWAIT)

const codeOf = (made: string | CompileFailure, file: string): string => {
  if (typeof made === 'string') return made
  if (!isOfAwait(made))
    throw parseError(file, { ...made, message: foreignIn(made) ?? made.message })
  const error = parseError(file, { ...made, message: awaitMessage(file) })
  awaitErrors.set(error, awaitRefusal(file, made.line))
  throw error
}

/** Turns the output of TypeScript into a module. */
const fromTypeScript = ({ code, map }: MappedCode, job: Job): string => {
  const plugins = [backToLines(map)]
  return codeOf(tryBabel({ ...job, source: code, isTypeScript: false, plugins }), job.file)
}

/** A job with other plugins. The transformer caches its output by the text of the source, so it needs a different text. */
const variantOf = (job: Job, label: string, plugins: Job['plugins']): Job => ({
  ...job,
  source: `${job.source}\n// ${label}`,
  plugins,
})

/** Compiles legacy decorators without TypeScript. */
const runLegacy = (job: Job): string => {
  const legacy = variantOf(job, 'legacy decorators', [
    refuse('ClassAccessorProperty'),
    inlineClassNames,
    foldDecorators,
    ...job.plugins.filter((one) => one === setFields),
  ])
  let made = tryBabel(legacy)
  if (typeof made !== 'string' && made.message.includes('Definitely assigned fields')) {
    made = tryBabel({ ...legacy, source: legacy.source.replace(DEFINITE, '$1 $2') })
  }
  return codeOf(made, job.file)
    .replace(FIELD_HELPER, '$1 return $2?.initializer?.call($3)}')
    .replace(METADATA_HELPER, '$1) => undefined)')
}

/**
 * Checks a script that the engine cannot compile: its message for `await` is mostly about something else.
 *
 * @throws SyntaxError if the script has top-level `await`
 */
export const checkForAwait = (source: string, file: string, name: string): void => {
  const made = tryBabel({ source, file, name, isTypeScript: false, plugins: [] })
  if (typeof made !== 'string' && isOfAwait(made)) codeOf(made, file)
}

/**
 * Compiles a module to CommonJS.
 *
 * @param name the path that the module sees, which `import.meta` contains
 * @param isNative whether Node runs it as an ES module, without a compiler
 * @throws SyntaxError that names file, line and column
 */
export const transform = (
  source: string,
  file: string,
  name: string,
  isNative: boolean,
  mayAwait: boolean,
): string => {
  const isTypeScript = TYPESCRIPT.test(file)
  const setsFields = isTypeScript && !definesFields(settingsFor(file))
  const plugins = [refuse(...Object.keys(FOREIGN))]
  const plain = { source, file, name, isTypeScript, mayAwait, plugins }
  const job = setsFields ? variantOf(plain, 'sets fields', [...plugins, setFields]) : plain
  const made = tryBabel(isNative ? variantOf(job, 'native', [hideCommonJs(file), ...plugins]) : job)
  if (typeof made === 'string') return made
  if (foreignIn(made) === undefined) return codeOf(within(source, made), file)
  const settings = settingsFor(file)
  const compiled = runTypeScript(source, file, settings)
  if (compiled !== undefined) return fromTypeScript(compiled, job)
  return isTypeScript && isLegacy(settings) ? runLegacy(job) : codeOf(made, file)
}
