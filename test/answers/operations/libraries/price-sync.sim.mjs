/** Each job sets another price, and the index must have what is marked as published. */

import assert from 'node:assert/strict'
import { SEARCH_URL } from './config.mjs'
import { pool } from './database.mjs'
import { changePrice, markAndSend, sendAndMark, sendIfNewerAndMark } from './price-sync.mjs'

export const locksim = {
  tables: `CREATE TABLE prices (sku text PRIMARY KEY, cents int, version int, published int);
    INSERT INTO prices VALUES ('lamp', 1000, 0, 0)`,
}

export const services = {
  search({ method, headers, body: price }, data) {
    data.price ??= { cents: 1000, version: 0 }
    if (method === 'GET') return { body: data.price }
    if (headers['x-version-type'] === 'external' && price.version <= data.price.version)
      return { status: 409 }
    data.price = price
    return { status: 200 }
  },
}

const invariant = async () => {
  const [price] = (await pool.query('SELECT * FROM prices')).rows
  const shown = await (await fetch(`${SEARCH_URL}/prices/lamp`)).json()
  assert.ok(
    shown.version >= price.published,
    `version ${price.published} is marked as published, but the index has ${shown.version}`,
  )
  if (price.published === price.version) assert.equal(shown.cents, price.cents)
}

const version = (publish) => ({ invariant, job: (n) => changePrice('lamp', 1000 + n, publish) })

export const faulty = version(markAndSend)
export const half = version(sendAndMark)
export const repaired = version(sendIfNewerAndMark)
