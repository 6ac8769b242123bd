/** A shop's checkout on Drizzle, with three statements per product and four per order. */

import { and, eq } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import { integer, pgTable, serial, text } from 'drizzle-orm/pg-core'
import { pool } from './database.mjs'

export const products = pgTable('products', {
  id: integer().primaryKey(),
  price: integer().notNull(),
  stock: integer().notNull(),
  version: integer().notNull().default(0),
})
export const orders = pgTable('orders', {
  id: serial().primaryKey(),
  customer: text().notNull(),
  total: integer(),
})
export const lines = pgTable('order_lines', {
  orderId: integer('order_id').notNull(),
  productId: integer('product_id').notNull(),
  quantity: integer().notNull(),
})

export const db = drizzle(pool)

function remaining(product, quantity) {
  if (product.stock < quantity) throw new Error(`product ${product.id} is out of stock`)
  return { stock: product.stock - quantity, version: product.version + 1 }
}

async function reserveByVersion(tx, { productId, quantity }) {
  const [product] = await tx.select().from(products).where(eq(products.id, productId))
  await tx
    .update(products)
    .set(remaining(product, quantity))
    .where(and(eq(products.id, productId), eq(products.version, product.version)))
  return product.price * quantity
}

async function reserveLocked(tx, { productId, quantity }) {
  const [product] = await tx.select().from(products).where(eq(products.id, productId)).for('update')
  await tx.update(products).set(remaining(product, quantity)).where(eq(products.id, productId))
  return product.price * quantity
}

function placeOrder(customer, cart, reserve) {
  return db.transaction(async (tx) => {
    const [order] = await tx.insert(orders).values({ customer }).returning()
    let total = 0
    for (const item of cart) {
      total += await reserve(tx, item)
      await tx.insert(lines).values({ orderId: order.id, ...item })
    }
    await tx.update(orders).set({ total }).where(eq(orders.id, order.id))
    return order.id
  })
}

const sorted = (cart) => cart.toSorted((a, b) => a.productId - b.productId)

export const checkout = (customer, cart) => placeOrder(customer, sorted(cart), reserveByVersion)
export const checkoutLocked = (customer, cart) => placeOrder(customer, cart, reserveLocked)
export const checkoutLockedInOrder = (customer, cart) =>
  placeOrder(customer, sorted(cart), reserveLocked)
