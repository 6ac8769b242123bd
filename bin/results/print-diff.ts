/** Prints the result of `locksim diff`, and writes its reports. */

import { withRemedy } from '../../runs/explain/answer/answer.ts'
import { asRegression } from '../../runs/explain/story/worsened.ts'
import { campaignWords } from '../../runs/commands/fuzz/campaign-options.ts'
import type { DiffRequest, DiffResult } from '../../runs/commands/diff/diff-versions.ts'
import type { FoundDifference } from '../../runs/commands/diff/diff-tasks.ts'
import { SIDES } from '../../runs/commands/diff/compare.ts'
import type { Versions } from '../../runs/commands/diff/compare.ts'
import { writeWhole } from '../../runs/files/text-file.ts'
import { absoluteReference, relativeReference } from '../../runs/files/module-path.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { isPathReference } from '../../runs/engine/plan/reference.ts'
import { commandLine, withoutDownload } from '../../runs/engine/plan/repeat.ts'
import { diffGithub } from '../../runs/output/ci/diff-github.ts'
import { diffSummary } from '../../runs/output/diff-report.ts'
import type { DiffReportInput } from '../../runs/output/diff-report.ts'
import { diffJson } from '../../runs/output/json/diff-json.ts'
import { diffMarkdown } from '../../runs/output/markdown/diff-markdown.ts'
import { diffReport } from '../../runs/output/text/diff-text.ts'
import { splitRevision } from '../../runs/user-code/load/revision.ts'
import type { OpenVersions } from '../../runs/user-code/load/versions.ts'
import type { ExitCode } from '../../runs/engine/run/outcome.ts'
import type { DiffOptions } from '../options/ask-diff.ts'
import { DOCS } from '../terminal/docs.ts'
import { styleOf, writePage } from '../terminal/paint.ts'
import { writeJson } from '../terminal/io.ts'
import type { Io } from '../terminal/io.ts'
import { given } from '../../runs/engine/plan/defaults.ts'
import { isTrusted } from '../../runs/engine/plan/loaded.ts'
import type { ShownFailure } from '../../runs/output/text/counterexample-text.ts'
import { filesOfOther } from '../../runs/user-code/load/earlier-files.ts'
import type { EarlierFile } from '../../runs/user-code/load/edits.ts'
import { findEdits, findFailure, originalFiles, replayCommand } from './failures.ts'

type Names = DiffReportInput['names']

/** The same data, in which files of old versions have the names that the user knows. */
const withNames = <Data>(data: Data, { named }: OpenVersions): Data =>
  JSON.parse(JSON.stringify(data), (_field, value: unknown) =>
    typeof value === 'string' ? named(value) : value,
  ) as Data

/** A file as all reports write it, with a relative path. Revisions and built-in locks are named as the user did. */
const nameOf = (reference: string): string =>
  splitRevision(reference) === undefined && isPathReference(reference)
    ? relativeReference(absoluteReference(reference))
    : reference

/** The command that repeats a comparison with the same runs, even if a time limit ended it. */
const repeatLine = (names: Names, { runs, seed }: DiffResult, request: DiffRequest): string => {
  const budget = ['--runs', String(Math.max(1, runs)), '--seed', String(seed)]
  return commandLine(['diff', names.before, names.after, ...budget, ...campaignWords(request)])
}

/** The files of the old version. For a built-in model, that is its copy as `new --from` writes it. */
const earlierFilesOf = async (
  { before, after }: Versions,
  since: string,
): Promise<readonly EarlierFile[]> => {
  return isTrusted(before) && after.drawnAs === before.name
    ? originalFiles(after)
    : filesOfOther(after, before, since)
}

/** The parts of the reports that depend on the result. */
const reportInput = async (
  result: DiffResult,
  names: Names,
  opened: OpenVersions,
  options: DiffOptions,
  io: Io,
) => {
  const { sums, found, changes, versions, operations } = result
  const named = withNames(
    { sums, found: found.map((one) => withRemedy(one)), changes, ...given({ operations }) },
    opened,
  )
  // An old version from Git has another path here.
  const references: DiffReportInput['references'] = Object.fromEntries(
    SIDES.flatMap((side) => (opened.isTemporary(side) ? [] : [[side, names[side]]])),
  )
  const failures = new Map<FoundDifference, ShownFailure>()
  const input = { result: { ...result, ...named }, names, references, failures }
  const { json = false, full = false, markdown } = options
  if (json && markdown === undefined) return input
  const worse = named.found.filter(({ failing }) => failing === 'after')
  const planOf = ({ counterexample }: FoundDifference) => parsePlan(counterexample.plan)
  const earlier = worse.length === 0 ? [] : await earlierFilesOf(versions, names.before)
  const edits = withNames(await findEdits(versions.after, earlier, worse.map(planOf)), opened)
  for (const one of full ? [...named.found, ...named.changes] : worse) {
    const failure = await findFailure(versions[one.failing], planOf(one), one)
    const reference = references[one.failing]
    const command =
      reference === undefined || json ? undefined : replayCommand(one, reference, io, result.asked)
    if (failure)
      failures.set(one, {
        ...asRegression(failure, one.worsened),
        command,
        edits: edits[worse.indexOf(one)] ?? [],
      })
  }
  return input
}

/** Writes the reports that the options ask for. */
const writeReports = async (
  input: DiffReportInput,
  options: DiffOptions,
  io: Io,
): Promise<void> => {
  const { html, markdown, json, github, full = false } = options
  const pages =
    html === undefined
      ? undefined
      : (await import('../pages/counterexample-pages.ts')).diffPages(html, input)
  const withPages = { ...input, htmlOf: (difference: FoundDifference) => pages?.get(difference) }
  if (markdown !== undefined) writeWhole(markdown, withoutDownload(diffMarkdown(input)))
  if (json === true) {
    writeJson(diffJson(withPages), io)
    return
  }
  writePage(diffReport({ ...withPages, full, docs: DOCS }, styleOf(io)), io)
  if (github === true) io.out(diffGithub(input), 'commands')
}

/** A request with its result. */
interface FinishedDiff {
  /** The versions as the user named them. */
  readonly typed: Names
  readonly opened: OpenVersions
  readonly request: DiffRequest
  readonly result: DiffResult
  readonly isUnchanged: boolean
}

/** Returns the exit code of the result. */
export const printDiff = async (
  { typed, opened, request, result, isUnchanged }: FinishedDiff,
  options: DiffOptions,
  io: Io,
): Promise<ExitCode> => {
  const names = { before: nameOf(typed.before), after: nameOf(typed.after) }
  const input = { ...(await reportInput(result, names, opened, options, io)), isUnchanged }
  await writeReports({ ...input, repeat: repeatLine(names, result, request) }, options, io)
  return diffSummary(input).exitCode
}
