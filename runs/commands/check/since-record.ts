/** A record that another version of locksim wrote: whether a difference comes from the lock, or from locksim. */

import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { isEarlierVersion } from '../../engine/plan/earlier-defaults.ts'
import { isPathReference, splitReference } from '../../engine/plan/reference.ts'
import { importsOf } from '../../user-code/load/imports.ts'
import { isPackageFile } from '../../user-code/modules/package-file.ts'
import { writerOfFile } from '../../files/counterexample-file.ts'
import { isNamedEnvFile } from '../../files/env-file.ts'
import { changesSince } from '../../files/lock-code.ts'
import type { LockCode } from '../../files/lock-code.ts'
import { VERSION } from '../../files/version.ts'
import { isSameBudget } from './differences.ts'
import type { Budget, Case, CheckDifference } from './differences.ts'
import type { RecordedLock } from './folder.ts'
import { EXAMINATION_EDITION } from '../../explain/examine/examined.ts'
import type { LockRecord } from '../../files/record-file.ts'

/** What has changed since such a record. */
export interface SinceRecord {
  readonly version: string
  /** Whether that locksim is older than this one. */
  readonly isOlder: boolean
  /** The files and packages of the lock that have changed; undefined if the record does not tell. */
  readonly edits: readonly string[] | undefined
  /** Whether the check asks for the recorded seed, number of runs and servers. */
  readonly isSameRequest: boolean
}

/**
 * Versions differ in which imports they list, and an edit that adds or removes an import also changes a file that both have. Any other
 * file that comes or goes is an edit, such as a new migration, or a file that takes the place of another.
 */
const editsSince = (recorded: LockCode, now: LockCode, reference: string): readonly string[] => {
  const common = Object.keys(recorded).filter((name) => Object.hasOwn(now, name))
  const filesOnlyIn = (code: LockCode): readonly string[] =>
    Object.keys(code)
      .filter((name) => isPathReference(name) && !common.includes(name) && !isNamedEnvFile(name))
      .map((name) => resolve(name))
      .filter((file) => !isPackageFile(file))
  const [gone, added] = [filesOnlyIn(recorded), filesOnlyIn(now)]
  const areImports = (): boolean => {
    const { files } = importsOf(resolve(splitReference(reference).path))
    return added.every((file) => files.includes(file))
  }
  const isSame =
    common.length > 0 &&
    common.every((name) => recorded[name] === now[name]) &&
    (added.length === 0 ? gone.every(existsSync) : gone.length === 0 && areImports())
  return isSame ? [] : changesSince(recorded, now)
}

/** Whether the systematic runs can find more than when the record was written. */
export const hasOlderExamination = ({ brokenRules, examination = 1 }: LockRecord): boolean =>
  brokenRules === undefined || examination < EXAMINATION_EDITION

/**
 * Undefined if this version wrote the record, or there is none.
 *
 * @param now the code of the lock; undefined for a built-in one
 */
export const sinceRecordOf = (
  { algorithm, record, files }: RecordedLock,
  budget: Budget,
  now: LockCode | undefined,
): SinceRecord | undefined => {
  if (record === undefined || (record.locksim === VERSION && !hasOlderExamination(record)))
    return undefined
  const { locksim: version } = record
  const isOlder = isEarlierVersion(version, VERSION) || hasOlderExamination(record)
  const known = { version, isOlder, isSameRequest: isSameBudget(record, budget) }
  if (now === undefined) return { ...known, edits: [] }
  // A counterexample of a later version has the code of a later day.
  const codes =
    record.code === undefined
      ? files.flatMap(({ path, counterexample: { code } }) =>
          code !== undefined && (writerOfFile(path) ?? version) === version ? [code] : [],
        )
      : [record.code]
  const edits = [...new Set(codes.flatMap((code) => editsSince(code, now, algorithm)))]
  return { ...known, edits: codes.length === 0 ? undefined : edits }
}

const NOT_VIOLATED: readonly unknown[] = ['held', 'untested', 'inconclusive']

/** The note for a guarantee that the runs of only one version test. One that decides gets none, because an edit may have left it untested. */
export const coverageNote = (
  { guarantee, recorded, now, decides }: Case,
  { version }: SinceRecord,
): string | undefined => {
  const isCoverage = now !== recorded && [recorded, now].every((one) => NOT_VIOLATED.includes(one))
  return isCoverage && (now === 'held' || !decides)
    ? `${guarantee} is recorded as ${recorded}, and is ${now} now; locksim ${version} may have made other random runs`
    : undefined
}

const originText = ({ edits }: SinceRecord, noun: string): string => {
  if (edits === undefined) return `the record does not tell whether your ${noun} has changed`
  return `your ${noun} ${edits.length > 0 ? `has changed (${edits.join(', ')})` : 'is unchanged'}`
}

/** The difference with a message that says first what has changed. */
export const withOrigin = (
  found: CheckDifference,
  since: SinceRecord,
  noun = 'lock',
): CheckDifference => {
  const writer =
    since.version === VERSION
      ? 'recorded with fewer systematic runs'
      : `recorded by locksim ${since.version}, this is ${VERSION}`
  const told = (text: string): string => `${originText(since, noun)}: ${text} (${writer})`
  return { ...found, message: told(found.message), ...(found.news && { news: told(found.news) }) }
}
