/** Each job credits another payment to the same wallet. */

import assert from 'node:assert/strict'
import { credit, creditOnce, creditOnceAtomically, prisma } from './wallet.mjs'

export const locksim = {
  tables: `CREATE TABLE "Wallet" ("id" INTEGER PRIMARY KEY, "cents" INTEGER NOT NULL);
    CREATE TABLE "Entry" (
      "id" TEXT PRIMARY KEY, "paymentId" TEXT NOT NULL, "cents" INTEGER NOT NULL,
      "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP, "walletId" INTEGER NOT NULL);
    ALTER TABLE "Entry" ADD CONSTRAINT "Entry_walletId_fkey" FOREIGN KEY ("walletId")
      REFERENCES "Wallet"("id") ON DELETE RESTRICT ON UPDATE CASCADE`,
}

const setup = () => prisma.wallet.create({ data: { id: 1, cents: 0 } })

const invariant = async (jobs) => {
  const { cents, entries } = await prisma.wallet.findUniqueOrThrow({
    where: { id: 1 },
    include: { entries: true },
  })
  const booked = entries.reduce((sum, entry) => sum + entry.cents, 0)
  assert.equal(cents, booked, `the wallet has ${cents} cents, its entries add up to ${booked}`)
  for (const { n, outcome } of jobs) {
    const times = entries.filter(({ paymentId }) => paymentId === `pay_${n}`).length
    assert.ok(outcome === 'ok' ? times === 1 : times <= 1, `pay_${n} was credited ${times} times`)
  }
}

const version = (pay) => ({
  setup,
  invariant,
  job: (n) => pay({ walletId: 1, paymentId: `pay_${n}`, cents: 500 * n }),
})

export const faulty = version(credit)
export const half = version(creditOnce)
export const repaired = version(creditOnceAtomically)
