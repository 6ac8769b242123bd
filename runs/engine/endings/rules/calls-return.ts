/** calls-return: unless a fault occurs or the work fails, the lock does not end its process and its release returns. A background task of the lock never throws an error. */

import { briefReason } from '#checkers'
import type { FactEvent } from '#sim'
import { byTheEnd } from '../failed-run.ts'
import { holdRecordsAt } from '../hold-records.ts'
import { ownRequests } from './rule.ts'
import type { Rule } from './rule.ts'

const ON_PURPOSE = {
  intent: 'the process is meant to end when the lock may be lost',
  inModule: 'endsProcessOnLoss: true',
}

const mayLose = (fact: FactEvent): boolean =>
  fact.kind === 'fault-began' || (fact.kind === 'service-revoked' && fact.cause === 'expired')

export const callsReturn: Rule = {
  name: 'calls-return',
  demand: 'each call of the lock must return, and must not end the process',
  stoppedCaller({ facts, cutOffMs }, [first, last, ...more]) {
    if (first === undefined || first.node !== last?.node || more.length > 0 || !('hold' in first))
      return undefined
    const hold = holdRecordsAt(facts, last.atMs).get(first.hold)
    if (hold === undefined) return undefined
    if (first.kind === 'granted' && last.kind === 'releasing') {
      const hangs =
        cutOffMs === undefined ? 'never returns' : `has not returned ${byTheEnd(cutOffMs)}`
      const text = `the release of ${hold.client} ${hangs}`
      return { name: 'never-returns', way: 'never-returns', ...ownRequests(hold, 'release'), text }
    }
    if (first.kind !== 'acquiring' || last.kind !== 'crashed' || last.why === undefined)
      return undefined
    const stage = hold.releasingMs ? 'release' : hold.enteredMs === undefined ? 'acquire' : 'work'
    const text = `its own code ends the process of ${hold.client}: ${briefReason(last.why)}`
    return {
      name: 'ends-process',
      way: last.inBackground === true ? 'uncaught' : 'ends-process',
      ...ownRequests(hold, stage, last.atMs),
      text,
      declaration:
        stage === 'work' && facts.some((one) => one.atMs <= last.atMs && mayLose(one))
          ? ON_PURPOSE
          : undefined,
    }
  },
}
