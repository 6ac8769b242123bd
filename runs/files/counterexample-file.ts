/** Counterexamples and recorded verdicts as files: validated when read, written atomically. */

import { basename, dirname, extname, join } from 'node:path'
import type * as v from 'valibot'
import { InputError } from '../engine/plan/errors.ts'
import { describeValue, readBySchema } from '../engine/plan/issues.ts'
import { parsePlan } from '../engine/plan/plan.ts'
import { sparsePlan } from '../engine/plan/sparse.ts'
import { counterexampleSchema } from '../explain/shrink/counterexample.ts'
import type { Counterexample } from '../explain/shrink/counterexample.ts'
import { readJson } from './json-file.ts'
import { jsonText } from './json-text.ts'
import { formatIn, upToDate, writerOf } from './migrations.ts'
import { rebaseCode } from './lock-code.ts'
import { asReadFrom, asWrittenIn } from './module-path.ts'
import { planOfCounterexample } from './saved-defaults.ts'
import { writeWhole } from './text-file.ts'
import { VERSION } from './version.ts'

export { guaranteeName } from '../explain/shrink/counterexample.ts'

/** The maximum size of a file with counterexamples. */
export const BYTES_MAX = 1 << 22

/**
 * The format that a JSON file declares; undefined if it has none.
 *
 * @throws InputError if the file is not JSON
 */
export const formatOf = (path: string): string | undefined =>
  formatIn(readJson(path, 'a counterexample', BYTES_MAX))

/** The version of locksim that wrote a counterexample; undefined if its file does not tell. */
export const writerOfFile = (path: string): string | undefined =>
  writerOf(readJson(path, 'a counterexample', BYTES_MAX))

/** The schema of a document with a field `format`. */
type DocumentSchema = v.GenericSchema & {
  readonly entries: { readonly format: { readonly literal: string } }
}

/**
 * Reads a value from this place as a document of locksim, also of an earlier version.
 *
 * @throws InputError naming the place, and each field that is wrong
 */
export const documentAt = <Schema extends DocumentSchema>(
  where: string,
  value: unknown,
  what: string,
  schema: Schema,
) =>
  readBySchema(schema, upToDate(where, value, schema.entries.format.literal), {
    title: `${where}: not ${what}:`,
    whole: 'the file',
    where,
  })

/**
 * Reads a value from this path as a counterexample. Module paths in the result are relative to the current folder.
 *
 * @throws InputError naming the file and the field that is wrong
 */
export const counterexampleAt = (path: string, value: unknown): Counterexample => {
  const { locksim: _version, ...read } = documentAt(
    path,
    value,
    'a counterexample',
    counterexampleSchema,
  )
  if (read.plan.algorithm !== read.algorithm) {
    throw new InputError(
      `${path}: not a counterexample:\n  plan.algorithm: found ${describeValue(read.plan.algorithm)}, expected "${read.algorithm}" as in the field algorithm`,
    )
  }
  const folder = dirname(path)
  const saved = { ...read, plan: parsePlan(read.plan), locksim: writerOf(value) }
  return asReadFrom(folder, {
    ...read,
    ...(read.code === undefined ? {} : { code: rebaseCode(read.code, folder, '.') }),
    plan: asReadFrom(folder, sparsePlan(planOfCounterexample(path, saved, { isQuiet: true }))),
  })
}

/**
 * Reads a counterexample: from its own file, or from the file of its lock (`redlock.json#lost-update.pause`).
 *
 * @throws InputError naming the file and the field that is wrong
 */
export const readCounterexample = (path: string): Counterexample =>
  counterexampleAt(path, readJson(path, 'a counterexample', BYTES_MAX))

/** A counterexample as written to a file in this folder, with its fields in a fixed order. `locksim` is the version to name in it. */
export const counterexampleDocument = (
  folder: string,
  counterexample: Counterexample,
  locksim?: string,
): Counterexample => {
  const {
    format,
    algorithm,
    guarantee,
    sentence,
    necessary,
    minimal,
    hash,
    code,
    plan,
    story,
    ...others
  } = counterexample
  const { format: planFormat, algorithm: lock, ...rest } = plan
  return asWrittenIn(folder, {
    format,
    ...(locksim === undefined ? {} : { locksim }),
    algorithm,
    guarantee,
    sentence,
    hash,
    minimal,
    necessary,
    ...(code === undefined ? {} : { code: rebaseCode(code, '.', folder) }),
    plan: asWrittenIn(folder, { format: planFormat, algorithm: lock, ...rest }),
    story,
    ...others,
  })
}

/** Makes a text safe as the name of a file, so that it cannot lead to another folder. */
export const asFileName = (text: string): string =>
  text.replace(/[^\w.-]+/g, '-').replace(/^[.-]+/, '')

/** Lock and guarantee of a counterexample as parts of a file name: `redlock`, `exclusion-effect`. */
export const fileNamesOf = ({
  algorithm,
  guarantee,
}: Pick<Counterexample, 'algorithm' | 'guarantee'>): {
  readonly lock: string
  readonly guarantee: string
} => {
  const [path = '', exported] = algorithm.split('#')
  const file = basename(path)
  const lock = [basename(file, extname(file)), ...(exported === undefined ? [] : [exported])]
  return { lock: asFileName(lock.join('-')), guarantee: asFileName(guarantee) }
}

/** File name of a counterexample: `redlock.exclusion-effect.json`, or with its cause `redlock.exclusion-effect.pause-client.json`. */
export const fileNameOf = (
  named: Pick<Counterexample, 'algorithm' | 'guarantee'>,
  cause?: string,
): string => {
  const { lock, guarantee } = fileNamesOf(named)
  return [lock, guarantee, ...(cause === undefined ? [] : [cause]), 'json'].join('.')
}

/**
 * Writes a counterexample to a folder, which is created if necessary, and returns the path. An existing file is replaced.
 * By default the file is called `redlock.exclusion-effect.json`.
 *
 * @throws InputError when it cannot be written
 */
export const writeCounterexample = (
  folder: string,
  counterexample: Counterexample,
  fileName: string = fileNameOf(counterexample),
): string => {
  const path = join(folder, fileName)
  writeWhole(path, jsonText(counterexampleDocument(folder, counterexample, VERSION)))
  return path
}
