/** The file of a lock, with its recorded verdicts and counterexamples. One file per lock avoids merge conflicts. */

import { dirname } from 'node:path'
import * as v from 'valibot'
import { VERDICTS } from '#checkers'
import { profileSchema } from '../plans/systematic/profile.ts'
import { InputError } from '../engine/plan/errors.ts'
import { openObject } from '../engine/plan/issues.ts'
import { statedSchema } from '../engine/plan/plan.ts'
import type { Counterexample } from '../explain/shrink/counterexample.ts'
import {
  BYTES_MAX,
  counterexampleAt,
  counterexampleDocument,
  documentAt,
  fileNamesOf,
  guaranteeName,
} from './counterexample-file.ts'
import { counterexamplesIn, readJson } from './json-file.ts'
import { rebaseCode } from './lock-code.ts'
import { recordsIn } from './migrations.ts'
import { asReadFrom, asWrittenIn } from './module-path.ts'
import { asWrittenBy } from './saved-defaults.ts'
import { writeWhole } from './text-file.ts'
import { VERSION } from './version.ts'

/** The version of the format. It is increased when the meaning of old files would change. */
export const RECORD_FORMAT = 'locksim-record/1'

/** The format of the one file for the verdicts of all locks that release 7df8c2d wrote. */
export const VERDICTS_FORMAT = 'locksim-verdicts/1'
export const VERDICTS_FILE = 'verdicts.json'

const whole = (least: number) =>
  v.pipe(
    v.number('an integer'),
    v.safeInteger('an integer'),
    v.minValue(least, `an integer, ${least} or more`),
  )

const times = v.pipe(v.array(v.number('a time in ms'), 'a list of times'), v.readonly())

const verdicts = v.object({
  /** The version of locksim that wrote it. Another version may make other random runs. */
  locksim: v.string('a version'),
  /** The first seed of the random runs. */
  seed: whole(0),
  /** The number of random runs. */
  runs: whole(1),
  /** The parameters that were set for the lock. */
  parameters: v.optional(
    v.record(
      v.string(),
      v.union([v.number(), v.boolean(), v.string()], 'a number, true, false or a string'),
    ),
    {},
  ),
  /** The default values of its numeric parameters, by which `check` recognises tuning. */
  defaults: v.exactOptional(v.record(v.string(), v.number('a number'), 'numbers by name')),
  /** What was stated about its servers with `--service`. */
  service: v.exactOptional(statedSchema),
  /** The verdict on each guarantee. */
  guarantees: v.record(
    guaranteeName,
    v.picklist(VERDICTS, `one of ${VERDICTS.map((verdict) => `"${verdict}"`).join(', ')}`),
  ),
  /** The names of its defects, and of the limits `forgets` and `failover`. Earlier versions of locksim did not record them. */
  endings: v.exactOptional(v.array(v.string('a name'), 'a list of names')),
  /**
   * The rule, stage and fault of each defect in its systematic runs. Missing in records of 0.2.0 and
   * earlier.
   */
  brokenRules: v.exactOptional(v.array(v.string('a string'), 'a list of strings')),
  /** For an operation: the guarantee and the name of each failure, accepted or not. */
  failures: v.exactOptional(
    v.array(
      v.object({ guarantee: guaranteeName, ending: v.string('a name') }),
      'a list of failures',
    ),
  ),
  /** For an operation: the TTLs of the keys that its job removes, and of those that it keeps. */
  keys: v.exactOptional(v.object({ leasesMs: times, keptKeysMs: times })),
  /** The edition of the systematic runs and rules; 1 if left out. */
  examination: v.exactOptional(whole(1)),
  /** How many times the usual budget its deeper systematic runs had; 1 if left out. */
  effort: v.exactOptional(whole(0)),
  /** All systematic runs up to this rank were made. A failure beyond it may be older than the record. */
  searchedRank: v.exactOptional(whole(0)),
  /** Where the lock is kept. */
  place: v.exactOptional(v.string('a string')),
  /** What its systematic runs measured. */
  profile: v.exactOptional(profileSchema),
  /** The lease that it declares. Situations are compared only while that stays the same. */
  leaseMs: v.exactOptional(v.number('a number of ms')),
  /** For each situation of its systematic runs, what held: `data`, `belief` or `told`. */
  situations: v.exactOptional(v.record(v.string(), v.string('a string'), 'aspects by situation')),
  /** The limits that its module accepts. */
  accepts: v.exactOptional(v.array(v.string('a name'), 'a list of names')),
  /** The code of a user's lock, as in a counterexample. Earlier versions of locksim did not record it. */
  code: v.exactOptional(
    v.record(v.string(), v.string(), 'hashes by file, and versions by package'),
  ),
})

/** The recorded verdicts of a lock, with the seeds of their runs. */
export type LockRecord = Readonly<v.InferOutput<typeof verdicts>>

