/** Where PostgreSQL 15 differs from 18, whose answers the model gives. */

import type { Comparison } from '../comparison.ts'
import type { Recording, Sequence } from './steps.ts'

const answer = (value: string) => [['got:16', `["${value}"]`, 'SELECT 1', 'I'], []]

export const knownOf15: Comparison<Sequence, Recording>['known'] = [
  {
    title: 'a holder tries to get its lock in another mode, while a session waits for it',
    why: 'PostgreSQL 15 refuses it. The model lets it pass the waiting session, as PostgreSQL 18 does.',
    recording: {
      steps: [
        { client: 0, sql: 'SELECT pg_try_advisory_lock(1) AS got', heard: answer('t') },
        { client: 1, sql: 'SELECT pg_advisory_lock(1)', heard: [[], []] },
        { client: 0, sql: 'SELECT pg_try_advisory_lock_shared(1) AS got', heard: answer('f') },
      ],
    },
    matches({ step: index }, { steps }) {
      const step = steps[index]
      if (step === undefined || !('sql' in step) || !/pg_try_advisory|^LOCK.*NOWAIT/.test(step.sql))
        return false
      const other = 1 - step.client
      const last = steps
        .slice(0, index)
        .findLast(({ client, heard }) => client === other || heard[other]?.length)
      return (
        last?.heard[other]?.length === 0 && /\["f"\]|55P03/.test(String(step.heard[step.client]))
      )
    },
  },
]
