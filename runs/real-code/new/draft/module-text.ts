/** Puts the text of a module together. Users read and change it. Types are enclosed in «…». */

import { wrap } from '../../../engine/plan/wrap.ts'
import { RESTART_CODE } from '../../../engine/run/warnings.ts'
import { parseSource, nodesIn } from '../../../files/syntax-tree.ts'
import type { Surroundings } from '../surroundings/find-surroundings.ts'
import { indent, inLanguage, stringLiteral } from '../text.ts'
import type { Target } from './draft.ts'
import type { ModuleBuilder } from './module-builder.ts'
import type { WrittenCalls } from './write-calls.ts'

const COMMENT_COLUMNS = 95

/** The comment at the top of a module. */
export const commentOn = (guesses: readonly string[]): string => {
  if (guesses.length === 0) return ''
  const lines = guesses.flatMap((guess) =>
    wrap(guess, COMMENT_COLUMNS).map((line, index) => `// ${index === 0 ? '-' : ' '} ${line}`),
  )
  return `// locksim guessed the following. Change the code below where your application differs.\n${lines.join('\n')}\n\n`
}

export const paragraphs = (...parts: readonly (readonly string[])[]): string =>
  `${parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`

export const settingsLines = (settings: readonly string[]): readonly string[] =>
  settings.length === 0
    ? []
    : ['export const locksim = {', ...settings.map((one) => `${indent(one)},`), '}']

/** The variables that some statements read. */
export const variablesIn = (code: string): ReadonlySet<string> => {
  const nodes = nodesIn(parseSource(`async () => {${inLanguage(code, false)}}`))
  const labels = new Set<unknown>(
    nodes.map((node) => ('key' in node ? node.key : 'property' in node && node.property)),
  )
  return new Set(
    nodes.flatMap((node) => (node.type === 'Identifier' && !labels.has(node) ? node.name : [])),
  )
}

/** A rejected promise that every job awaits would look like a deadlock. */
const startLines = (statements: readonly string[], result: string): readonly string[] => [
  'const start = async () => {',
  ...[...statements, ...(result === '' ? [] : [`return ${result}`])].map(indent),
  '}',
  '// A program whose start fails ends, and is started again. This exit code says that it is meant.',
  'const ready = start().catch((error«: unknown») => {',
  '  console.error(error)',
  `  process.exit(${RESTART_CODE})`,
  '})',
]

/** What each process does once, and the line with which a function waits for that and gets the variables that it uses. */
export const processStart = (
  { statements, variables }: ModuleBuilder,
  used: ReadonlySet<string>,
) => {
  if (!statements.some((line) => line.includes('await '))) return { lines: statements, waiting: [] }
  const shared = [...variables].filter((name) => used.has(name))
  const result = shared.length === 0 ? '' : `{ ${shared.join(', ')} }`
  return {
    lines: startLines(statements, result),
    waiting: [`  ${result && `const ${result} = `}await ready`],
  }
}

/** @param settings further properties of the export `locksim` */
export const moduleText = (
  built: ModuleBuilder,
  calls: WrittenCalls,
  around: Surroundings,
  settings: readonly string[],
): string => {
  const { entry, body, further } = calls
  const used = variablesIn(body)
  const start = processStart(built, used)
  const parameters = [`${used.has('name') ? '' : '_'}name«: string»`, ...calls.parameters]
  return paragraphs(
    [...around.imports, ...built.importLines()],
    settingsLines([...built.settings, ...around.settings, ...settings]),
    start.lines,
    [
      `export const ${entry} = async (${parameters.join(', ')}) => {`,
      ...start.waiting,
      indent(body),
      '}',
      ...further,
    ],
  )
}

/** The beginning of a module that only imports the code. */
export const importingText = ({ from }: Target, around: Surroundings): string =>
  paragraphs(
    [...around.imports, `import * as code from ${stringLiteral(from)}`],
    around.problem === undefined || around.settings.length > 0
      ? settingsLines(around.settings)
      : [`export const locksim = { env: {}, mocks: {} }`],
  )

/** It is left to the user if no lock is found. */
export const skeletonText = (target: Target, around: Surroundings): string =>
  paragraphs(
    [importingText(target, around).trimEnd()],
    [
      '// Clients of Redis and PostgreSQL reach a simulated server, whatever host they name.',
      'export const withLock = async (name«: string», work«: () => Promise<void>») => {',
      '  // TODO: take the lock with `code`, await work(), and release it',
      `  throw new Error('withLock is not written yet')`,
      '}',
    ],
  )