/** A name that can follow the `#` in a path. */
const name = v.pipe(v.string(), v.regex(/^[^#/\\]+$/, 'a name without "#", "/" and "\\"'))

const schema = openObject({
  format: v.literal(RECORD_FORMAT, `"${RECORD_FORMAT}"`),
  /** The name of the lock, or the path of its module. */
  algorithm: v.pipe(v.string('the name of a lock'), v.nonEmpty('the name of a lock')),
  /** The results of its random runs. */
  verdicts: v.optional(verdicts),
  /** Its counterexamples by name. Other commands take one of them as `redlock.json#lost-update.pause`. */
  counterexamples: v.optional(v.record(name, v.unknown(), 'counterexamples by name'), {}),
  /** @internal See `RecordFile`. */
  table: v.optional(v.record(v.string(), v.unknown())),
})

/** The contents of the file of a lock. */
export interface RecordFile {
  /** Name of the lock, or the path of its module. */
  readonly algorithm: string
  readonly verdicts?: LockRecord | undefined
  /** By name, such as `exclusion-effect.pause`. */
  readonly counterexamples: Readonly<Record<string, Counterexample>>
  /** Only in locksim's own repository: the counterexample for each violated cell of the table. `check` does not change it. */
  readonly table?: Readonly<Record<string, unknown>> | undefined
  /** Fields of a newer version of locksim, which survive an update. */
  readonly others?: Readonly<Record<string, unknown>>
}

const rebased = (record: LockRecord, from: string, to: string): LockRecord =>
  record.code === undefined ? record : { ...record, code: rebaseCode(record.code, from, to) }

const verdictsAt = (path: string, algorithm: string, saved: LockRecord): LockRecord => ({
  ...rebased(saved, dirname(path), '.'),
  parameters: asWrittenBy(saved.locksim, path, { ...saved, algorithm }).parameters,
})

const recordAt = (path: string, value: unknown): RecordFile => {
  const {
    format: _format,
    algorithm,
    verdicts,
    counterexamples,
    table,
    ...others
  } = documentAt(path, value, 'the record of a lock', schema)
  const record = asReadFrom(dirname(path), {
    algorithm,
    verdicts: verdicts && verdictsAt(path, algorithm, verdicts),
    table,
    ...(Object.keys(others).length === 0 ? {} : { others }),
  })
  const read = Object.entries(counterexamplesIn({ counterexamples, verdicts })).map(
    ([name, one]) => {
      const place = `${path}#${name}`
      const counterexample = counterexampleAt(place, one)
      if (counterexample.algorithm === record.algorithm) return [name, counterexample] as const
      throw new InputError(
        `${place}: this counterexample is for ${counterexample.algorithm}, but the file is for ${record.algorithm}`,
      )
    },
  )
  return { ...record, counterexamples: Object.fromEntries(read) }
}

/**
 * Reads the file of a lock.
 *
 * @throws InputError naming the file and the field that is wrong
 */
export const readRecord = (path: string): RecordFile =>
  recordAt(path, readJson(path, 'the record of a lock', BYTES_MAX))

/**
 * Reads the verdicts of all locks of a folder, which release 7df8c2d kept in one file.
 *
 * @throws InputError naming the file and the field that is wrong
 */
export const readVerdicts = (path: string): readonly RecordFile[] =>
  recordsIn(readJson(path, 'recorded verdicts', BYTES_MAX)).map((value) => recordAt(path, value))

/** Number of levels that have a line per field; lists and deeper values are on the line of their field. */
type Levels = number | Readonly<Record<string, number>>

/** Formats a value as JSON, with a line per field down to the given level. */
export const outlined = (value: unknown, levels: Levels, indent = ''): string => {
  const isOneLine = levels === 0 || typeof value !== 'object' || value === null
  if (isOneLine || Array.isArray(value)) return JSON.stringify(value)
  const inner = `${indent}  `
  const lines = Object.entries(value).flatMap(([name, field]: [string, unknown]) => {
    if (field === undefined) return []
    const below = typeof levels === 'number' ? levels - 1 : (levels[name] ?? 0)
    return [`${inner}${JSON.stringify(name)}: ${outlined(field, below, inner)}`]
  })
  return lines.length === 0 ? '{}' : `{\n${lines.join(',\n')}\n${indent}}`
}

/** One line per verdict, per field of a counterexample and per guarantee of the table. */
const LEVELS: Levels = { verdicts: 2, counterexamples: 2, table: 2 }

/**
 * Writes the file of a lock, with its counterexamples sorted by name.
 *
 * @throws InputError when it cannot be written
 */
export const writeRecord = (path: string, record: RecordFile): void => {
  const folder = dirname(path)
  const { algorithm, verdicts, counterexamples, table, others } = asWrittenIn(folder, record)
  const version = verdicts?.locksim === VERSION ? undefined : VERSION
  const document = {
    format: RECORD_FORMAT,
    algorithm,
    verdicts: verdicts && rebased(verdicts, '.', folder),
    counterexamples: Object.fromEntries(
      Object.entries(counterexamples)
        .sort(([one], [other]) => (one < other ? -1 : 1))
        .map(([name, one]) => [name, counterexampleDocument(folder, one, version)]),
    ),
    table,
    ...others,
  }
  writeWhole(path, `${outlined(document, LEVELS)}\n`)
}

/** The kinds of faults in a plan: `pause`, `clock-failover`, `clocks`, `none`. */
const kindsOf = ({ plan }: Counterexample): string => {
  const kinds = new Set((plan.faults ?? []).map(({ kind }) => kind as string))
  if (Object.keys(plan.clocks ?? {}).length > 0) kinds.add('clocks')
  return kinds.size === 0 ? 'none' : [...kinds].sort().join('-')
}

/** A unique name for a counterexample of a lock, from its guarantee and its faults: `exclusion-effect.pause`. */
export const nameFor = (
  counterexample: Counterexample,
  taken: { has(name: string): boolean },
): string => {
  const stem = `${fileNamesOf(counterexample).guarantee}.${kindsOf(counterexample)}`
  let name = stem
  for (let number = 2; taken.has(name); number++) name = `${stem}.${number}`
  return name
}
