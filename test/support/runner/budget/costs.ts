/** What test files cost, and the committed table of that. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type {} from 'vitest'

/** For `node --require`. Threads inherit that option only if their process was started with it. */
export const COUNTER = join(import.meta.dirname, 'counter.cjs')

/**
 * What each kind of work adds to the cost. The weights are rough CPU times, in milliseconds of a fast machine.
 * They are fixed, so that the cost is the same on every machine.
 */
const WEIGHTS = { modelEvents: 0.003, realEvents: 0.075, processes: 500, threads: 500 } as const

const MEASURES = ['cost', 'modelEvents', 'realEvents', 'processes', 'threads', 'cpuMs'] as const

export type TestCost = Readonly<Record<(typeof MEASURES)[number], number>>
export type CostTable = ReadonlyMap<string, TestCost>

/** The work of some tests. Each remembered result is listed under its key, because it is worked out only once. */
export interface Work {
  readonly own: Partial<TestCost>
  readonly shared: Readonly<Record<string, Partial<TestCost>>>
}

declare module 'vitest' {
  interface TaskMeta {
    /** Of a test. */
    cost?: number
    /** Of a file. */
    work?: Work
  }
}

const costBy = (valueOf: (measure: keyof TestCost, index: number) => number) =>
  Object.fromEntries(MEASURES.map((name, index) => [name, valueOf(name, index)])) as TestCost

const totalOf = (costs: readonly Partial<TestCost>[]): TestCost => {
  const sums = costBy((name) => costs.reduce((sum, cost) => sum + (cost[name] ?? 0), 0))
  const parts = Object.entries(WEIGHTS).map(
    ([name, weight]) => weight * sums[name as keyof TestCost],
  )
  return { ...sums, cost: Math.round(parts.reduce((sum, part) => sum + part)) }
}

export const mergedWork = (parts: readonly Work[]): Work => ({
  own: totalOf(parts.map(({ own }) => own)),
  shared: Object.fromEntries(parts.flatMap(({ shared }) => Object.entries(shared))),
})

export const costOf = ({ own, shared }: Work): TestCost => totalOf([own, ...Object.values(shared)])

/** A table as text, with a heading. */
export const costLines = (
  rows: Iterable<readonly [string, Partial<TestCost>]>,
): readonly string[] => {
  const lineOf = (cells: readonly string[], name: string): string =>
    `${cells.map((cell) => cell.padStart(12)).join('')}  ${name}`
  return [
    lineOf(MEASURES, 'file'),
    ...[...rows].map(([name, cost]) =>
      lineOf(
        MEASURES.map((one) => cost[one]?.toLocaleString('en') ?? ''),
        name,
      ),
    ),
  ]
}

const TABLE = join(import.meta.dirname, 'costs.txt')

/** The costs when they were last recorded. */
export const recordedCosts = (): CostTable => {
  const [, ...lines] = readFileSync(TABLE, 'utf8').trimEnd().split('\n')
  const rows = lines.map((line) => line.replaceAll(',', '').trim().split(/ +/))
  return new Map(
    rows.map((cells) => [cells.at(-1) ?? '', costBy((_name, at) => Number(cells[at]))]),
  )
}

/** Replaces the rows of these files, and drops those of files that are gone. */
export const recordCosts = (costs: CostTable): void => {
  const rows = [...new Map([...recordedCosts(), ...costs])].filter(([file]) => existsSync(file))
  writeFileSync(
    TABLE,
    `${costLines(rows.sort(([one], [other]) => (one < other ? -1 : 1))).join('\n')}\n`,
  )
}
