/** A workshop has two seats, so it takes three buyers to sell too many. */

import assert from 'node:assert/strict'
import {
  connect,
  sell,
  sellExclusively,
  sellInOneTransaction,
  Ticket,
  Workshop,
} from './tickets.mjs'

export const locksim = {
  tables: `CREATE TABLE "workshop" ("id" integer PRIMARY KEY, "seats" integer NOT NULL);
    CREATE TABLE "ticket" (
      "id" SERIAL PRIMARY KEY, "workshopId" integer NOT NULL, "badge" text NOT NULL,
      "soldAt" TIMESTAMP WITH TIME ZONE NOT NULL DEFAULT now())`,
}

const SEATS = 2

const setup = async () => (await connect()).manager.save(Workshop, { id: 1, seats: SEATS })

const invariant = async (jobs) => {
  const sold = (await (await connect()).manager.find(Ticket)).map(({ id }) => id)
  assert.ok(sold.length <= SEATS, `${sold.length} tickets for ${SEATS} seats`)
  for (const { n, value } of jobs.filter(({ outcome }) => outcome === 'ok')) {
    if (value) assert.ok(sold.includes(value), `ticket ${value} is lost`)
    else assert.equal(sold.length, SEATS, `guest ${n} was refused, although a seat is free`)
  }
}

const version = (buy) => ({ setup, invariant, job: (n) => buy(1, `guest-${n}`) })

export const faulty = version(sell)
export const half = version(sellExclusively)
export const repaired = version(sellInOneTransaction)
