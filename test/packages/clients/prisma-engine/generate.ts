/** Projects with a client that Prisma 5 or 6 has generated, and without `pg` or a driver adapter. */

import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { INSTALLED, projectWith } from '../../../support/helpers/project-with.ts'

const UNUSED = /\.map$|\.(?:mysql|sqlite|sqlserver|cockroachdb)\./

export const writeIn = (folder: string, files: Readonly<Record<string, string>>): void => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
}

/** @param prisma the alias of the command line, such as `prisma6` */
export const generatedProject = (top: string, prisma: string, schema: string): string => {
  const folder = projectWith(top, [`prisma=${prisma}`, 'ioredis'])
  // Prisma writes beside the real place of this package.
  cpSync(join(INSTALLED, `${prisma}-client`), join(folder, 'node_modules/@prisma/client'), {
    recursive: true,
    filter: (file) => !UNUSED.test(file),
  })
  writeIn(folder, { 'package.json': '{}', 'schema.prisma': schema })
  // With these, it neither looks for updates nor downloads an engine.
  const env = {
    ...process.env,
    CHECKPOINT_DISABLE: '1',
    PRISMA_QUERY_ENGINE_BINARY: process.execPath,
    PRISMA_QUERY_ENGINE_LIBRARY: process.execPath,
    PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
  }
  const command = ['node_modules/prisma/build/index.js', 'generate', '--no-engine']
  execFileSync(process.execPath, command, { cwd: folder, env, stdio: 'pipe' })
  return folder
}
