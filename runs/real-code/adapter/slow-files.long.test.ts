/** A slow file of the project is named, but only if a stub for it cannot change a run. */

import { describe, expect, it } from 'vitest'
import { commandIn } from '../../../test/support/helpers/command-in.ts'
import { loadRealLock } from './load-real-lock.ts'

/** It takes several times as long as is needed for the advice. */
const TABLES = `export const tables = Array.from({ length: 40_000 }, (_, n) => 'table' + n).sort().length
export type Row = { id: string }\n`

const projectWith = ({ schema = '', db = '', imports = '', failed = '', tables = TABLES }) =>
  commandIn({
    'app/schema.ts': tables + schema,
    'app/db.ts': `import { Redis } from 'ioredis'
import * as schema from './schema'
export const redis = new Redis('redis://redis')
export const orm = { redis, schema }
export const report = () => redis.set('tables', schema.tables)
${db}`,
    'app/lock.sim.ts': `import { redis } from './db'
${imports}
export const acquire = async (name: string) =>
  (await redis.set(name, 'a', 'PX', 10_000, 'NX').catch(() => { ${failed} })) && name
export const release = (name: string) => redis.del(name)`,
  })

const lineFor = (parts: Parameters<typeof projectWith>[0]): string | undefined =>
  loadRealLock('lock', `${projectWith(parts).folder}/app/lock.sim.ts`).lock.realCode?.notes
    .slowFiles?.line

const LINE = "mocks: { './schema.ts': 'stub' }"

describe('a slow file', () => {
  it('is named on standard error, and not in the report', async () => {
    const { out, err } = await projectWith({}).locksim(
      'fuzz ./app/lock.sim.ts --runs 1 --until defect --faults pause --json',
    )
    expect(err).toContain('./schema.ts takes most of the time')
    expect(err).toContain(LINE)
    expect(out).not.toContain('mocks')
  })

  it('is named if the lock takes only a type from it', () => {
    const imports = "import { Row } from './schema'"
    expect(lineFor({ imports, failed: 'const row: Row = { id: name }' })).toBe(LINE)
  })

  it.each([
    [
      'only an error path uses it',
      { imports: "import { report } from './db'", failed: 'report()' },
    ],
    [
      'it is passed on by another file',
      {
        db: "export * from './schema'",
        imports: "import { tables } from './db'",
        failed: 'tables',
      },
    ],
    ['it adds a listener', { schema: "process.on('unhandledRejection', () => {})" }],
    ['a stub would not load', { db: "const n = schema.tables === 40_000 || JSON.parse('')" }],
    ['it is fast after all', { tables: 'export const tables = 1\n' }],
  ])('is not named if %s', (_, parts) => {
    expect(lineFor(parts)).toBeUndefined()
  })
})
