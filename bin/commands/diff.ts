/** `diff`: compares two versions of a lock, and shows the defects and limits that only one of them has. */

import { availableParallelism } from 'node:os'
import { countOf } from '#checkers'
import { withRemedy } from '../../runs/answer/answer.ts'
import { campaignWords } from '../../runs/campaign/campaign-options.ts'
import { diff, diffResultOf } from '../../runs/diff/diff-versions.ts'
import type { DiffRequest, DiffResult } from '../../runs/diff/diff-versions.ts'
import type { FoundDifference } from '../../runs/diff/diff-jobs.ts'
import { SIDES } from '../../runs/diff/compare.ts'
import type { Versions } from '../../runs/diff/compare.ts'
import { emptySum } from '../../runs/explore/sum.ts'
import { makeWritable, writeWhole } from '../../runs/files/text-file.ts'
import { absoluteReference, relativeReference } from '../../runs/files/module-path.ts'
import { InputError } from '../../runs/plan/errors.ts'
import { parsePlan } from '../../runs/plan/plan.ts'
import { isPathReference } from '../../runs/plan/reference.ts'
import { commandLine, withoutDownload } from '../../runs/plan/repeat.ts'
import { diffGithub } from '../../runs/report/ci/diff-github.ts'
import { diffSummary } from '../../runs/report/diff-report.ts'
import type { DiffReportInput } from '../../runs/report/diff-report.ts'
import { diffJson } from '../../runs/report/json/diff-json.ts'
import { diffMarkdown } from '../../runs/report/markdown/diff-markdown.ts'
import { diffReport } from '../../runs/report/text/diff-text.ts'
import { splitRevision } from '../../runs/load/revision.ts'
import { openVersions } from '../../runs/load/versions.ts'
import type { OpenVersions } from '../../runs/load/versions.ts'
import { loadUntrusted } from '../../runs/threads/load-untrusted.ts'
import { runForStory } from '../../runs/story/rerun.ts'
import { askDiff } from '../ask-diff.ts'
import type { DiffOptions } from '../ask-diff.ts'
import { defineCommand } from '../command.ts'
import { DOCS } from '../docs.ts'
import { RUNS_MAX } from '../fuzz-budget.ts'
import { DUE_FLAG, FAULTS_FLAG, FENCING_FLAG, WORKERS_FLAG } from '../lock-flags.ts'
import { collected, duration, wholeNumber } from '../option-values.ts'
import { styleOf, writePage } from '../paint.ts'
import { INTERRUPTED, writeJson } from '../io.ts'
import type { Io } from '../io.ts'
import { liveCampaign } from '../progress.ts'
import { SERVICE } from '../service-flag.ts'
import { given } from '../../runs/plan/defaults.ts'

type Names = DiffReportInput['names']

/** Two versions with the same code are not run. */
const NO_RUNS = { runs: 0, prepared: 0, sums: { before: emptySum(), after: emptySum() } }

/** The same data, in which files of old versions have the names that the user knows. */
const withNames = <Data>(data: Data, { named }: OpenVersions): Data =>
  JSON.parse(JSON.stringify(data), (_field, value: unknown) =>
    typeof value === 'string' ? named(value) : value,
  ) as Data

/** Loads both versions. Errors name the files as the user knows them. */
const load = async (opened: OpenVersions): Promise<Versions> => {
  // If both are wrong, the error is about the one that the user can change.
  const references = [opened.after, opened.before]
  const [after, before] = await loadUntrusted(references, { typed: references })
  if (before === undefined || after === undefined) throw new InputError('name two versions')
  return { before, after }
}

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

/** The time limit includes loading the versions. */
const withoutLoading = (request: DiffRequest, beganMs: number): DiffRequest =>
  request.timeMs === undefined
    ? request
    : { ...request, timeMs: Math.max(1, request.timeMs - (performance.now() - beganMs)) }

/** The parts of the reports that depend on the result. */
const reportInput = (result: DiffResult, names: Names, opened: OpenVersions) => {
  const { sums, found, changes, versions, operations } = result
  const named = withNames(
    { sums, found: found.map(withRemedy), changes, ...given({ operations }) },
    opened,
  )
  const stories = new Map(
    [...named.found, ...named.changes].map((one) => [
      one,
      runForStory(parsePlan(one.counterexample.plan), versions[one.failing]),
    ]),
  )
  // An old version from Git has another path here.
  const references = Object.fromEntries(
    SIDES.flatMap((side) => (opened.isTemporary(side) ? [] : [[side, names[side]]])),
  )
  return { result: { ...result, ...named }, names, references, stories }
}

