/** `new --job` writes a module that runs the job, and leaves the invariant to the user. */

import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { commandIn } from '../../support/helpers/command-in.ts'
import { newModule } from '../../support/helpers/new-module.ts'
import type { NewModule } from '../../support/helpers/new-module.ts'
import { INSTALLED } from '../../support/helpers/project-with.ts'
import { realModule } from '../../support/helpers/real-module.ts'

type Files = Readonly<Record<string, string>>

const newJob = (files: Files, name: string) =>
  newModule({
    what: `${realModule({ ...files, 'package.json': '{ "type": "module" }' })}#${name}`,
    isJob: true,
  })

/** Does what the module asks for in a copy, and returns its path. */
const completed = ({ file, text }: NewModule, booked: string): string => {
  const copy = file.replace('.sim.', '-done.sim.')
  const reading = text.replace(/export const invariant.*/s, (part) =>
    part.replaceAll('// const', 'const'),
  )
  writeFileSync(copy, reading.replace(/assert\.fail\('the invariant.*/, booked))
  return copy
}

const BANK = {
  'bank.ts': `import pg from 'pg'
import { Redis } from 'ioredis'
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const redis = new Redis()
export async function withdraw(accountId: string, amount: number) {
  await redis.set('lock', '1', 'PX', 5000, 'NX')
  const { rows } = await pool.query('SELECT balance FROM account WHERE id = $1', [accountId])
  if (rows[0].balance < amount) throw new Error('insufficient funds')
  await fetch(process.env.PAYOUT_URL + '/payouts', { method: 'POST' })
  await pool.query('UPDATE account SET balance = $1', [rows[0].balance - amount])
  await redis.del('lock')
}`,
  'schema.sql': `CREATE TYPE tier AS ENUM ('free'); CREATE TABLE "user" (id serial PRIMARY KEY, tier tier NOT NULL);
CREATE TABLE account (id uuid PRIMARY KEY, "userId" int NOT NULL REFERENCES "user", balance int DEFAULT 0)`,
}

const REDIS = `import { Redis } from 'ioredis'\nconst redis = new Redis()\n`
const PAY = `pay(amount: number) { return redis.incrby('paid', amount) }`

describe('the module of new --job', () => {
  it('has the tables, rows and services that the job needs, and compiles and loads once it is completed', async () => {
    const made = await newJob(BANK, 'withdraw')
    expect(made.steps).toEqual([
      'In a trial run, the job finished.',
      'Tables that it writes: account.',
      'Redis keys that it uses: lock (temporary).',
      'HTTP requests: POST example.invalid/payouts.',
    ])
    // Redis never loses its keys if the invariant reads them.
    expect(made.text).not.toContain('openRedis')
    await expect(made.load()).rejects.toThrow(
      /bank\.sim\.ts: the invariant is not written yet; [^\n]*$/,
    )
    const done = completed(made, 'Math.min(requests.length, (1000 - rows[0].balance) / 10)')
    expect(await loadAlgorithms([done])).toHaveLength(1)

    const paths = {
      locksim: [join(import.meta.dirname, '../../../dist/algorithms/operation.d.ts')],
    }
    const compilerOptions = {
      module: 'nodenext',
      types: ['node'],
      strict: true,
      noUnusedLocals: true,
      noEmit: true,
      skipLibCheck: true,
      paths,
    }
    writeFileSync(join(dirname(done), 'tsconfig.json'), JSON.stringify({ compilerOptions }))
    const compiler = join(INSTALLED, 'typescript/bin/tsc')
    const compiled = spawnSync(process.execPath, [compiler, '-p', dirname(done)], {
      encoding: 'utf8',
    })
    expect(compiled).toMatchObject({ stdout: '', status: 0 })
  })

  it('reads a key that a script writes, on the server and in the database of the job', async () => {
    const source = `const redis = new (require('ioredis'))({ host: 'cache', db: 2, keyPrefix: 'shop:' })
exports.order = async ({ items }) => {
  if ((await redis.get('stock')) < 1) return
  for (const { sku } of items) await redis.eval("redis.call('rpush', KEYS[1], ARGV[1])", 1, 'sold', sku)
}`
    const made = await newJob({ 'shop.cjs': source }, 'order')
    expect(made.text).toContain(`order({ items: [{ sku: '1' }] })`)
    expect(await loadAlgorithms([completed(made, 'value2.length')])).toHaveLength(1)
  })

  it.each([
    ['default', `export default function ${PAY}`, 'runJob(10)'],
    [
      'order',
      `const book = (one) => redis.incrby('paid', one.cents)\nexport const order = (payment) => book(payment)`,
      'order({ cents: 10 })',
    ],
    ['bank.pay', `export const bank = { ${PAY} }`, 'bank.pay(10)'],
    ['Bank.pay', `class Bank { ${PAY} }\nexport const main = new Bank()`, 'main.pay(10)'],
    ['pay', `export const createBank = async () => ({ ${PAY} })`, 'await createBank()'],
    [
      'Shop.buy',
      `class Cart { quantity!: number; coupon?: string }
export class Audit { constructor(private client: Redis) {} note() { return this.client.incr('paid') } }
export class Shop { constructor(private audit: Audit) {} buy(cart: Cart) { return this.audit.note() } }`,
      'service.buy({ quantity: 1 })',
    ],
  ])('calls #%s', async (name, source, call) => {
    const { text, problem, steps } = await newJob({ 'app.ts': REDIS + source }, name)
    expect(text).toContain(call)
    expect(problem).toBeUndefined()
    expect(steps).toContain('Redis keys that it uses: paid.')
  })

  it('mocks a missing package only if the job does not use it', async () => {
    const files = {
      'app.ts': `${REDIS}import { charge } from 'acme-payments'
export function ${PAY}
const bill = () => charge()
export const order = async () => { await pay(1); await bill() }`,
    }
    expect((await newJob(files, 'pay')).text).toContain(`'acme-payments': 'stub'`)
    const { text, problem } = await newJob(files, 'order')
    expect(text).not.toContain('stub')
    expect(problem).toContain('acme-payments')
  })

  it('fails where the job uses a service that could not be built, even if it catches errors', async () => {
    const source = `${REDIS}export const pay = async (gateway: { charge(): void }) => { if (await redis.get('due')) try { gateway.charge() } catch {} }`
    const { problem } = await newJob({ 'app.ts': source }, 'pay')
    expect(problem).toContain(`replace missing('gateway') in the module`)
  })
})

describe('the command new --job', () => {
  it('exits with 0 for a job that throws; then fuzz exits with 2, and asks for the invariant first', async () => {
    const { folder, locksim } = commandIn({
      'app.ts': `${REDIS}export const pay = async () => { await redis.get('card'); throw new Error('no card') }`,
    })
    const made = await locksim('new --job ./app.ts#pay')
    expect(made.code).toBe(0)
    expect(made.text).toContain(
      'the job threw: no card If it needs rows or keys, create them in `setup`',
    )
    const fuzzed = await locksim('fuzz ./app.sim.ts')
    expect(fuzzed.code).toBe(2)
    expect(fuzzed.err).toMatch(/app\.sim\.ts: the invariant is not written yet.*no\scard/s)
    writeFileSync(join(folder, 'app.sim.ts'), 'mine')
    expect((await locksim('new --job ./app.ts#pay')).err).toContain('already exists')
    expect(readFileSync(join(folder, 'app.sim.ts'), 'utf8')).toBe('mine')
  })

  it.each([
    ['--real', 'use either --job'],
    ['--ci', '--ci records a finished module'],
  ])('refuses %s beside it', async (flag, message) => {
    const { code, err } = await commandIn({}).locksim(`new --job ./app.ts#pay ${flag} ./app.ts`)
    expect(code).toBe(2)
    expect(err).toContain(message)
  })

  it.each([
    ['', /name the function after the file: .*app\.ts#Bank\.pay/],
    ['#pey', /no function or public method "pey".*did you mean pay/],
    ['#Bank', /choose one: #Bank\.pay$/],
    ['#pay', /choose one: #Bank\.pay, #Shop\.pay$/],
  ])('lists the functions for "app.ts%s", and writes nothing', async (name, message) => {
    const file = realModule({
      'app.ts': `export class Bank { ${PAY} }\nexport class Shop { ${PAY} }`,
    })
    await expect(newModule({ what: file + name, isJob: true })).rejects.toThrow(message)
    expect(readdirSync(dirname(file))).toEqual(['app.ts', 'node_modules'])
  })
})

describe('a script without a package.json', () => {
  it('gets the schema of its own folder, and not that of a neighbour', async () => {
    const file = realModule({
      'shop/visits.mjs': `import pg from 'pg'
export const count = () => new pg.Pool().query('INSERT INTO visits VALUES (1)')`,
      'shop/node_modules/.keep': '',
      'shop/schema.sql': 'CREATE TABLE visits (n int)',
      'blog/schema.sql': 'CREATE TABLE visits (n int, who text NOT NULL)',
    })
    const { text } = await newModule({ what: `${file}#count`, isJob: true })
    expect(text).toContain("migrations: './schema.sql'")
  })
})

describe('the errors of other commands', () => {
  it('lead from a file of an application to new --job', async () => {
    const file = realModule({ 'app.ts': `export function ${PAY}` })
    await expect(loadAlgorithms([file])).rejects.toThrow(/new --job \S*app\.ts#myFunction/)
  })

  it('do not call operations locks', async () => {
    const file = realModule({ 'app.sim.ts': 'export const old = { job() {}, invariant() {} }' })
    await expect(loadAlgorithms([file])).rejects.toThrow('found operations in its exports')
    await expect(loadAlgorithms([`${file}#other`])).rejects.toThrow('`job` and `invariant`')
  })
})
