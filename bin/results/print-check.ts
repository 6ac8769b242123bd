/** Prints the result of `locksim check`, and writes its reports. */

import type { CheckResult } from '../../runs/commands/check/check-folder.ts'
import type { CheckDifference } from '../../runs/commands/check/differences.ts'
import type { LockCheck } from '../../runs/commands/check/lock-task.ts'
import { explanationOf, planToShow } from '../../runs/commands/check/plan-to-show.ts'
import { asRegression } from '../../runs/explain/story/worsened.ts'
import { writeWhole } from '../../runs/files/text-file.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { checkGithub } from '../../runs/output/ci/check-github.ts'
import { checkJunit } from '../../runs/output/ci/check-junit.ts'
import { checkSarif } from '../../runs/output/ci/check-sarif.ts'
import { checkJson } from '../../runs/output/json/check-json.ts'
import {
  checkChanges,
  checkDifferences,
  repeatCommand,
  shardLine,
} from '../../runs/output/text/check-text.ts'
import { withoutDownload } from '../../runs/engine/plan/repeat.ts'
import type { ShownFailure } from '../../runs/output/text/counterexample-text.ts'
import type { CheckOptions } from '../options/ask-check.ts'
import { DOCS } from '../terminal/docs.ts'
import { writeJson } from '../terminal/io.ts'
import type { Io } from '../terminal/io.ts'
import { styleOf, writePage } from '../terminal/paint.ts'
import { filesAsRecorded, findEdits, findFailure, replayCommand } from './failures.ts'

/** The counterexamples of one lock. A command is made only for an output that prints it. */
const failuresOf = async (folder: string, lock: LockCheck, io: Io | undefined) => {
  const broken = lock.differences.flatMap((difference) => {
    const { kind, guarantee } = difference
    const plan = planToShow(lock, difference)
    return kind === 'broken' && guarantee !== undefined && plan
      ? { difference, guarantee, plan }
      : []
  })
  // A lock that the cache has skipped is not loaded.
  if (broken.length === 0) return []
  const algorithm = algorithmNamed(lock.algorithm)
  const earlier = await filesAsRecorded(algorithm, lock.recordedCode)
  const edits = await findEdits(
    algorithm,
    earlier,
    broken.map(({ plan }) => plan),
  )
  const entries = []
  for (const [index, { difference, guarantee, plan }] of broken.entries()) {
    const failure = await findFailure(algorithm, plan, explanationOf(difference, guarantee))
    const { file, counterexample } = difference
    // The files of the record are on every machine.
    const command =
      file === undefined && counterexample !== undefined && io !== undefined
        ? replayCommand({ counterexample }, lock.algorithm, io)
        : repeatCommand(folder, lock, difference)
    if (failure)
      entries.push([
        difference,
        { ...asRegression(failure, difference.worsened), command, edits: edits[index] ?? [] },
      ] as const)
  }
  return entries
}

/** Everything but the line of each lock, which is printed as soon as that lock is checked. */
export const printCheck = async (
  result: CheckResult,
  options: CheckOptions,
  io: Io,
): Promise<void> => {
  const style = styleOf(io)
  const isText = options.json !== true
  const { junit, sarif, html, update = false, github = false } = options
  const isShown = isText || junit !== undefined || sarif !== undefined
  const failures = new Map<CheckDifference, ShownFailure>()
  for (const lock of isShown ? result.locks : [])
    for (const entry of await failuresOf(result.folder, lock, isText ? io : undefined))
      failures.set(...entry)
  if (junit !== undefined) writeWhole(junit, withoutDownload(checkJunit(result, failures)))
  if (sarif !== undefined) writeWhole(sarif, withoutDownload(await checkSarif(result, failures)))
  const pages =
    html === undefined
      ? new Map()
      : (await import('../pages/counterexample-pages.ts')).checkPages(result, html)
  if (isText) {
    writePage(shardLine(result, style), io)
    writePage(checkDifferences(result, { failures, pages, docs: DOCS }, style), io)
    if (update && !result.interrupted) writePage(checkChanges(result, style), io)
    if (github) io.out(checkGithub(result, failures), 'commands')
  } else writeJson(checkJson(result), io)
}
