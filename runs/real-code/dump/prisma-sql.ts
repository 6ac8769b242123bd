/** Lets the command line of Prisma turn a schema without migrations into SQL. */

import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { relativeReference } from '../../files/module-path.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { shellWord } from '../../engine/plan/shell.ts'
import { findImport } from '../../user-code/modules/resolve-import.ts'
import { installedVersion } from '../../user-code/modules/installed.ts'

/**
 * It replaces the configuration of the project, so neither that code nor `.env` is loaded. It chooses the engine in WebAssembly,
 * with an adapter that has no connection.
 */
const CONFIG = `const about = { provider: 'postgres', adapterName: 'none' }
const nothing = async () => ({ columnNames: [], columnTypes: [], rows: [] })
const connect = async () => ({ ...about, queryRaw: nothing, executeRaw: async () => 0, executeScript: nothing, startTransaction: nothing, dispose: nothing })
export default { experimental: { adapter: true }, engine: 'js', adapter: async () => ({ ...about, connect, connectToShadowDb: connect }) }
`

/** With these, it neither looks for updates nor downloads an engine. */
const OFFLINE = {
  CHECKPOINT_DISABLE: '1',
  PRISMA_QUERY_ENGINE_LIBRARY: process.execPath,
  PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
}

const versionFor = (schema: string): readonly number[] =>
  (installedVersion('prisma', dirname(schema)) ?? '').split('.').map(Number)

const diffArguments = (schema: string, [major = 0]: readonly number[]): readonly string[] => [
  ...['migrate', 'diff', '--from-empty', major >= 7 ? '--to-schema' : '--to-schema-datamodel'],
  ...[schema, '--script'],
]

/** @throws InputError with the command for the user, unless this version of Prisma has that engine */
export const checkPrismaEngine = (schema: string): void => {
  const version = versionFor(schema)
  const [major, minor = 0] = version
  if (major === 6 && minor >= 18) return
  const output = relativeReference(join(dirname(schema), 'schema.sql'))
  const words = [...diffArguments(relativeReference(schema), version), '--output', output]
  throw new InputError(
    `only Prisma's native engine can turn ${relativeReference(schema)} into SQL. Run \`npx prisma ${words.map(shellWord).join(' ')}\`, delete the module, and try again`,
  )
}

/** @throws InputError if Prisma refuses the schema */
export const prismaSql = (schema: string): string => {
  checkPrismaEngine(schema)
  const manifest = findImport('prisma/package.json', schema, false) ?? ''
  const folder = mkdtempSync(join(tmpdir(), 'locksim-prisma-'))
  try {
    const config = join(folder, 'prisma.config.mjs')
    writeFileSync(config, CONFIG)
    const program = join(dirname(manifest), 'build/index.js')
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [program, ...diffArguments(schema, versionFor(schema)), '--config', config],
      { cwd: folder, env: OFFLINE, encoding: 'utf8', maxBuffer: Infinity },
    )
    if (status === 0) return stdout
    throw new InputError(
      `\`prisma migrate diff\` fails for ${relativeReference(schema)}:\n${stderr.trim()}`,
    )
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
