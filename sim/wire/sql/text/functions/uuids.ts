/** The functions that make UUIDs (manual, functions-uuid; RFC 9562). */

import type { Value } from '../../../../services/sql/values.ts'
import type { Running } from '../backend.ts'
import type { Functions, Overload } from '../values/overloads.ts'
import { valueIn } from '../values/types.ts'

/** Each `x` becomes a random digit, and `y` one with the bits of the variant. */
const drawn = ({ state }: Running, firstHalf: string): Value => {
  const { values } = state.chances
  const digits = `${firstHalf}yxxxxxxxxxxxxxxx`.replace(/[xy]/g, (kind) =>
    (kind === 'x' ? values.pick(16) : 8 + values.pick(4)).toString(16),
  )
  return valueIn('uuid', digits)
}

/** It begins with the time in 4,096ths of a ms. That increases within a session, but not from one session to another. */
const version7 = (running: Running): Value => {
  const { state, backend } = running
  const now = BigInt(Math.floor((state.options.epochMs + state.wallMs()) * 4_096))
  const { uuidTime = -1n } = backend
  backend.uuidTime = now > uuidTime ? now : uuidTime + 1n
  const digits = backend.uuidTime.toString(16).padStart(15, '0')
  return drawn(running, `${digits.slice(0, 12)}7${digits.slice(12)}`)
}

const VERSION_4: Overload = {
  takes: [],
  gives: 'uuid',
  ask: (running) => drawn(running, 'xxxxxxxxxxxx4xxx'),
}

export const UUID_FUNCTIONS: Functions = {
  gen_random_uuid: [VERSION_4],
  uuid_generate_v4: [VERSION_4],
  uuidv4: [VERSION_4],
  uuidv7: [{ takes: [], gives: 'uuid', ask: version7 }],
}
