/** `console`: what a simulated program prints becomes notes of the run. */

import { host, outside } from './environment.ts'
import { print } from './program-output.ts'

const { format, inspect } = host.builtin('util')

const table = (data: unknown, columns?: readonly string[]): string => {
  const lines: string[] = []
  const stdout = {
    write: (text: string) => lines.push(text),
    on: () => undefined,
    once: () => undefined,
    removeListener: () => undefined,
    listenerCount: () => 1,
  } as unknown as NodeJS.WritableStream
  new host.global.console.Console({ stdout, colorMode: false }).table(data, columns)
  return lines.join('').trimEnd()
}

/** Creates a `console` for one process. */
export const makeConsole = (): Record<string, unknown> => {
  const counts = new Map<string, number>()
  const starts = new Map<string, number>()
  let indent = ''
  const printIndented = (...given: readonly unknown[]): void => print(indent + format(...given))
  const group = (...given: readonly unknown[]): void => {
    if (given.length > 0) printIndented(...given)
    indent += '  '
  }
  const timeLog = (label = 'default', ...given: readonly unknown[]): void => {
    const start = starts.get(label)
    if (start === undefined) printIndented(`Warning: No such label '${label}' for console.time()`)
    else printIndented(`${label}: ${outside.monotonicMs() - start}ms`, ...given)
  }
  return {
    log: printIndented,
    info: printIndented,
    warn: printIndented,
    error: printIndented,
    debug: printIndented,
    trace: (...given: readonly unknown[]) => printIndented('Trace:', ...given),
    dirxml: printIndented,
    dir: (value: unknown, options?: object) =>
      printIndented('%s', inspect(value, { customInspect: false, ...options })),
    table: (data: unknown, columns?: readonly string[]) =>
      printIndented('%s', table(data, columns)),
    assert(isTrue: unknown, ...given: readonly unknown[]) {
      if (isTrue) return
      if (given.length === 0) printIndented('Assertion failed')
      else printIndented('Assertion failed:', ...given)
    },
    count(label = 'default') {
      const count = (counts.get(label) ?? 0) + 1
      counts.set(label, count)
      printIndented(`${label}: ${count}`)
    },
    countReset: (label = 'default') => void counts.delete(label),
    group,
    groupCollapsed: group,
    groupEnd() {
      indent = indent.slice(2)
    },
    time: (label = 'default') => void starts.set(label, outside.monotonicMs()),
    timeLog,
    timeEnd(label = 'default') {
      timeLog(label)
      starts.delete(label)
    },
    clear: () => undefined,
  }
}
