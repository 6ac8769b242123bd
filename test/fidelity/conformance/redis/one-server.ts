/** Sequences about one server. */

import fc from 'fast-check'
import { requests, writes } from './requests.ts'
import { CLIENTS } from './steps.ts'
import type { Sequence, Step } from './steps.ts'

const client = fc.nat(CLIENTS - 1)

type Requests = (typeof requests)[keyof typeof requests]

/** Three clients, time that passes, and sometimes a jump of the clock. */
const sequence = (request: Requests, setsClock = false): fc.Arbitrary<Sequence> => {
  const step: fc.Arbitrary<Step> = fc.oneof(
    { weight: 12, arbitrary: fc.record({ client, server: fc.constant(0), request }) },
    {
      weight: 3,
      arbitrary: fc.record({ passMs: fc.constantFrom(1, 2, 9, 10, 50, 99, 100, 1000, 1001) }),
    },
    { weight: 1, arbitrary: fc.record({ leaves: client }) },
    {
      weight: setsClock ? 2 : 0,
      arbitrary: fc.record({ jumpMs: fc.constantFrom(-1000, -50, 50, 1000) }),
    },
  )
  return fc.record({
    servers: fc.constant(1 as const),
    steps: fc.array(step, { minLength: 1, maxLength: 40, size: 'max' }),
  })
}

/** Writes and time, followed by a power cut. */
const powerCut = (): fc.Arbitrary<Sequence> => {
  const step: fc.Arbitrary<Step> = fc.oneof(
    fc.record({ client: fc.constant(0), server: fc.constant(0), request: writes }),
    fc.record({ passMs: fc.constantFrom(1, 100, 400, 1000, 2500) }),
  )
  return fc.record({
    servers: fc.constant(1 as const),
    persistence: fc.constantFrom('snapshots', 'everysec', 'always'),
    shutsDown: fc.constantFrom(false, false, true),
    steps: fc.array(step, { minLength: 1, maxLength: 10, size: 'max' }),
  })
}

/** The subjects of sequences about one server. */
export const ofOneServer: Readonly<Record<string, fc.Arbitrary<Sequence>>> = {
  ...Object.fromEntries(Object.entries(requests).map(([name, each]) => [name, sequence(each)])),
  'a clock that is set': sequence(requests.strings, true),
  'a power cut': powerCut(),
}
