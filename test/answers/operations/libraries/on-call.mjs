/** A hospital's rota on Prisma: a doctor may sign off only while a colleague stays on call. */

import { prismaFor } from '../../../packages/clients/prisma-client.mjs'
import { DATABASE_URL } from './config.mjs'

const SCHEMA = `datasource db {
  provider = "postgresql"
}
model Doctor {
  name   String  @id
  wardId Int
  onCall Boolean
}`

export const prisma = prismaFor(DATABASE_URL, SCHEMA, { Doctor: { fields: [] } })

async function leave(tx, wardId, name) {
  const colleagues = await tx.doctor.count({ where: { wardId, onCall: true, name: { not: name } } })
  if (colleagues === 0) return { name, signedOff: false }
  await tx.doctor.update({ where: { name }, data: { onCall: false } })
  return { name, signedOff: true }
}

export function signOff(wardId, name) {
  return prisma.$transaction((tx) => leave(tx, wardId, name), { isolationLevel: 'RepeatableRead' })
}

export function signOffLocked(wardId, name) {
  return prisma.$transaction(
    async (tx) => {
      await tx.$executeRaw`SELECT pg_advisory_xact_lock(${wardId})`
      return leave(tx, wardId, name)
    },
    { isolationLevel: 'RepeatableRead' },
  )
}

const isConflict = (error) =>
  error.code === 'P2034' || error.cause?.kind === 'TransactionWriteConflict'

export async function signOffSerializable(wardId, name) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await prisma.$transaction((tx) => leave(tx, wardId, name), {
        isolationLevel: 'Serializable',
      })
    } catch (error) {
      if (!isConflict(error) || attempt === 5) throw error
    }
  }
}
