/** Nothing that locksim prints or writes has a secret of real code. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { commandIn } from '../../../test/support/helpers/command-in.ts'

const ENV = `REDIS_URL=redis://default:FAKE%40pw1@redis:6379\nAPI_KEY="FAKE/key ${'2'.repeat(70)}"\nTTL_MS=3000`

const CLIENT = `import 'dotenv/config'
import { Redis } from 'ioredis'
const { REDIS_URL, API_KEY, TTL_MS } = process.env
const redis = new Redis(REDIS_URL).on('error', () => {})
console.log(REDIS_URL, redis.options.password, new URL('pg://u:FAKEinCode@db').password)
console.log('.'.repeat(190), API_KEY)
const pay = (method) => fetch('http://pay/?key=' + encodeURIComponent(API_KEY), { method })
export const services = { pay: ({ path }) => ({ body: { path } }) }
`
const LOCK = `${CLIENT}
export const acquire = () => redis.set(API_KEY, REDIS_URL, 'PX', TTL_MS, 'NX')
export const release = () => redis.del(API_KEY)
export const work = () => pay('GET').then(() => pay('POST'))`
const OPERATION = `${CLIENT}
export const job = async () => (await pay('POST'), redis.set(API_KEY, Number(await redis.get(API_KEY)) + 1, 'EX', 900))
export const invariant = async (jobs) => {
  if (Number(await redis.get(API_KEY)) < jobs.filter((one) => one.outcome === 'ok').length) throw new Error('.'.repeat(290) + API_KEY)
}`

const BYTES = [...Buffer.from('FAKE')].join()

it.each([
  ['a lock', LOCK],
  ['an operation', OPERATION],
])('the secrets of %s are in no output, and its trace replays', async (_what, source) => {
  const { folder, locksim } = commandIn({ '.env': ENV, 'a.sim.mjs': source, 'out/.keep': '' })
  const said = []
  for (const line of [
    'run ./a.sim.mjs --seed 1 --full --trace out/t.jsonl --html out/run.html',
    'fuzz ./a.sim.mjs --runs 1 --until defect --workers 1 --html out/pages --out out/found',
    'check out/found --trust --runs 1 --workers 1 --github --junit out/a.xml --sarif out/a.sarif --html out/check',
    'replay out/t.jsonl --trust',
  ])
    said.push(await locksim(line))
  for (const { text, code, err } of said) {
    expect(code === 2 ? err : '').toBe('')
    expect(text).toContain('it read .env (secrets are masked)')
  }
  const written = readdirSync(join(folder, 'out'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(?:html|jsonl?|xml|sarif)$/.test(name))
    .map((name) => readFileSync(join(folder, 'out', name), 'utf8'))
  const all = [...written, ...said.map(({ out, err }) => out + err)].join('\n')
  expect(written.length).toBeGreaterThan(6)
  expect(all.includes('<API_KEY>')).toBe(true)
  expect(all.match(new RegExp(`(?:FAKE|${BYTES}|/\\.env").{0,60}`, 'g'))).toBeNull()
})

it('an error at the start has no secret', async () => {
  const { locksim } = commandIn({ '.env': ENV, 'a.sim.mjs': `${CLIENT}throw new Error(API_KEY)` })
  expect((await locksim('run ./a.sim.mjs')).err).toContain('error while loading: <API_KEY>')
})

it('a trace replays in a checkout with another password and CRLF', async () => {
  const script = "local key = KEYS[1]\nreturn redis.call('del', key)\n"
  const { folder, locksim } = commandIn({
    '.env': ENV,
    'free.lua': script,
    'a.sim.mjs': `${CLIENT}import { readFileSync } from 'node:fs'
export const acquire = () => redis.set('lock', 1, 'PX', TTL_MS, 'NX')
export const release = async () => redis.evalsha(await redis.script('LOAD', readFileSync('free.lua')), 1, 'lock')`,
  })
  await locksim('run ./a.sim.mjs --scenario calm --trace t.jsonl')
  writeFileSync(join(folder, '.env'), ENV.replaceAll('FAKE', 'OTHER'))
  writeFileSync(join(folder, 'free.lua'), script.replaceAll('\n', '\r\n'))
  expect(await locksim('replay t.jsonl --trust')).toMatchObject({ code: 0, err: '' })
})
