/** Sells the seats of a workshop with TypeORM. */

import { setTimeout as sleep } from 'node:timers/promises'
import { DataSource, EntitySchema } from 'typeorm'
import { DATABASE_URL } from './config.mjs'

export const Workshop = new EntitySchema({
  name: 'workshop',
  columns: { id: { type: 'int', primary: true }, seats: { type: 'int' } },
})
export const Ticket = new EntitySchema({
  name: 'ticket',
  columns: {
    id: { type: 'int', primary: true, generated: true },
    workshopId: { type: 'int' },
    badge: { type: 'text' },
    soldAt: { type: 'timestamptz', createDate: true },
  },
})

let connecting

export function connect() {
  connecting ??= new DataSource({
    type: 'postgres',
    url: DATABASE_URL,
    entities: [Workshop, Ticket],
  })
    .initialize()
    .catch((error) => {
      connecting = undefined
      throw error
    })
  return connecting
}

const renderBadge = (guest) => sleep(150, `${guest}.pdf`)

async function issue(tickets, workshop, guest) {
  if ((await tickets.countBy({ workshopId: workshop.id })) >= workshop.seats) return null
  const ticket = await tickets.save({ workshopId: workshop.id, badge: await renderBadge(guest) })
  return ticket.id
}

async function withWorkshop(id, mode, use) {
  const source = await connect()
  return source.transaction(async (manager) => {
    const workshop = await manager.findOneOrFail(Workshop, { where: { id }, lock: { mode } })
    return use(workshop, manager)
  })
}

export const sell = (id, guest) =>
  withWorkshop(id, 'pessimistic_read', (workshop, manager) =>
    issue(manager.getRepository(Ticket), workshop, guest),
  )

export async function sellExclusively(id, guest) {
  const tickets = (await connect()).getRepository(Ticket)
  return withWorkshop(id, 'pessimistic_write', (workshop) => issue(tickets, workshop, guest))
}

export const sellInOneTransaction = (id, guest) =>
  withWorkshop(id, 'pessimistic_write', (workshop, manager) =>
    issue(manager.getRepository(Ticket), workshop, guest),
  )
