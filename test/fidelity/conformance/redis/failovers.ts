/** Sequences about a master and two replicas: cut links, promotions, and new masters for the replicas. */

import fc from 'fast-check'
import { forReplicas } from './requests.ts'
import type { Sequence, Step } from './steps.ts'

const { constant, constantFrom: pick, record } = fc

const SERVERS = [0, 1, 2] as const
type Index = (typeof SERVERS)[number]

/** Requests of two clients, mostly to one server, and short times. */
const mostlyTo = (main: Index, maxLength: number): fc.Arbitrary<readonly Step[]> => {
  const server = fc.oneof({ weight: 3, arbitrary: constant(main) }, pick(...SERVERS))
  const step: fc.Arbitrary<Step> = fc.oneof(
    { weight: 6, arbitrary: record({ client: fc.nat(1), server, request: forReplicas }) },
    record({ passMs: pick(1, 10, 11, 100, 1000, 2500) }),
  )
  return fc.array(step, { maxLength, size: 'max' })
}

const sequence = (parts: fc.Arbitrary<readonly (readonly Step[])[]>): fc.Arbitrary<Sequence> =>
  parts.map((steps) => ({ servers: 3, steps: steps.flat() }))

const replica = pick(1 as const, 2 as const)
const how = pick('holds' as const, 'breaks' as const)

/** It is random when exactly a replica has connected, so no WAIT may be pending. */
const END_OF_WAITS: Step = { passMs: 500 }

const ASK_FOR_REPLICAS: Step = { client: 0, server: 0, request: { op: 'info-replication' } }

/** A server that is cut off for a while, or for longer than `repl-timeout`. */
const interruption = fc
  .tuple(pick(...SERVERS), how, mostlyTo(0, 6), pick(0, 0, 0, 62_000), mostlyTo(0, 3))
  .map(([server, manner, during, passMs, late]): readonly Step[] => [
    { cutOff: server, how: manner },
    ...during,
    ...(passMs === 0 ? [] : [{ passMs }, ASK_FOR_REPLICAS]),
    ...late,
    END_OF_WAITS,
    { heals: server },
  ])

/** A replica is promoted. Then the other one, and after it the old master, may become its replicas. */
const failover = (old: Index, next: Index): fc.Arbitrary<readonly Step[]> => {
  const other = SERVERS.find((each) => each !== old && each !== next) ?? 0
  const between = fc.tuple(mostlyTo(next, 5), mostlyTo(old, 4))
  return fc
    .tuple(between, between, between, fc.nat(2))
    .map(([first, second, third, told]): readonly Step[] => [
      { promotes: next },
      ...first.flat(),
      ...(told > 0 ? [END_OF_WAITS, { follows: other, leader: next }, ...second.flat()] : []),
      ...(told > 1 ? [END_OF_WAITS, { follows: old, leader: next }, ...third.flat()] : []),
    ])
}

/** The subjects of sequences about several servers. */
export const failovers: Readonly<Record<string, fc.Arbitrary<Sequence>>> = {
  replicas: sequence(fc.tuple(mostlyTo(0, 12))),
  'a server that is cut off': sequence(fc.tuple(mostlyTo(0, 4), interruption, mostlyTo(0, 4))),
  failover: replica.chain((next) => sequence(fc.tuple(mostlyTo(0, 5), failover(0, next)))),
  'failover to a server that was cut off': fc
    .tuple(replica, pick(...SERVERS), how)
    .chain(([next, server, manner]) =>
      sequence(
        fc.tuple(
          mostlyTo(0, 4),
          constant([{ cutOff: server, how: manner }]),
          mostlyTo(0, 4),
          failover(0, next),
          constant([END_OF_WAITS, { heals: server }]),
          mostlyTo(next, 4),
        ),
      ),
    ),
  'two failovers': replica.chain((next) =>
    sequence(fc.tuple(mostlyTo(0, 4), failover(0, next), failover(next, next === 1 ? 2 : 1))),
  ),
}
