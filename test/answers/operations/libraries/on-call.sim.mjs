/** The two doctors of a ward both try to sign off. */

import assert from 'node:assert/strict'
import { prisma, signOff, signOffLocked, signOffSerializable } from './on-call.mjs'

export const locksim = {
  tables: `CREATE TABLE "Doctor" (
    "name" TEXT NOT NULL, "wardId" INTEGER NOT NULL, "onCall" BOOLEAN NOT NULL,
    CONSTRAINT "Doctor_pkey" PRIMARY KEY ("name"))`,
}

const WARD = 4
const DOCTORS = ['alice', 'bob']

const setup = () =>
  prisma.doctor.createMany({ data: DOCTORS.map((name) => ({ name, wardId: WARD, onCall: true })) })

const invariant = async (jobs) => {
  const onCall = await prisma.doctor.findMany({ where: { onCall: true } })
  assert.ok(onCall.length > 0, 'nobody is on call')
  for (const { name } of onCall) {
    const hasLeft = jobs.some(({ value }) => value?.signedOff && value.name === name)
    assert.ok(!hasLeft, `${name} has signed off, but is on call`)
  }
}

const version = (leave) => ({ setup, invariant, job: (n) => leave(WARD, DOCTORS[n % 2]) })

export const faulty = version(signOff)
export const half = version(signOffLocked)
export const repaired = version(signOffSerializable)
