/** The environment and the mocks that are found for the files of applications. */

import { existsSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { realModule } from '../../../../test/support/helpers/real-module.ts'
import '../../../user-code/load/node-host.ts'
import { inspectModule } from '../../adapter/module.ts'
import { valueFor } from './example-env.ts'
import { findSurroundings } from './find-surroundings.ts'

/** Also checks that a module with the result is accepted. */
const foundFor = (lock: string, files: Readonly<Record<string, string>> = {}) => {
  const file = realModule({ 'lock.ts': lock, 'package.json': '{ "workspaces": [] }', ...files })
  const module = join(dirname(file), 'lock.sim.ts')
  const found = findSurroundings({ files: [file], module })
  expect(existsSync(module)).toBe(false)
  const text = `${found.imports.join('\n')}\nimport './lock.js'
export const locksim = { ${found.settings.join()} }\nexport const acquire = () => 1, release = acquire`
  writeFileSync(module, text)
  const declared = found.problem === undefined ? inspectModule('./a', module).declared : undefined
  return { ...found, env: declared?.env, mocks: declared && Object.keys(declared.mocks ?? {}) }
}

describe('the environment', () => {
  it('is not stated for a file with defaults', () => {
    const found = foundFor("export const url = process.env.REDIS_URL ?? 'redis://localhost'")
    expect(found).toEqual({ imports: [], settings: [], guesses: [], mocks: [] })
  })

  it('has what functions read later, and nothing from .env', () => {
    const lock = `export const start = () => {
  const { REDIS_URL, REDIS_SENTINEL_HOST, REDIS_PASSWORD } = process.env
  return [process.env.USE_REDIS === '1', Number(process.env.LOCK_TTL), process.env.LOCK_WAIT || 5]
}`
    const example = 'REDIS_URL=rediss://a.example\nLOCK_TTL=20 # s\nLOCK_WAIT=9\nOTHER=1'
    const { env, guesses } = foundFor(lock, { '.env.example': example, '.env': 'LOCK_TTL=7' })
    expect(env).toEqual({ REDIS_URL: 'redis://redis', USE_REDIS: '1', LOCK_TTL: '20' })
    expect(guesses.join()).toContain('LOCK_TTL=20')
  })

  it('gives each process its own name', () => {
    const found = foundFor('export const owner = process.env.POD_NAME', {
      '.env.sample': 'POD_NAME=a',
    })
    expect(found.settings.join()).toContain('POD_NAME: crypto.randomUUID()')
  })

  it('hides .env from code that looks for it', () => {
    expect(foundFor("require('fs').existsSync('.env')").settings).toEqual(['env: {}'])
  })

  it('passes a validator', () => {
    const { env } = foundFor(`import * as v from 'valibot'
const { issues } = v.safeParse(v.object({
  PLAN: v.picklist(['free', 'paid']), ADMIN: v.pipe(v.string(), v.email()),
  API_KEY: v.pipe(v.string(), v.length(40)), EXTRA: v.optional(v.string()),
}), { ...process.env })
if (issues) { console.error(v.flatten(issues).nested); process.exit(1) }`)
    expect(Object.keys(env ?? {})).toEqual(['PLAN', 'ADMIN', 'API_KEY'])
  })

  it('passes a check that runs at the first call', () => {
    const { env } = foundFor("import { getEnv } from './env.js'\nexport const a = () => getEnv()", {
      'env.ts': "export const getEnv = () => { if (!process.env.TEAM) throw new Error('TEAM') }",
    })
    expect(env).toEqual({ TEAM: 'test' })
  })

  it('has only the needed variable if the error names none', () => {
    const { env } = foundFor(
      'export const a = [process.env.ONE, process.env.TWO.trim(), process.env.SIX]',
    )
    expect(env).toEqual({ TWO: 'test' })
  })

  it('has values for configuration keys, from the top of a monorepo', () => {
    const file = realModule({
      'app/lock.ts': '',
      'app/package.json': '{}',
      'package.json': '{ "workspaces": [] }',
      '.env.template': 'LOCK_TTL_MS="500"\nREDIS_CLUSTER=true',
    })
    const keys = ['redis.host', 'lock.ttlMs', 'redis.cluster', 'KV_REST_API_URL']
    expect(keys.map((key) => valueFor(key, file))).toEqual([
      'redis',
      '500',
      undefined,
      'https://redis.upstash.io',
    ])
  })
})

describe('the mocks', () => {
  it('replace only what cannot load', () => {
    const { mocks } = foundFor("import './log.js'", {
      'log.ts': "import 'absent'\nimport './git.js'\nimport './fast.node'\nimport '@sentry/node'",
      'git.ts': "require('child_process').execSync('git describe')",
      'fast.node': '',
    })
    expect(mocks).toEqual(['absent', './git.js', './fast.node', '@sentry/node'])
  })

  it('replace a file behind an index file', () => {
    const { mocks } = foundFor("import { log } from './index.js'\nlog.info()", {
      'index.ts': "export * from './log.js'",
      'log.ts': 'export const log = null.a',
    })
    expect(mocks).toContain('./log.js')
  })

  it('lead to the source of a package that is not built', () => {
    const { settings, mocks } = foundFor("import { key } from '@app/keys/all'\nkey.trim()", {
      'keys/package.json':
        '{ "name": "@app/keys", "exports": { "./*": { "import": "./dist/*.js" } } }',
      'keys/src/all.ts': "export const key = 'a'",
    })
    expect(mocks).toEqual(['@app/keys/all'])
    expect(settings.join()).toContain("() => require('./keys/src/all.js')")
  })

  it('leave out a large index file, even if its files import it', () => {
    const names = Array.from({ length: 40 }, (_, at) => `part${at}`)
    const { mocks, imports } = foundFor("import { store } from './index.js'\nstore.trim()", {
      'index.ts': `export { default as name } from './name.js'\n${[...names, 'store'].map((name) => `export * from './${name}.js'`).join('\n')}`,
      'store.ts': "import { name } from '.'\nexport const store = name.trim()",
      'name.ts': "export default 'a'",
      ...Object.fromEntries(names.map((name) => [`${name}.ts`, ''])),
    })
    expect(mocks).toEqual(['./index.js'])
    expect(imports).toEqual(["import './store.js'", "import './name.js'"])
  })

  it.each([
    ["import 'absent-redis'", 'npm install absent-redis'],
    ["import './generated/prisma/client.js'", 'npx prisma generate'],
    ["import 'pg'; throw new Error('no')", 'error while loading: no'],
  ])('never replace the client: %s', (line, advice) => {
    const { problem, settings } = foundFor("import './client.js'", { 'client.ts': `\n${line}` })
    expect(problem).toMatch(new RegExp(`client.ts, line 2: .*${advice}`))
    expect(settings).toEqual([])
  })
})

it('takes the example of each variable without a default, as dotenv reads it', () => {
  const lock =
    'export const f = (x) => x && [Number(process.env.GUARD_MS), process.env.AA, process.env.BB, process.env.CC ?? 1]'
  const { env } = foundFor(lock, { '.env.example': 'GUARD_MS: 2000\nAA=`a#b`\nBB="a\\nb"\nCC=2' })
  expect(env).toEqual({ GUARD_MS: '2000', AA: 'a#b', BB: 'a\nb' })
})

it('names the configuration in which it did not find an alias', () => {
  const { guesses } = foundFor("import '@/log'", { 'jsconfig.json': '{}' })
  expect(guesses.join()).toMatch(/@\/log \(aliases were read from \S*jsconfig.json\)/)
})
