/** Customers buy the same nine products, every second one in reverse order: 31 requests per job. */

import assert from 'node:assert/strict'
import { eq, sum } from 'drizzle-orm'
import {
  checkout,
  checkoutLocked,
  checkoutLockedInOrder,
  db,
  lines,
  orders,
  products,
} from './checkout.mjs'

export const locksim = {
  tables: `CREATE TABLE products (
      id integer PRIMARY KEY, price integer NOT NULL,
      stock integer NOT NULL CHECK (stock >= 0), version integer DEFAULT 0 NOT NULL);
    CREATE TABLE orders (id serial PRIMARY KEY, customer text NOT NULL, total integer);
    CREATE TABLE order_lines (
      order_id integer REFERENCES orders, product_id integer REFERENCES products,
      quantity integer NOT NULL, PRIMARY KEY (order_id, product_id))`,
}

const STOCK = 10_000
const CART = Array.from({ length: 9 }, (_, index) => ({ productId: index + 1, quantity: 2 }))

const setup = async () => {
  await db
    .insert(products)
    .values(CART.map(({ productId }) => ({ id: productId, price: 250, stock: STOCK })))
}

const invariant = async (jobs) => {
  const inventory = await db
    .select({ id: products.id, stock: products.stock, sold: sum(lines.quantity) })
    .from(products)
    .leftJoin(lines, eq(lines.productId, products.id))
    .groupBy(products.id)
  for (const { id, stock, sold } of inventory) {
    assert.equal(
      STOCK - stock,
      Number(sold),
      `product ${id}: ${sold} sold, ${STOCK - stock} taken from stock`,
    )
  }
  const placed = (await db.select().from(orders)).map(({ id }) => id)
  for (const { n, outcome, value } of jobs) {
    assert.notEqual(outcome, 'failed', `customer ${n} could not order, although all is in stock`)
    if (outcome === 'ok') assert.ok(placed.includes(value), `order ${value} is lost`)
  }
}

const version = (buy) => ({
  setup,
  invariant,
  job: (n) => buy(`customer-${n}`, n % 2 ? CART : CART.toReversed()),
})

export const faulty = version(checkout)
export const half = version(checkoutLocked)
export const repaired = version(checkoutLockedInOrder)
