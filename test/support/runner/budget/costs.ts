/** What test files cost, and the committed table of that. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type {} from 'vitest'

/** For `node --require`. Threads inherit that option only if their process was started with it. */
export const COUNTER = join(import.meta.dirname, 'counter.cjs')

const MEASURES = ['events', 'processes', 'threads', 'cpuMs'] as const

export type TestCost = Readonly<Record<(typeof MEASURES)[number], number>>
export type CostTable = ReadonlyMap<string, TestCost>

declare module 'vitest' {
  interface TaskMeta {
    cost?: TestCost
  }
}

const costBy = (valueOf: (measure: keyof TestCost, index: number) => number) =>
  Object.fromEntries(MEASURES.map((name, index) => [name, valueOf(name, index)])) as TestCost

export const totalOf = (costs: readonly Partial<TestCost>[]): TestCost =>
  costBy((name) => costs.reduce((sum, cost) => sum + (cost[name] ?? 0), 0))

/** A table as text, with a heading. */
export const costLines = (
  rows: Iterable<readonly [string, Partial<TestCost>]>,
): readonly string[] => {
  const lineOf = (cells: readonly string[], name: string): string =>
    `${cells.map((cell) => cell.padStart(13)).join('')}  ${name}`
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
