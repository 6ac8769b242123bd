/** Where a lock is kept. Two versions that keep it in different places do not exclude each other during a deploy. */

import { isRealCode } from '#algorithms'
import type { Plan } from '../../engine/plan/plan.ts'
import { effectOf } from '../../engine/requests/deciding-requests.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { trialPlan } from '../../engine/runner/trial.ts'

/** The fields in which the requests of models name their data. */
const NAMING = new Set(['key', 'keys', 'path', 'table', 'name'])
/** Owners, sessions and due times. */
const VALUES = /client-[\d.#]+|[\da-f-]{8,}|(?<![a-z])\d+/gi

const namesIn = (body: unknown): readonly string[] =>
  typeof body !== 'object' || body === null
    ? []
    : Object.entries(body).flatMap(([field, value]: [string, unknown]) => {
        const [first] = [value].flat()
        return NAMING.has(field) && typeof first === 'string' ? first : namesIn(value)
      })

const EVENTS_MAX = 5_000

/** In words; undefined if no request names it. For a model, it is what the request that takes the lock names first. */
export const findPlace = (runner: Runner, parameters: Plan['parameters']): string | undefined => {
  const { algorithm } = runner
  if (isRealCode(algorithm)) return algorithm.realCode?.notes.place
  const plan = trialPlan(algorithm, { parameters, clients: 1, eventsMax: EVENTS_MAX })
  const { requests } = runner.run(plan, 'requests', { checkers: [], lines: 'none' })
  const taking = requests.find((one) => effectOf(one) === 'takes')
  const [name] = namesIn(taking?.body)
  return name && `"${name.replaceAll(VALUES, '*')}" on ${taking?.to.replace(/-\d+$/, '')}`
}
