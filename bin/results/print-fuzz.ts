/** Prints the results of `locksim fuzz`, and writes their pages. */

import { answered } from '../../runs/commands/fuzz/fuzz-outcome.ts'
import type { FuzzResult } from '../../runs/commands/fuzz/fuzz-request.ts'
import { commandLine } from '../../runs/engine/plan/repeat.ts'
import { fuzzJson } from '../../runs/output/json/fuzz-json.ts'
import { fuzzBrief } from '../../runs/output/text/fuzz-brief.ts'
import { fuzzFound } from '../../runs/output/text/fuzz-several.ts'
import { fuzzReport, indexLines } from '../../runs/output/text/fuzz-text.ts'
import { EXIT, worstOf } from '../../runs/engine/run/outcome.ts'
import type { ExitCode } from '../../runs/engine/run/outcome.ts'
import { findingsToShow } from '../../runs/output/text/fuzz-answer.ts'
import { fuzzOptions } from '../options/ask-fuzz.ts'
import type { AskedFuzz, FuzzOptions } from '../options/ask-fuzz.ts'
import { failuresFor, failuresHere, prepareReport } from './fuzz-input.ts'
import { writeJson } from '../terminal/io.ts'
import type { Io } from '../terminal/io.ts'
import { styleOf, writePage } from '../terminal/paint.ts'
import { skippedText } from '../options/with-tokens.ts'
import type { openIndex } from '../pages/campaign-index.ts'
import { DOCS } from '../terminal/docs.ts'

/** A request with its results. */
export interface FinishedFuzz extends AskedFuzz {
  readonly ended: readonly FuzzResult[]
  /** Only with `--html`. */
  readonly index?: Awaited<ReturnType<typeof openIndex>> | undefined
}

/** Returns the exit code of the results. */
export const printFuzz = async (
  { names, locks, skipped, everyLock, isTable, request, ended, index }: FinishedFuzz,
  options: Pick<FuzzOptions, 'full' | 'json'>,
  io: Io,
): Promise<ExitCode> => {
  const style = styleOf(io)
  let results = ended.map(answered)
  const words = ['--runs', String(request.runs), '--seed', String(request.seed)]
  // With a time limit, each lock has its own number of runs.
  const again =
    request.timeMs === undefined
      ? commandLine(['fuzz', ...names, ...words, ...fuzzOptions(request)])
      : undefined
  if (index !== undefined) {
    const { withPages } = await import('../pages/counterexample-pages.ts')
    const written = results.map((result) => withPages(index.path, result))
    results = written.map(({ result }) => answered(result))
    const campaigns = results.map((result, at) => ({
      input: prepareReport(result, request, failuresHere(result, result.answer.findings)),
      picture: written[at]?.picture,
    }))
    const unreached = locks.filter((lock) => !results.some(({ algorithm }) => algorithm === lock))
    index.write({ campaigns, unreached, skipped, everyLock, again })
  }
  // If every lock was run, those that are wrong on purpose do not count.
  const counted = results.filter(({ algorithm }) => !everyLock || algorithm.canary !== true)
  const codes = counted.map(({ answer }) => answer.exitCode)
  const worst = results.length === 0 ? EXIT.inconclusive : worstOf(codes)
  const note = skippedText(skipped, style)
  if (options.json === true) {
    io.err(note)
    writeJson(fuzzJson(results, request, worst, index?.path), io)
  } else if (isTable) {
    const failures = []
    for (const result of results) {
      const main = result.answer.findings.filter(({ decides }) => decides).slice(0, 1)
      failures.push(...(await failuresFor(result, main, io)).values())
    }
    writePage(fuzzFound(failures, DOCS, style) + note, io)
    const last = [
      ...indexLines(index?.path, style),
      ...(again === undefined ? [] : [`${style.paint.dim('again:')} ${again}`]),
    ]
    if (last.length > 0) io.out(`\n${last.join('\n')}\n`)
  } else {
    if (results.length === 0 && index !== undefined)
      io.out(`${indexLines(index.path, style).join('')}\n`)
    for (const result of results) {
      // Errors in the lock's own code need the full report.
      const isFull = options.full === true || result.answer.hasOwnTrouble
      const shown = isFull ? result.answer.findings : findingsToShow(result)
      const failures = await failuresFor(result, shown, io)
      const input = { ...prepareReport(result, request, failures), index: index?.path }
      writePage((isFull ? fuzzReport : fuzzBrief)(input, style), io)
    }
  }
  return worst
}
