/** Copies of the applications with edits, and a small operation whose sweep is short. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export const appSource = (file: string): string =>
  readFileSync(join(import.meta.dirname, 'apps', file), 'utf8')

/** A counter in Redis, with this job. */
export const counter = (
  job: string,
  { more = '', check = 'ok <= sum && sum <= ok + unknown' } = {},
): string => `
import assert from 'node:assert/strict'
import { Redis } from 'ioredis'
const redis = new Redis('redis://redis', { lazyConnect: true }).on('error', () => {})
export const job = async (n) => { ${job} }
export const invariant = async (jobs) => {
  const sum = Number(await redis.get('sum')) + (await redis.scard('done'))
  const [ok, unknown] = ['ok', 'unknown'].map((is) => jobs.filter((job) => job.outcome === is).length)
  assert.ok(${check}, ok + ' returned, ' + sum + ' counted')
}
${more}`

/** Jobs for it. `ioredis` sends INCR again after a lost reply. */
export const JOBS = {
  race: `await redis.set('sum', Number(await redis.get('sum')) + 1)`,
  interrupted: `await redis.incr('sum')`,
  correct: `await redis.sadd('done', n)`,
}

export const ACCEPTING = { more: `export const locksim = { accepts: ['interrupted', 'late'] }` }
