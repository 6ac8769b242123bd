/** The lines of a lock that differ from an earlier version, and that ran in a counterexample. */

import { readFileSync } from 'node:fs'
import { diffArrays } from 'diff'
import type { AnyAlgorithm } from '#algorithms'
import type { Plan } from '../../engine/plan/plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { relativeReference } from '../../files/module-path.ts'
import { withCoverage } from './line-coverage.ts'

/** Adjacent lines that have changed. */
export interface CodeEdit {
  /** Relative to the current folder. */
  readonly path: string
  /** The first new line, or the line after those that were removed. */
  readonly line: number
  /** The name of the earlier version, such as `HEAD`. */
  readonly since: string
  readonly removed: readonly string[]
  readonly added: readonly string[]
}

/** What a file of a lock was like in the earlier version. */
export interface EarlierFile {
  /** Its absolute path today. */
  readonly file: string
  readonly text: string
  readonly since: string
}

/** Empty lines, comments and imports change nothing by themselves. */
const SILENT = /^\s*(?:$|\/\/|\/\*|\*(?:\s|\/|$)|--|import\b)/

const codeIn = (text: string) =>
  text
    .split(/\r\n?|\n/)
    .map((code, index) => ({ code, line: index + 1 }))
    .filter(({ code }) => !SILENT.test(code))

/** With more changed lines than this, two files are no versions of each other. */
const CHANGES_MAX = 400

/** The changes of one file, each with the numbers of its new lines, or of the lines around it. */
const changesIn = ({ file, text, since }: EarlierFile) => {
  const now = codeIn(readFileSync(file, 'utf8'))
  const parts = diffArrays(codeIn(text), now, {
    comparator: (one, other) => one.code.trim() === other.code.trim(),
    maxEditLength: CHANGES_MAX,
  })
  const hunks: { at: number; removed: string[]; added: typeof now }[] = []
  let at = 0
  for (const { added, removed, value } of parts ?? []) {
    if (added || removed) {
      const last = hunks.at(-1)
      const hunk =
        last && last.at + last.added.length === at ? last : { at, removed: [], added: [] }
      if (hunk !== last) hunks.push(hunk)
      if (added) hunk.added.push(...value)
      else hunk.removed.push(...value.map(({ code }) => code))
    }
    if (!removed) at += value.length
  }
  return hunks.map(({ at: from, removed, added }) => {
    const around = added.length > 0 ? added : now.slice(Math.max(0, from - 1), from + 1)
    const line = (now[from] ?? now.at(-1))?.line ?? 1
    const edit = {
      path: relativeReference(file),
      line,
      since,
      removed,
      added: added.map(({ code }) => code),
    }
    return { file, lines: around.map((one) => one.line), edit }
  })
}

/** Runs each plan, and returns its edits. Those inside functions come first, because everything outside runs with any plan. */
export const runForEdits = async (
  lock: AnyAlgorithm,
  earlier: readonly EarlierFile[],
  plans: readonly Plan[],
): Promise<readonly (readonly CodeEdit[])[]> => {
  const changes = earlier.flatMap(changesIn)
  if (changes.length === 0) return plans.map(() => [])
  const mask = lock.realCode?.hooks.mask ?? ((text: string) => text)
  const runs = plans.map(
    (plan) => () => void new Runner(lock).run(plan, 'result', { checkers: [] }),
  )
  return (
    await withCoverage(
      changes.map(({ file }) => file),
      runs,
    )
  ).map((useOf) =>
    (['called', 'loaded'] as const)
      .flatMap((use) =>
        changes.filter(({ file, lines }) => lines.some((line) => useOf(file, line) === use)),
      )
      .filter((one, index, all) => all.indexOf(one) === index)
      .map(({ edit }) => ({
        ...edit,
        removed: edit.removed.map(mask),
        added: edit.added.map(mask),
      })),
  )
}
