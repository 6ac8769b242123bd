/** Credits payments to a wallet with Prisma, and tries again after an error of the database. */

import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { prismaFor } from '../../../packages/clients/prisma-client.mjs'
import { DATABASE_URL } from './config.mjs'

const SCHEMA = `datasource db {
  provider = "postgresql"
}
model Wallet {
  id      Int     @id
  cents   Int
  entries Entry[]
}
model Entry {
  id        String   @id
  paymentId String
  cents     Int
  createdAt DateTime @default(now())
  walletId  Int
  wallet    Wallet   @relation(fields: [walletId], references: [id])
}`

const entries = { name: 'entries', kind: 'object', type: 'Entry', relationName: 'EntryToWallet' }
export const prisma = prismaFor(DATABASE_URL, SCHEMA, {
  Wallet: { fields: [entries] },
  Entry: { fields: [] },
})

async function withRetry(action) {
  for (const backoffMs of [100, 400]) {
    try {
      return await action()
    } catch {
      await sleep(backoffMs)
    }
  }
  return action()
}

async function book(db, id, payment) {
  const { count } = await db.entry.createMany({ data: [{ id, ...payment }], skipDuplicates: true })
  if (count === 0) return
  await db.wallet.update({
    where: { id: payment.walletId },
    data: { cents: { increment: payment.cents } },
  })
}

export const credit = (payment) =>
  withRetry(() => prisma.$transaction((tx) => book(tx, randomUUID(), payment)))

export const creditOnce = (payment) => withRetry(() => book(prisma, payment.paymentId, payment))

export const creditOnceAtomically = (payment) =>
  withRetry(() => prisma.$transaction((tx) => book(tx, payment.paymentId, payment)))
