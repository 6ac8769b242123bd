/** `new` writes a dump, other commands notice when it is stale, and `new --dump` refreshes it. Two tests start PGlite. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { writeIn } from '../../../test/packages/clients/prisma-engine/generate.ts'
import { commandIn } from '../../../test/support/helpers/command-in.ts'
import { newModule } from '../../../test/support/helpers/new-module.ts'
import { projectWith } from '../../../test/support/helpers/project-with.ts'
import { dumpText } from '../adapter/migrations/dump-file.ts'

const MIGRATION = `CREATE FUNCTION new_id() RETURNS text LANGUAGE sql AS $$ SELECT 'lock' $$;
CREATE TABLE jobs (id text PRIMARY KEY, until timestamptz);
INSERT INTO jobs VALUES (new_id(), now());
`

/** It works only if the row exists, and its time is before the run. */
const APP = `import pg from 'pg'
const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app' })
export const claim = async () => {
  const { rowCount } = await pool.query("UPDATE jobs SET until = now() WHERE id = 'lock' AND until < now()")
  if (rowCount !== 1) throw new Error('taken')
}`

const FILES = { 'package.json': '{}', 'app.mjs': APP, 'migrations/1.sql': MIGRATION }

const lockOn = (migrations: string): string => `import pg from 'pg'
export const locksim = { migrations: '${migrations}' }
const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app' })
export const withLock = async (name, work) => {
  const client = await pool.connect()
  await client.query('BEGIN; SELECT FROM jobs FOR UPDATE')
  await work()
  await client.query('COMMIT')
  client.release()
}`

/** A lock on a dump that is fresh, without a start of PGlite. */
const withDump = (settings?: string[]) => {
  const { folder, locksim } = commandIn({ ...FILES, 'lock.sim.mjs': lockOn('./lock.schema.sql') })
  const sql = `CREATE TABLE jobs (id text PRIMARY KEY); INSERT INTO jobs VALUES ('lock')`
  const source = { from: 'migrations' as const, paths: ['./migrations'], settings }
  writeIn(folder, { 'lock.schema.sql': dumpText(join(folder, 'lock.schema.sql'), source, sql) })
  return { folder, locksim }
}

describe('new --job', () => {
  it('writes a dump if the model cannot follow a migration, with rows from before the run', async () => {
    const { folder, locksim } = commandIn(FILES)
    const made = JSON.parse((await locksim('new --job ./app.mjs#claim --json')).out) as object
    expect(made).toMatchObject({ problem: null, files: ['./app.sim.mjs', './app.schema.sql'] })
    const module = readFileSync(join(folder, 'app.sim.mjs'), 'utf8')
    expect(module).toContain(`migrations: './app.schema.sql'`)
    expect(module).not.toContain('INSERT')
  })

  it('gives the command of the package manager if PGlite is missing', async () => {
    const folder = projectWith(tmpdir(), ['pg'])
    writeIn(folder, { ...FILES, 'pnpm-lock.yaml': '' })
    const { problem } = await newModule({ what: join(folder, 'app.mjs#claim'), isJob: true })
    expect(problem).toContain('`pnpm add -D @electric-sql/pglite @electric-sql/pglite-tools`')
    expect(existsSync(join(folder, 'app.schema.sql'))).toBe(false)
  })
})

describe('a dump', () => {
  it('stays fresh with other line endings, and names the settings that it lacks', async () => {
    const { folder, locksim } = withDump(['lock_timeout=3s'])
    writeIn(folder, { 'migrations/1.sql': MIGRATION.replaceAll('\n', '\r\n') })
    const { code, text, err } = await locksim('run ./lock.sim.mjs')
    expect(code).toBe(0)
    expect(text + err).toContain('for all sessions: lock_timeout=3s')
  })

  it('is stale after a new migration, until `new --dump` replaces only the dump', async () => {
    const { folder, locksim } = withDump()
    writeFileSync(join(folder, 'migrations/2.sql'), 'ALTER TABLE jobs ADD owner text')
    for (const command of ['run', 'fuzz']) {
      const { code, err } = await locksim(`${command} ./lock.sim.mjs`)
      expect(code).toBe(2)
      expect(err.replaceAll(/\s+/g, ' ')).toMatch(
        /the dump \.\/lock\.schema\.sql is stale, because \.\/migrations\/2\.sql is new.* new --dump \.\/lock\.sim\.mjs/,
      )
    }
    expect((await locksim('new --dump ./lock.sim.mjs')).code).toBe(0)
    expect(readFileSync(join(folder, 'lock.schema.sql'), 'utf8')).toContain('owner text')
    expect(readFileSync(join(folder, 'lock.sim.mjs'), 'utf8')).toBe(lockOn('./lock.schema.sql'))
    expect((await locksim('run ./lock.sim.mjs')).code).toBe(0)
  })

  it('of 0.4.0 stays fresh, and asks to be refreshed if its sources can import other files', async () => {
    const { folder, locksim } = commandIn({
      'lock.sim.mjs': lockOn('./lock.schema.sql'),
      'migrations/1.js': 'export const up = () => {}\n',
      'lock.schema.sql': `-- locksim dump: {"from":"migrations","paths":["./migrations"],"digest":"950cbe91ac7581c25b838c4ed7ae8439"}
        CREATE TABLE jobs (id text PRIMARY KEY); INSERT INTO jobs VALUES ('lock')`,
    })
    const { code, text, err } = await locksim('run ./lock.sim.mjs')
    expect(code).toBe(0)
    expect(text + err).toMatch(/is from locksim 0\.4\.0.* new --dump /)
    writeIn(folder, { 'migrations/1.js': 'export const up = () => 1\n' })
    expect((await locksim('run ./lock.sim.mjs')).err).toMatch(
      /because\s+\.\/migrations has changed/,
    )
  })

  it.each([
    ['a gap', MIGRATION],
    ['a migration that stops the model', `ALTER DATABASE postgres SET lock_timeout = 1`],
  ])('is advised for a module by hand with %s', async (_, sql) => {
    const { locksim } = commandIn({ 'lock.sim.mjs': lockOn('./m'), 'm/1.sql': sql })
    const { err } = await locksim('run ./lock.sim.mjs')
    expect(err.replaceAll(/\s+/g, ' ')).toContain('new --dump ')
  })
})

describe('new --dump', () => {
  it.each([
    ['./migrations/1.sql', 'is not a module'],
    ['./app.mjs --job ./app.mjs#claim', 'and no --job'],
  ])('refuses %s', async (words, message) => {
    const { code, err } = await commandIn(FILES).locksim(`new --dump ${words}`)
    expect({ code, err: err.replaceAll(/\s+/g, ' ') }).toMatchObject({
      code: 2,
      err: expect.stringContaining(message) as string,
    })
  })
})
