/** Replays a recording on a simulated primary and its standby. */

import type { PeerBody } from '../../../../sim/services/sql/replication.ts'
import { smallPostgres } from '../../../support/helpers/small-postgres.ts'
import { compareAnswers } from '../comparison.ts'
import type { Difference } from '../comparison.ts'
import { commandOf, isFatal, OWNER, TABLES } from './steps.ts'
import type { Recording, Seen } from './steps.ts'

export const replay = (recording: Recording): Difference | undefined => {
  const inFlight: (readonly [to: number, body: PeerBody])[] = []
  const serverAt = (index: number) =>
    smallPostgres(
      TABLES,
      { replication: 'synchronous' },
      {
        index,
        size: 2,
        send: (to, body) => void inFlight.push([to, body as PeerBody]),
      },
    )
  const servers = [serverAt(0), serverAt(1)] as const
  const [primary, standby] = servers
  const sessionOf = (name: 'a' | 'b') => ({
    name,
    pid: primary[name]('SELECT pg_backend_pid()'),
    reply: (): string => '',
  })
  const sessions = [sessionOf('a'), sessionOf('b')] as const
  const answerOf = ({ name, reply }: (typeof sessions)[number]): string => {
    const [word = ''] = reply().split(' ')
    return isFatal(word) || (word === 'waits' && primary.closed.includes(name)) ? 'closed' : word
  }
  let isStopped = false
  let nowMs = 0
  const deliver = (): void => {
    for (let next = inFlight.shift(); next !== undefined; next = inFlight.shift()) {
      const [to, body] = next
      servers[to]?.receive(1 - to, body)
    }
  }
  for (const [index, step] of recording.entries()) {
    if ('standby' in step) isStopped = step.standby === 'stops'
    else if ('passMs' in step) primary.at((nowMs += step.passMs))
    else {
      const session = sessions[step.client]
      if ('sql' in step) session.reply = primary[session.name].start(step.sql)
      else primary.c(`SELECT ${step.signal}(${session.pid})`)
    }
    if (!isStopped) deliver()
    const seen: Seen = {
      answers: sessions.map(answerOf),
      primary: primary.c(OWNER),
      standby: standby.c(OWNER),
    }
    const difference = compareAnswers(index, commandOf(step), step.seen, seen)
    if (difference !== undefined) return difference
  }
  return undefined
}
