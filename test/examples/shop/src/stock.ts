/** Sells the products of the tutorial's shop, under one lock per product. */

import { Pool } from 'pg'
import { RedisLock } from './lock.ts'

const pool = new Pool({ connectionString: process.env.DATABASE_URL })
pool.on('error', console.error)

const lock = new RedisLock()

export async function sell(id: number): Promise<void> {
  await lock.withLock(`lock:product:${id}`, async () => {
    const read = 'SELECT stock FROM products WHERE id = $1'
    const [product] = (await pool.query(read, [id])).rows
    if (product.stock < 1) throw new Error('sold out')
    const write = 'UPDATE products SET stock = $2 WHERE id = $1'
    await pool.query(write, [id, product.stock - 1])
  })
}
