/** Checks the verdicts of locksim in situations whose correct verdicts are known. The tables are beside this file. */

import { describe, expect, it } from 'vitest'
import type { FactEvent } from '#sim'
import { outcomeOf } from '../../../runs/engine/run/outcome.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { backgroundTasks, clients, order, takenTwice } from './clients.ts'
import { crashes } from './crashes.ts'
import { messages, partitions } from './network.ts'
import { pauses } from './pauses.ts'
import { clocks, failovers } from './servers.ts'
import { lockOf, missingFrom, planOf, truthOf } from './situation.ts'
import type { Situation } from './situation.ts'

const table: Readonly<Record<string, readonly Situation[]>> = {
  'a pause': pauses,
  'a crash': crashes,
  'a partition': partitions,
  'a message': messages,
  'a clock': clocks,
  'a failover': failovers,
  'a background task': backgroundTasks,
  clients,
  'a lock taken twice': takenTwice,
  order,
}

/** The row as one sentence. */
const sentenceOf = (situation: Situation): string => {
  const truth = Object.entries(truthOf(situation)).map((entry) => entry.join(' is '))
  return `${situation.when}: ${truth.join(', ')}, because ${situation.because}`
}

describe.each(Object.entries(table))('%s', (_family, situations) => {
  it.each(situations.map((situation) => [sentenceOf(situation), situation] as const))(
    '%s',
    (_sentence, situation) => {
      const algorithm = lockOf(situation)
      const facts: FactEvent[] = []
      const { plan, verdicts, landed } = run(planOf(situation), {
        algorithm,
        fact: (event) => facts.push(event),
      })
      // The run must show the described situation first.
      expect(missingFrom(facts, situation.shows)).toEqual([])
      for (const sighting of situation.never ?? []) {
        expect(missingFrom(facts, [sighting])).toEqual([sighting])
      }
      expect(landed).toHaveLength(plan.faults.length)

      const said = Object.fromEntries(
        verdicts.map(({ guarantee, verdict }) => [guarantee, verdict]),
      )
      expect(said).toMatchObject(truthOf(situation))
      const { exitCode } = outcomeOf(algorithm, { plan, verdicts, landed })
      expect(exitCode).toBe(situation.exits ?? exitCode)
    },
  )
})
