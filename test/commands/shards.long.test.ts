/** `check --shard` and `new --ci --shards`, in the project of a user. */

import { appendFileSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readCounterexample } from '../../runs/files/counterexample-file.ts'
import { check } from '../../runs/api/library.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { CAREFUL } from '../support/helpers/lock-source.ts'

const recordOf = (lock: string) => readFileSync(`test/corpus/${lock}.json`, 'utf8')

/** A counterexample of `redis-set-px`, with the name of this lock. */
const stray = (algorithm: string): string => {
  const one = readCounterexample('test/corpus/redis-set-px.json#lost-update.pause')
  return JSON.stringify({ ...one, algorithm, plan: { ...one.plan, algorithm } })
}

/** A project whose folder `found` has the records of two locks, and further files. */
const project = (files: Readonly<Record<string, string>> = {}) => {
  const { folder, locksim } = commandIn({
    'package.json': '{}',
    'found/postgres-advisory.json': recordOf('postgres-advisory'),
    'found/redis-set-px.json': recordOf('redis-set-px'),
    ...files,
  })
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8')
  const filesIn = (path: string) =>
    Object.fromEntries(
      readdirSync(join(folder, path)).map((name) => [name, read(join(path, name))]),
    )
  return { folder, locksim, read, filesIn }
}

describe('check --shard', () => {
  it('gives the results of the whole check, with a stray counterexample in the shard of its lock', async () => {
    const { folder } = project({ 'found/a.json': stray('redis-set-px') })
    const request = { folder: join(folder, 'found'), runs: 3, workers: 1 }
    const first = await check({ ...request, shard: '1/2' })
    const second = await check({ ...request, shard: '2/2' })
    expect([...first.locks, ...second.locks]).toEqual((await check(request)).locks)
    expect(second.shard).toEqual({ index: 2, count: 2, totalLocks: 2 })
    expect(second.locks[0]?.files[0]?.path).toMatch(/\/a\.json$/)
  })

  it('passes without locks, and says so', async () => {
    const { locksim } = project()
    expect(await locksim('check found --shard 3/3')).toMatchObject({
      code: 0,
      out: 'shard 3/3: nothing to check, with only 2 locks for 3 shards\n',
    })
    expect(JSON.parse((await locksim('check found --shard 3/3 --json')).out)).toMatchObject({
      shard: { index: 3, count: 3, totalLocks: 2 },
      locks: [],
    })
  })

  it('names the shard in each report', async () => {
    const { locksim, read } = project({ 'found/redis-set-px.json': stray('redis-set-px') })
    const { code, out } = await locksim(
      'check found --shard 2/2 --runs 1 --github --junit a.xml --sarif a.sarif',
    )
    expect(code).toBe(1)
    expect(out).toContain('shard 2/2: checked 1 of 2 locks\n')
    expect(out).toContain('check found --shard 2/2 --runs 1 --update')
    expect(out).toMatch(/^::error .* \(shard 2\/2\)::/m)
    expect(read('a.xml')).toContain('<testsuites name="locksim, shard 2/2"')
    expect(JSON.parse(read('a.sarif')).runs[0].automationDetails.id).toBe('locksim/shard-2-of-2/')
  })

  it('loads only its own modules', async () => {
    const { locksim } = project({ 'found/a.json': stray('../gone.mjs') })
    expect((await locksim('check found --trust --shard 1/3')).err).toContain('cannot be loaded')
    expect((await locksim('check found --trust --shard 2/3')).code).toBe(0)
  })

  it('fails for an invalid file in one shard, and updates none', async () => {
    const { locksim } = project({ 'found/a.json': '{' })
    const refused = { code: 2, err: expect.stringContaining('a.json') }
    expect(await locksim('check found --shard 1/2')).toMatchObject(refused)
    expect(await locksim('check found --shard 2/2')).toMatchObject({
      code: 0,
      err: expect.stringContaining('1 invalid file'),
    })
    expect(await locksim('check found --shard 2/2 --update')).toMatchObject(refused)
  })

  it('updates only its own files, also if new locks of two shards have the same name', async () => {
    const { locksim, filesIn } = project({
      'a/m.mjs': CAREFUL,
      'm.mjs': CAREFUL,
      'found/a.json': stray('../a/m.mjs'),
      'found/b.json': stray('../m.mjs'),
    })
    const { 'b.json': _own, ...others } = filesIn('found')
    expect((await locksim('check found --trust --shard 2/4 --runs 1 --update')).code).toBe(0)
    const { 'b.json': _updated, ...after } = filesIn('found')
    expect(after).toEqual({ ...others, 'm.2.json': expect.stringContaining('../m.mjs') })
  })

  it('accepts an option for the servers of another shard, and no unknown one', async () => {
    const { locksim } = project()
    expect((await locksim('check found --shard 1/2 --service persistence=always')).code).toBe(0)
    expect((await locksim('check found --shard 1/2 --service persistance=always')).code).toBe(2)
  })
})

describe('new --ci --shards', () => {
  const WORKFLOW = '.github/workflows/locks.yml'

  it('writes the matrix, and changes it unless the user has edited the workflow', async () => {
    const { folder, locksim, read, filesIn } = project()
    expect((await locksim('new --ci --shards 2 redis-set-px')).text).toContain('in 2 shards')
    expect(read(WORKFLOW)).toContain('shard: [1, 2]\n')
    expect((await locksim('new --ci --shards 3')).code).toBe(0)
    appendFileSync(join(folder, WORKFLOW), '# mine\n')
    expect((await locksim('new --ci redlock --shards 4')).err).toContain('is not replaced')
    expect(read(WORKFLOW)).toMatch(/shard: \[1, 2, 3\]\n.*# mine/s)
    expect(Object.keys(filesIn('counterexamples'))).toEqual(['redis-set-px.json'])
  })
})

it.each([
  ['check found --shard 5/4', '--shard: found "5/4"'],
  ['new --shards 2', '--shards needs --ci'],
  ['new --ci', 'name the lock'],
  ['new --ci --shards 257', '1 to 256'],
  ['new --ci --shards 2 --dir none', 'no lock is recorded in none'],
])('%s is refused', async (line, message) => {
  expect(await project().locksim(line)).toMatchObject({
    code: 2,
    err: expect.stringContaining(message),
  })
})