/** Writes the reports that the options ask for. */
const print = async (input: DiffReportInput, options: DiffOptions, io: Io): Promise<void> => {
  const { html, markdown, json, github, full = false } = options
  const pages =
    html === undefined
      ? undefined
      : (await import('../counterexample-pages.ts')).diffPages(html, input)
  const withPages = { ...input, htmlOf: (difference: FoundDifference) => pages?.get(difference) }
  if (markdown !== undefined) writeWhole(markdown, withoutDownload(diffMarkdown(input)))
  if (json === true) {
    writeJson(diffJson(withPages), io)
    return
  }
  writePage(diffReport({ ...withPages, full, docs: DOCS }, styleOf(io)), io)
  if (github === true) io.out(diffGithub(input), 'commands')
}

export const command = defineCommand<DiffOptions>({
  example:
    'npx locksim diff main ./my-lock.ts\nnpx locksim diff ./my-lock-old.ts ./my-lock.ts\nnpx locksim diff ./locks.ts#old ./locks.ts#new',
  declare(command) {
    command
      .argument(
        '<old>',
        'the old version: a Git revision such as main, main:./old-name.ts, a file, or one of its exports',
      )
      .argument('<new>', 'the new version, e.g. ./my-lock.ts')
      .option('--time <time>', 'time limit (default: 30s, none with --runs)', duration)
      .option(
        '--runs <n>',
        'number of plans, prepared and random (for an operation: 200)',
        wholeNumber(1, RUNS_MAX),
      )
      .option('--seed <n>', 'random seed (default: 0)', wholeNumber(0))
      .option(...WORKERS_FLAG)
      .option(...FAULTS_FLAG)
      .option('--guarantee <name>', 'compare this guarantee only')
      .option(...FENCING_FLAG)
      .option('--set <name=value>', 'a parameter of both versions; repeatable', collected)
      .option(...SERVICE)
      .option(...DUE_FLAG)
      .option('--full', 'print each difference with its events and its command')
      .option('--html <folder>', 'write a page for each difference')
      .option('--markdown <file>', 'also write a comment for a pull request')
      .option('--github', 'also print annotations for GitHub Actions')
      .option('--json', 'print the result as JSON')
      .addHelpText(
        'after',
        '\nExit codes: 0 no worse, 1 worse, 2 bad input, 4 inconclusive, 130 interrupted',
      )
  },
  async run([old = '', current = ''], options, io) {
    if (options.json === true && options.github === true) {
      throw new InputError('use only one of --json and --github: both write to standard output')
    }
    const beganMs = performance.now()
    if (options.html !== undefined) makeWritable(options.html)
    const { signal, follow, noteShare, clear, exitCode } = liveCampaign(io)
    const opened = openVersions(old, current)
    // An exit deletes old versions, which a signal does not. So SIGINT must never be without a listener.
    const exitAtSecond = (): void => {
      if (signal.aborted) process.exit(INTERRUPTED)
    }
    process.prependListener('SIGINT', exitAtSecond)
    try {
      follow(() => ({ phase: 'loading both versions' }))
      const versions = await load(opened)
      const request = askDiff(versions, options)
      const isUnchanged = await opened.areEqual(versions.before, versions.after)
      const result = isUnchanged
        ? diffResultOf(versions, request, NO_RUNS)
        : await diff(versions, {
            ...withoutLoading(request, beganMs),
            workers: options.workers ?? availableParallelism(),
            signal,
            progress({ runs, share, isSearching }) {
              noteShare(share)
              const phase = isSearching
                ? `${countOf(runs, 'plan')} compared`
                : 'examining the differences'
              follow(() => ({ subject: versions.after.name, phase }))
            },
          })
      clear()
      const names = { before: nameOf(old), after: nameOf(current) }
      const input = { ...reportInput(result, names, opened), isUnchanged }
      await print({ ...input, repeat: repeatLine(names, result, request) }, options, io)
      return exitCode(diffSummary(input).exitCode)
    } catch (error) {
      clear()
      if (error instanceof Error) error.message = opened.named(error.message)
      throw error
    } finally {
      opened.close()
      process.off('SIGINT', exitAtSecond)
    }
  },
})
