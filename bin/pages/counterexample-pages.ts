/** `fuzz --html`, `check --html` and `diff --html`: a page for each counterexample, so that CI can keep them. */

import { basename, dirname, join, relative } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import type { AnswerOptions } from '../../runs/explain/answer/run-answer.ts'
import { causeNameOf } from '../../runs/commands/fuzz/fuzz-outcome.ts'
import type { LockCheck } from '../../runs/commands/check/lock-task.ts'
import type { FoundDifference } from '../../runs/commands/diff/diff-tasks.ts'
import type { FuzzResult } from '../../runs/commands/fuzz/fuzz-request.ts'
import type { CheckResult } from '../../runs/commands/check/check-folder.ts'
import type { CheckDifference } from '../../runs/commands/check/differences.ts'
import { explanationOf, planToShow } from '../../runs/commands/check/plan-to-show.ts'
import { asFileName, fileNameOf } from '../../runs/files/counterexample-file.ts'
import { writeWhole } from '../../runs/files/text-file.ts'
import { pageDataOf, writeHtmlReport } from '../../runs/api/html-report.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import type { Plan } from '../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { showCommand } from '../../runs/output/diff-report.ts'
import type { DiffReportInput } from '../../runs/output/diff-report.ts'
import { pageText } from '../../runs/output/html/page-text.ts'
import type { Pages } from '../../runs/output/text/check-text.ts'
import type { Picture } from '../../runs/explain/story/picture/picture.ts'

interface PlanToShow {
  readonly plan: Plan
  readonly algorithm: AnyAlgorithm
  readonly guarantee: string
  readonly known: AnswerOptions['known']
  readonly repeat?: string | undefined
}

/** Runs a plan and writes its page; returns the path. */
const writePage = (
  folder: string,
  name: string,
  { plan, algorithm, guarantee, known, repeat }: PlanToShow,
): string => {
  const { result, events } = new Runner(algorithm).run(plan, 'trace')
  const options = { events, guarantee, ...(repeat === undefined ? {} : { repeat }) }
  return writeHtmlReport(folder, name, result, options, known)
}

/** Writes a page for each counterexample beside the index, named as its file would be. Returns the result with their paths, and the picture of the first. */
export const withPages = (
  index: string,
  result: FuzzResult,
): { readonly result: FuzzResult; readonly picture: Picture | undefined } => {
  let picture: Picture | undefined
  const found = result.found.map((one) => {
    const { counterexample, guarantee } = one
    const name = basename(fileNameOf(counterexample, causeNameOf(one, result.found)), '.json')
    const { result: run, events } = new Runner(result.algorithm).run(
      parsePlan(counterexample.plan),
      'trace',
    )
    const page = pageDataOf(run, { events, guarantee }, one)
    const html = join(dirname(index), `${name}.html`)
    writeWhole(html, pageText({ ...page, index: basename(index) }))
    picture ??= page.picture
    return { ...one, html }
  })
  return { result: { ...result, found }, picture }
}

/** `redlock.json#lost-update.pause` becomes `redlock.lost-update.pause`. */
const nameOf = (folder: string, { algorithm }: LockCheck, { file, guarantee }: CheckDifference) =>
  asFileName(
    (file === undefined
      ? fileNameOf({ algorithm, guarantee: guarantee ?? '' })
      : relative(folder, file).replace('#', '.')
    ).replace('.json', ''),
  )

/** Writes a page for each counterexample whose result has changed. */
export const checkPages = ({ folder, locks }: CheckResult, pages: string): Pages =>
  new Map(
    locks.flatMap((lock) =>
      lock.differences.flatMap((difference) => {
        const plan = planToShow(lock, difference)
        const { guarantee } = difference
        if (plan === undefined || guarantee === undefined) return []
        const algorithm = algorithmNamed(lock.algorithm)
        const name = nameOf(folder, lock, difference)
        const shown = { plan, algorithm, guarantee, known: explanationOf(difference, guarantee) }
        return [[difference, writePage(pages, name, shown)] as const]
      }),
    ),
  )

/** Writes a page for each difference between two versions. The file is named after the version that fails. */
export const diffPages = (
  folder: string,
  { result, references, repeat }: Pick<DiffReportInput, 'result' | 'references' | 'repeat'>,
): ReadonlyMap<FoundDifference, string> =>
  new Map(
    [...result.found, ...result.changes].map((difference, _index, all) => {
      const { failing, guarantee, counterexample, ending } = difference
      const first = all.find((one) => one.failing === failing && one.guarantee === guarantee)
      const algorithm = result.versions[failing]
      const name = asFileName(
        [
          failing,
          guarantee,
          ...(first === difference || ending === undefined ? [] : [ending.name]),
        ].join('.'),
      )
      // No command or test can load an old version from Git, so its page has only the name of the lock.
      const lock = references[failing] ?? algorithm.name
      const plan = parsePlan({ ...counterexample.plan, algorithm: lock })
      const show = showCommand(difference, references) ?? repeat
      const shown = { plan, algorithm, guarantee, known: difference, repeat: show }
      return [difference, writePage(folder, name, shown)]
    }),
  )
