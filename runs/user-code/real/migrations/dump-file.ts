/** The dump that `new` writes: SQL from PostgreSQL, after a line with its sources and their digest. */

import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import * as v from 'valibot'
import { relativeReference } from '../../../files/module-path.ts'
import { readCode } from '../../../files/read-text.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { commandLine } from '../../../engine/plan/repeat.ts'
import { listMigrations, prismaFilesAt } from './migration-files.ts'

const MARK = '-- locksim dump: '

const headerSchema = v.object({
  from: v.picklist(['migrations', 'entities', 'prisma']),
  /** From the folder of the dump. Those of migrations are as in the setting. */
  paths: v.array(v.string()),
  digest: v.string(),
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

/** Git changes line endings on Windows, and some editors add a byte order mark, which `readCode` removes. */
const digestOf = (files: readonly string[]): string => {
  const texts = files.map((file) =>
    existsSync(file) ? readCode(file).replaceAll('\r\n', '\n') : null,
  )
  return createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 32)
}

/** The text of a dump in this folder. */
export const dumpText = (folder: string, made: Omit<DumpHeader, 'digest'>, sql: string): string => {
  const header: DumpHeader = { ...made, digest: digestOf(sourceFiles(folder, made)) }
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

/**
 * Returns the files from which a dump was made.
 *
 * @throws InputError if they have changed since. A warning would let `check` pass with a key that the application has dropped.
 */
export const checkFresh = (dump: string, header: DumpHeader, module: string): readonly string[] => {
  const files = sourceFiles(dirname(dump), header)
  if (digestOf(files) === header.digest) return files
  const paths = header.paths.filter((path) => !path.startsWith('!'))
  const names = paths
    .slice(0, SOURCES_SHOWN)
    .map((path) => relativeReference(resolve(dirname(dump), path)))
    .concat(paths.length > SOURCES_SHOWN ? 'another of its sources' : [])
  throw new InputError(
    `the dump ${relativeReference(dump)} is stale, because ${names.join(' or ')} has changed. Refresh it, and commit it: ${dumpCommand(module)}`,
  )
}

export const isDump = (file: string): boolean => readCode(file).startsWith(MARK)
