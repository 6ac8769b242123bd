/** `check --cache` skips a lock only while all of its inputs are the same. Each command is a process, which reads them anew. */

import { mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { dumpText } from '../../runs/real-code/adapter/migrations/dump-file.ts'
import { executableIn } from '../support/helpers/command-in.ts'
import { noShortcutsInFile } from '../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const OPERATION = {
  'package.json': '{}',
  'app/count.sim.ts': `import { readFileSync } from 'node:fs'
import { Redis } from 'ioredis'
import key from 'keys'
import './helper'
export const locksim = { migrations: './migrations' }
const redis = new Redis({ maxRetriesPerRequest: 0 }).on('error', () => {})
export const job = () =>
  redis.eval(readFileSync('app/add.lua', 'utf8'), 1, key).catch(() => readFileSync('app/on-error.txt'))
export const invariant = () => redis.get(key).then(() => {})`,
  'app/helper.js': '',
  'app/add.lua': "return redis.call('incr', KEYS[1])",
  'app/on-error.txt': '',
  'app/migrations/1.sql': 'CREATE TABLE a (id int);',
  'app/node_modules/keys/package.json': '{ "version": "1.0.0" }',
  'app/node_modules/keys/index.js': "module.exports = require('./key')",
  'app/node_modules/keys/key.js': "module.exports = 'count'",
}

const MODEL = readFileSync(join(import.meta.dirname, '../examples/my-lock.ts'), 'utf8')

const recorded = (files: Record<string, string>, ...locks: string[]) => {
  const { folder, locksim } = executableIn({ ...files, 'records/.keep': '' })
  const only = locks.map((lock) => `--only ${lock}`).join(' ')
  expect(locksim(`check records --update --runs 3 --effort 0 --workers 1 ${only}`)).toMatchObject({
    code: 0,
  })
  const check = (more = '') => locksim(`check records --trust --workers 1 ${more}`.trim())
  return {
    folder,
    check,
    skipped: (more = ''): boolean[] =>
      JSON.parse(check(`--cache --json ${more}`).out).locks.map(
        (one: { cached?: true }) => one.cached === true,
      ),
    append(name: string, text = '\n') {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), text, { flag: 'a' })
    },
  }
}

describe('check --cache', () => {
  it('runs real code again after a change to any input, and otherwise says that it has skipped it', () => {
    const { folder, check, skipped, append } = recorded(OPERATION, './app/count.sim.ts')
    expect(skipped()).toEqual([false])
    append('README.md')
    utimesSync(join(folder, 'app/add.lua'), 1, 1)
    expect(check('--cache')).toMatchObject({
      code: 0,
      text: expect.stringContaining('skipped (cached'),
    })
    expect(check().text).not.toContain('skipped')
    for (const [name = '', text] of [
      ['app/helper.js'],
      ['app/add.lua'],
      ['app/on-error.txt'],
      ['app/migrations/1.sql'],
      ['app/node_modules/keys/key.js'],
      // These are new.
      ['app/migrations/2.sql', 'CREATE TABLE b (id int);'],
      ['app/helper.ts'],
      ['tsconfig.json', '{}'],
    ]) {
      append(name, text)
      expect([name, ...skipped()]).toEqual([name, false])
    }
    expect(skipped()).toEqual([true])
    expect(skipped('--seed 1')).toEqual([false])
  })

  it('runs only the model that has changed, and never skips one that has failed or reads the environment', () => {
    const files = { 'a.ts': MODEL, 'b.ts': MODEL }
    const { folder, skipped, append } = recorded(files, './a.ts', './b.ts')
    expect(skipped()).toEqual([false, false])
    append('b.ts')
    expect(skipped()).toEqual([true, false])
    writeFileSync(
      join(folder, 'a.ts'),
      MODEL.replace(/\*release\(.*\{/, "$& throw new Error('no')\n"),
    )
    expect([skipped(), skipped()]).toEqual([
      [false, true],
      [false, true],
    ])
    append('b.ts', 'void process.env.TTL')
    expect([skipped('--only ./b.ts'), skipped('--only ./b.ts')]).toEqual([[false], [false]])
  })

  it('notices a new file in the folder of a Prisma schema', () => {
    const module = OPERATION['app/count.sim.ts'].replace('./migrations', './dump.sql')
    const { folder, locksim } = executableIn({
      ...OPERATION,
      'app/count.sim.ts': module,
      'app/prisma/models/a.prisma': '',
      'records/.keep': '',
    })
    const dump = join(folder, 'app/dump.sql')
    writeFileSync(dump, dumpText(dump, { from: 'prisma', paths: ['./prisma'] }, 'SELECT 1'))
    const check = 'check records --trust --only ./app/count.sim.ts --runs 3 --effort 0'
    expect([locksim(`${check} --update`).code, locksim(`${check} --cache`).code]).toEqual([0, 0])
    writeFileSync(join(folder, 'app/prisma/models/b.prisma'), '')
    expect(locksim(`${check} --cache`)).toMatchObject({
      code: 2,
      err: expect.stringContaining('b.prisma is new'),
    })
  })

  it.each([
    ['the environment', 'export const use = () => 1\nglobalThis.process?.env.TTL', false],
    [
      'a folder',
      `import fs from 'node:fs'\nfs.readdirSync('.')\nexport const use = () => 1`,
      false,
    ],
    ['nothing but words', '// process.env\nexport const use = () => 1', true],
  ])('knows whether a package uses the machine for a model: %s', (_, text, isSkipped) => {
    const { skipped } = recorded(
      {
        'app/a.ts': `import { use } from 'helper'\nuse()\n${MODEL}`,
        'app/node_modules/helper/package.json': '{ "type": "module", "main": "i.js" }',
        'app/node_modules/helper/i.js': text,
      },
      './app/a.ts',
    )
    expect([skipped(), skipped()]).toEqual([[false], [isSkipped]])
  })
})
