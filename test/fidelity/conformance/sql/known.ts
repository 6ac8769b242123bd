/** Accepted differences between the model of InnoDB and MariaDB. */

import type { Comparison } from '../comparison.ts'
import type { Answer } from './database.ts'
import type { Recording, RecordedStep } from './play.ts'
import type { Sequence } from './steps.ts'

const DEADLOCK = '1213'

const asks = (
  client: number,
  key: string,
  atMs: number,
  answers: RecordedStep['answers'] = {},
): RecordedStep => ({
  requests: [{ client, statements: [{ kind: 'get lock', key, timeoutMs: 1_000_000 }] }],
  atMs,
  answers,
})

const victimOf = (answers: unknown): string | undefined =>
  Object.entries(answers as Readonly<Record<string, Answer>>).find(
    ([, answer]) => answer === DEADLOCK,
  )?.[0]

export const knownOfMariadb: Comparison<Sequence, Recording>['known'] = [
  {
    title:
      'which session fails in a deadlock of named locks, if one of them failed in another before',
    why: 'MariaDB spares the session that has failed before. MySQL, which the model follows, does not. Either way one of them gets the error, and a lock with one name never does.',
    recording: {
      isolation: 'read committed',
      lockWaitMs: 1_000,
      indexed: true,
      rows: [],
      steps: [
        asks(0, 'k', 0, { 0: 1 }),
        asks(1, 'l', 2, { 1: 1 }),
        asks(0, 'l', 4),
        asks(1, 'k', 51, { 1: DEADLOCK }),
        asks(1, 'k', 94, { 0: DEADLOCK }),
      ],
    },
    matches({ step, real, model }, { steps }) {
      const closing = steps[step]
      if (closing === undefined || !('requests' in closing)) return false
      const [request, ...others] = closing.requests
      const isOneOfNames = others.length === 0 && request?.statements.at(-1)?.kind === 'get lock'
      const victim = victimOf(real)
      return (
        isOneOfNames &&
        victim !== undefined &&
        victimOf(model) === String(request.client) &&
        victim !== String(request.client)
      )
    },
  },
]
