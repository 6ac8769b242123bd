/** Records the current results, and lists what has changed. Writes nothing if nothing has. */

import { existsSync, rmSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { countOf } from '#checkers'
import { newlyAccepted } from '../../engine/run/accepted-limits.ts'
import { slashed } from '../../files/module-path.ts'
import type { Counterexample } from '../../explain/shrink/counterexample.ts'
import {
  fileNamesOf,
  formatOf,
  readCounterexample,
  writeCounterexample,
} from '../../files/counterexample-file.ts'
import { splitPath } from '../../files/json-file.ts'
import { codeOf } from '../../files/lock-code.ts'
import {
  nameFor,
  readRecord,
  readVerdicts,
  RECORD_FORMAT,
  VERDICTS_FILE,
  VERDICTS_FORMAT,
  writeRecord,
} from '../../files/record-file.ts'
import type { LockRecord, RecordFile } from '../../files/record-file.ts'
import { fileError } from '../../files/text-file.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { withStatedText } from '../../engine/plan/service-options.ts'
import type { NamedFailure } from '../../explain/diagnosis/failing-run.ts'
import { readFolder } from './folder.ts'
import type { RecordedLock } from './folder.ts'
import type { LockCheck } from './lock-task.ts'
import { failuresText } from '../diff/job-failures.ts'

/** One thing that was recorded, added, rewritten or removed. */
export interface Change {
  readonly what: 'rewritten' | 'removed' | 'added' | 'recorded'
  readonly path: string
  /** The reason, as text. */
  readonly why: string
}

const remove = (path: string): void => {
  try {
    rmSync(path)
  } catch (error) {
    throw fileError('remove', path, error)
  }
}

/** Files that do not exist yet, with the lock that each is for. */
type ReservedFiles = ReadonlyMap<string, string>

/**
 * The file of a lock that had none when the check began: the one that another process has written since, or else a new one.
 * Two locks may have the same name, so the file of another lock is not replaced.
 */
const newRecord = (
  folder: string,
  algorithm: string,
  reserved: ReservedFiles,
): { path: string; before: RecordFile } => {
  const stem = join(folder, fileNamesOf({ algorithm, guarantee: '' }).lock)
  for (let number = 1; ; number++) {
    const path = slashed(number === 1 ? `${stem}.json` : `${stem}.${number}.json`)
    if ((reserved.get(path) ?? algorithm) !== algorithm) continue
    if (!existsSync(path)) return { path, before: { algorithm, counterexamples: {} } }
    const before = formatOf(path) === RECORD_FORMAT ? readRecord(path) : undefined
    if (before?.algorithm === algorithm) return { path, before }
  }
}

/** Chooses the new files of all shards, so that two machines never write the same one. */
const reserveFiles = (folder: string, locks: readonly RecordedLock[]): ReservedFiles => {
  const reserved = new Map<string, string>()
  for (const { algorithm, recordPath } of locks) {
    if (recordPath === undefined)
      reserved.set(newRecord(folder, algorithm, reserved).path, algorithm)
  }
  return reserved
}

/** Whether a file still has the counterexample that was checked. Another process may have replaced or removed it since. */
const isUnchanged = (path: string, checked: Counterexample | undefined): boolean =>
  existsSync(path) && isDeepStrictEqual(readCounterexample(path), checked)

const situationChanges = ({ situations: was }: LockRecord, { situations: now }: LockRecord) => {
  const changed = Object.keys({ ...was, ...now }).filter((name) => was?.[name] !== now?.[name])
  return was === undefined || changed.length === 0
    ? []
    : [`what holds in ${countOf(changed.length, 'situation')}`]
}

const recordChanges = (was: LockRecord | undefined, now: LockRecord): readonly string[] => {
  const { runs, seed, locksim, guarantees, endings, service } = now
  const failures =
    now.failures && `failures: ${failuresText(now.failures as NamedFailure[]) || 'none'}`
  if (was === undefined) {
    if (failures !== undefined) return [`${failures}${withStatedText(service)}`]
    const broken = Object.values(guarantees).filter((verdict) => verdict === 'violated')
    return [
      `${countOf(Object.keys(guarantees).length, 'guarantee')}, of which ${broken.length} violated${withStatedText(service)}`,
    ]
  }
  const names = [...new Set([...Object.keys(was.guarantees), ...Object.keys(guarantees)])]
  return [
    ...names
      .filter((name) => was.guarantees[name] !== guarantees[name])
      .map(
        (name) =>
          `${name} was ${was.guarantees[name] ?? 'not recorded'} and is ${guarantees[name] ?? 'no longer checked'}`,
      ),
    ...(isDeepStrictEqual(was.endings, endings)
      ? []
      : [`defects, and limits that count: ${endings?.join(', ') || 'none'}`]),
    ...(isDeepStrictEqual(was.brokenRules ?? [], now.brokenRules)
      ? []
      : [`broken rules: ${now.brokenRules?.join('; ') || 'none'}`]),
    ...(failures === undefined || isDeepStrictEqual(was.failures, now.failures) ? [] : [failures]),
    ...(isDeepStrictEqual(was.profile, now.profile) ? [] : ['the measured profile']),
    ...situationChanges(was, now),
    ...(was.examination === now.examination || was.locksim !== locksim
      ? []
      : ['the results of further systematic runs']),
    ...newlyAccepted(was.accepts, now.accepts),
    ...(was.runs === runs && was.seed === seed
      ? []
      : [`${countOf(runs, 'run')} from seed ${seed}`]),
    ...(isDeepStrictEqual(was.service, service) ? [] : [`servers${withStatedText(service)}`]),
    ...(isDeepStrictEqual(was.code, now.code)
      ? []
      : [`the current code of the ${failures === undefined ? 'lock' : 'operation'}`]),
    ...(was.locksim === locksim ? [] : [`by locksim ${locksim}, was ${was.locksim}`]),
  ]
}

/**
 * Removes and rewrites counterexamples where they are. New ones go into the file of the lock. Everything is written before
 * anything is removed, and what another process has found since the check began is kept.
 */
const updateLock = async (
  folder: string,
  { algorithm, recordPath, update, files, edits }: LockCheck,
  reserved: ReservedFiles,
): Promise<readonly Change[]> => {
  if (update === undefined) return []
  const code = await codeOf(algorithmNamed(algorithm))
  /** The counterexample with the current code of the lock. */
  const withCode = (one: Counterexample): Counterexample =>
    code === undefined ? one : { ...one, code }
  const rewritten = [
    ...update.rewritten,
    ...files.flatMap(({ path, counterexample, recheck }) =>
      edits.length > 0 && recheck.outcome === 'still broken' && recheck.identical
        ? [
            {
              path,
              counterexample,
              why: `still violated by the same run, with other code: ${edits.join(', ')}`,
            },
          ]
        : [],
    ),
  ]
  const changes: Change[] = []
  const { path, before } =
    recordPath === undefined
      ? newRecord(folder, algorithm, reserved)
      : { path: recordPath, before: readRecord(recordPath) }
  const counterexamples = new Map<string, Counterexample>(Object.entries(before.counterexamples))
  const checked = new Map(files.map((one) => [one.path, one.counterexample]))
  const isCurrent = (place: string): boolean => {
    const { file, name } = splitPath(place)
    return name === undefined
      ? isUnchanged(file, checked.get(place))
      : isDeepStrictEqual(counterexamples.get(name), checked.get(place))
  }
  const obsolete: string[] = []
  for (const { path: place, why } of update.removed.filter((one) => isCurrent(one.path))) {
    const { file, name } = splitPath(place)
    if (name === undefined) obsolete.push(file)
    else counterexamples.delete(name)
    changes.push({ what: 'removed', path: place, why })
  }
  for (const { path: place, counterexample, why } of rewritten.filter((one) =>
    isCurrent(one.path),
  )) {
    const { file, name } = splitPath(place)
    if (name === undefined)
      writeCounterexample(dirname(file), withCode(counterexample), basename(file))
    else counterexamples.set(name, withCode(counterexample))
    changes.push({ what: 'rewritten', path: place, why })
  }
  const isRecorded = ({ guarantee, hash }: Counterexample): boolean =>
    [...counterexamples.values()].some((one) => one.guarantee === guarantee && one.hash === hash)
  for (const counterexample of update.added.filter((one) => !isRecorded(one))) {
    const name = nameFor(counterexample, counterexamples)
    counterexamples.set(name, withCode(counterexample))
    changes.push({ what: 'added', path: `${path}#${name}`, why: counterexample.sentence })
  }
  const foundMeanwhile = Object.entries(before.counterexamples).flatMap(([name, { guarantee }]) =>
    checked.has(`${path}#${name}`) ? [] : [[guarantee, 'violated'] as const],
  )
  const verdicts: LockRecord = {
    ...update.record,
    guarantees: { ...update.record.guarantees, ...Object.fromEntries(foundMeanwhile) },
    ...(code === undefined ? {} : { code }),
  }
  for (const why of recordChanges(before.verdicts, verdicts)) {
    changes.push({ what: 'recorded', path, why })
  }
  const after: RecordFile = {
    ...before,
    verdicts,
    counterexamples: Object.fromEntries(counterexamples),
  }
  if (!isDeepStrictEqual(before, after)) writeRecord(path, after)
  obsolete.forEach(remove)
  return changes
}

/** Removes the one file with the verdicts of all locks that release 7df8c2d wrote, when each of them has its own file. */
const removeOldVerdicts = async (folder: string): Promise<readonly Change[]> => {
  const path = slashed(join(folder, VERDICTS_FILE))
  if (!existsSync(path) || formatOf(path) !== VERDICTS_FORMAT) return []
  const recorded = (await readFolder(folder)).filter(({ recordPath }) => recordPath !== undefined)
  const names = new Set(recorded.map(({ algorithm }) => algorithm))
  if (!readVerdicts(path).every(({ algorithm }) => names.has(algorithm))) return []
  remove(path)
  return [{ what: 'removed', path, why: 'each lock has its own file now' }]
}

/**
 * Writes the results of a check with `update`, and returns the changes. A shard passes the locks of all shards, and leaves the files of the
 * others alone.
 *
 * @throws InputError if a file cannot be written
 */
export const applyUpdates = async (
  folder: string,
  checks: readonly LockCheck[],
  ofAllShards?: readonly RecordedLock[],
): Promise<readonly Change[]> => {
  const reserved = reserveFiles(folder, ofAllShards ?? [])
  const changes = (await Promise.all(checks.map((one) => updateLock(folder, one, reserved)))).flat()
  return ofAllShards === undefined ? [...changes, ...(await removeOldVerdicts(folder))] : changes
}
