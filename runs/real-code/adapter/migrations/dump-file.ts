/** The dump that `new` writes: SQL from PostgreSQL, after a line with its sources and their digest. */

import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import * as v from 'valibot'
import { listOf } from '#sim'
import { relativeReference } from '../../../files/module-path.ts'
import { readCode } from '../../../files/read-text.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { commandLine } from '../../../engine/plan/repeat.ts'
import { changedInputs, digestsOf, portableText } from './dump-inputs.ts'
import type { DumpInput } from './dump-inputs.ts'
import { listMigrations, prismaFilesAt } from './migration-files.ts'

const MARK = '-- locksim dump: '

const headerSchema = v.object({
  from: v.picklist(['migrations', 'entities', 'prisma']),
  /** From the folder of the dump. Those of migrations are as in the setting. */
  paths: v.array(v.string()),
  /** Of the files that `paths` name, in their order. */
  digest: v.string(),
  /** Of each of them, and of all that they import, read or list. Dumps of 0.4.0 lack it. */
  inputs: v.optional(v.record(v.string(), v.string())),
  /** What `ALTER DATABASE` and `ALTER ROLE` have set, which no dump contains. */
  settings: v.optional(v.array(v.string())),
})

export type DumpHeader = v.InferOutput<typeof headerSchema>
export type DumpSource = Pick<DumpHeader, 'from' | 'paths'>

export const dumpCommand = (module: string): string =>
  commandLine(['new', '--dump', relativeReference(module)])

/** The files of a source. Those of a folder are listed again, so a new migration counts. */
export const sourceFiles = (folder: string, { from, paths }: DumpSource): readonly string[] =>
  from === 'entities'
    ? paths.map((path) => resolve(folder, path))
    : from === 'prisma'
      ? paths.flatMap((path) => prismaFilesAt(resolve(folder, path)))
      : listMigrations(folder, paths).listed.flatMap(({ files }) => files)

const digestOf = (files: readonly string[]): string => {
  const texts = files.map((file) => (existsSync(file) ? portableText(file) : null))
  return createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 32)
}

/**
 * The text of a dump.
 *
 * @param used what has helped to build its tables, besides the files of its source
 */
export const dumpText = (
  dump: string,
  made: Omit<DumpHeader, 'digest' | 'inputs'>,
  sql: string,
  used: readonly DumpInput[] = [],
): string => {
  const files = sourceFiles(dirname(dump), made)
  const sources = files.map((path): DumpInput => ({ path, use: 'content' }))
  const inputs = digestsOf(dump, [...sources, ...used])
  const header: DumpHeader = { ...made, digest: digestOf(files), inputs }
  return `${MARK}${JSON.stringify(header)}\n-- Commit this file. Do not edit it: \`npx locksim new --dump <module>\` replaces it.\n\n${sql}`
}

/**
 * Undefined for any other file.
 *
 * @throws InputError if the line is damaged
 */
export const headerOf = (file: string): DumpHeader | undefined => {
  const [line = ''] = readCode(file).split('\n', 1)
  if (!line.startsWith(MARK)) return undefined
  const header = v.safeParse(
    v.pipe(v.string(), v.parseJson(), headerSchema),
    line.slice(MARK.length),
  )
  if (header.success) return header.output
  throw new InputError(
    `the first line of ${relativeReference(file)} is damaged; restore it, or delete that line to use the file as plain SQL`,
  )
}

const SOURCES_SHOWN = 3

/** Without a digest for each file, it is not known which of them has changed. */
const anySourceText = (dump: string, header: DumpHeader): string => {
  const paths = header.paths.filter((path) => !path.startsWith('!'))
  const names = paths
    .slice(0, SOURCES_SHOWN)
    .map((path) => relativeReference(resolve(dirname(dump), path)))
    .concat(paths.length > SOURCES_SHOWN ? 'another of its sources' : [])
  return `${names.join(' or ')} has changed`
}

/**
 * Returns the files of the source of a dump.
 *
 * @throws InputError if any input has changed since. A warning would let `check` pass with a key that the application has dropped.
 */
export const checkFresh = (dump: string, header: DumpHeader, module: string): readonly string[] => {
  const files = sourceFiles(dirname(dump), header)
  const changes = header.inputs === undefined ? [] : changedInputs(dump, header.inputs, files)
  if (changes.length === 0 && digestOf(files) === header.digest) return files
  const more = changes.length - SOURCES_SHOWN
  const shown = [...changes.slice(0, SOURCES_SHOWN), ...(more > 0 ? [`${more} more differ`] : [])]
  const why = shown.length > 0 ? listOf(shown) : anySourceText(dump, header)
  throw new InputError(
    `the dump ${relativeReference(dump)} is stale, because ${why}. Refresh it, and commit it: ${dumpCommand(module)}`,
  )
}

export const isDump = (file: string): boolean => readCode(file).startsWith(MARK)
