/** Publishes prices to a search index under `redlock.using`, with the row as its own outbox. */

import { Redis } from 'ioredis'
import Redlock from 'redlock'
import { REDIS_URL, SEARCH_URL } from './config.mjs'
import { pool } from './database.mjs'

const redlock = new Redlock([new Redis(REDIS_URL).on('error', console.error)])

async function index({ sku, cents, version }, headers) {
  const response = await fetch(`${SEARCH_URL}/prices/${sku}`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify({ cents, version }),
  })
  // With 409, the index has this version or a newer one.
  if (!response.ok && response.status !== 409) throw new Error(`search answered ${response.status}`)
}

const mark = ({ sku, version }) =>
  pool.query('UPDATE prices SET published = GREATEST(published, $2) WHERE sku = $1', [sku, version])

export async function markAndSend(price) {
  await mark(price)
  await index(price)
}

export async function sendAndMark(price) {
  await index(price)
  await mark(price)
}

export async function sendIfNewerAndMark(price) {
  await index(price, { 'x-version-type': 'external' })
  await mark(price)
}

export async function changePrice(sku, cents, publish) {
  await pool.query('UPDATE prices SET cents = $2, version = version + 1 WHERE sku = $1', [
    sku,
    cents,
  ])
  await redlock.using([`publish:${sku}`], 3000, async (signal) => {
    const { rows } = await pool.query(
      'SELECT * FROM prices WHERE sku = $1 AND published < version',
      [sku],
    )
    if (signal.aborted) throw signal.error
    if (rows.length > 0) await publish(rows[0])
  })
}
