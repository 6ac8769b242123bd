/** The differences of a check as findings: each at the line that is about it, the most important ones first. */

import { existsSync, readFileSync } from 'node:fs'
import type { CheckResult } from '../../commands/check/check-folder.ts'
import type { CheckDifference } from '../../commands/check/differences.ts'
import type { LockCheck } from '../../commands/check/lock-task.ts'
import { splitPath } from '../../files/json-file.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import type { Story } from '../../explain/story/story.ts'
import { repeatCommand } from '../text/check-text.ts'
import type { CheckFailures } from '../text/check-text.ts'
import type { ShownFailure } from '../text/counterexample-text.ts'
import { headlineText } from '../text/counterexample-text.ts'
import { signOfViolated } from '../verdict-signs.ts'
import type { PlacedFinding } from './finding.ts'
import { detailLines } from './finding.ts'
import { guiltyLine, moduleStart } from './place.ts'
import type { Place } from './place.ts'
import { inRepository } from './repository-path.ts'
import { shortened } from './shortened.ts'

/** Longer sentences contain an error of the lock that is a whole document. The command below them must not be cut off. */
const SENTENCE_MAX = 2_000

const linesOf = (path: string): readonly string[] =>
  existsSync(path) ? readFileSync(path, 'utf8').split('\n') : []

/** The first line that contains `text`, below the one that contains `after`; line 1 if there is none. */
const lineWith = (lines: readonly string[], text: string, after = ''): number => {
  const from = after === '' ? 0 : lines.findIndex((line) => line.includes(after))
  const index = lines.findIndex((line, at) => at >= from && line.includes(text))
  return from === -1 || index === -1 ? 1 : index + 1
}

/** The line of the recorded counterexample or verdict that a difference is about; undefined if nothing is recorded. */
const recordedPlace = (
  { recorded, recordPath }: LockCheck,
  { file: path, guarantee }: CheckDifference,
): Place | undefined => {
  if (path !== undefined) {
    const { file, name } = splitPath(path)
    const after = name === undefined ? '' : `"${name}":`
    return { file, line: lineWith(linesOf(file), '"guarantee":', after) }
  }
  if (recordPath === undefined || recorded === undefined) return undefined
  const verdict = guarantee === undefined ? '"verdicts":' : `"${guarantee}":`
  return { file: recordPath, line: lineWith(linesOf(recordPath), verdict) }
}

/**
 * The line that has to change: the one of the user's lock that violated the guarantee, or a line of the recorded results if the lock
 * is built-in or only they are out of date.
 */
const placeOf = (
  { folder }: CheckResult,
  lock: LockCheck,
  difference: CheckDifference,
  story: Story | undefined,
): Place => {
  const { algorithm, files } = lock
  const { kind, guarantee } = difference
  const isModule = isPathReference(algorithm)
  if (isModule && story !== undefined && guarantee !== undefined) {
    const line = guiltyLine(story, guarantee, algorithm)
    if (line !== undefined) return line
  }
  const recorded = isModule && kind === 'fails' ? undefined : recordedPlace(lock, difference)
  if (recorded !== undefined) return { ...recorded, file: inRepository(recorded.file) }
  if (isModule) return moduleStart(algorithm)
  return { file: inRepository(splitPath(files[0]?.path ?? folder).file), line: 1 }
}

const WORDS: Readonly<Record<CheckDifference['kind'], string>> = {
  broken: 'violated',
  'no longer broken': 'no longer violated',
  'does not apply': 'violated in a counterexample that does not apply any more',
  untested: 'untested',
  changed: 'changed',
  fails: 'failed',
}

/** A difference as a finding. */
export interface CheckFinding extends PlacedFinding {
  readonly lock: LockCheck
  readonly difference: CheckDifference
}

const findingOf = (
  result: CheckResult,
  lock: LockCheck,
  difference: CheckDifference,
  failure: ShownFailure | undefined,
): CheckFinding => {
  const { message, news = message, guarantee } = difference
  return {
    lock,
    difference,
    place: placeOf(result, lock, difference, failure?.story),
    about: `${guarantee ?? 'its own code'} ${WORDS[difference.kind]}`,
    sentence: shortened(failure === undefined ? message : headlineText(failure), SENTENCE_MAX),
    details: [
      ...(lock.conditions ?? []),
      ...(failure === undefined ? [] : [news, '', ...detailLines(failure), '']),
      `again: ${repeatCommand(result.folder, lock, difference)}`,
    ],
  }
}

/** The most important kind first. What is no longer violated only has to be recorded. */
const KINDS: readonly CheckDifference['kind'][] = [
  'broken',
  'fails',
  'untested',
  'changed',
  'does not apply',
  'no longer broken',
]

/** Two at once is worse than nobody gets in. */
const rankOf = ({ kind, guarantee }: CheckDifference): number =>
  KINDS.indexOf(kind) +
  (guarantee !== undefined && signOfViolated([guarantee]) === 'stuck' ? 0.5 : 0)

/** All differences as findings. Each violated guarantee of a lock is there once before the further counterexamples of any. */
export const checkFindings = (
  result: CheckResult,
  failures: CheckFailures,
): readonly CheckFinding[] => {
  const findings = result.locks.flatMap((lock) =>
    lock.differences
      .map((difference) => findingOf(result, lock, difference, failures.get(difference)))
      .map((finding, index, all) => ({
        finding,
        isFurther: all.findIndex(({ about }) => about === finding.about) < index,
      })),
  )
  return findings
    .toSorted(
      (one, other) =>
        Number(one.isFurther) - Number(other.isFurther) ||
        rankOf(one.finding.difference) - rankOf(other.finding.difference),
    )
    .map(({ finding }) => finding)
}
