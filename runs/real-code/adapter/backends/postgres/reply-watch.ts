/** Follows the replies of PostgreSQL through one run: the errors of each job, and the intended differences that the code meets. */

import type { Caveat, ReplyWatch } from '#algorithms'
import type { IntendedDifference, SqlReply, SqlRequest } from '#sim'
import { briefRequest } from '../../../../engine/plan/job-words.ts'
import { isClient } from '../../../../engine/plan/lock-setup.ts'
import { shapeOfText } from '../../../../engine/requests/job-requests.ts'
import { sqlText } from '../../../../engine/requests/sql-text.ts'
import { JobLog } from './job-log.ts'
import { MergedHosts } from './read-replicas.ts'

const DIFFERENCES: Readonly<Record<IntendedDifference, string>> = {
  'repeated-limit':
    'PostgreSQL may run the subquery with LIMIT … FOR UPDATE more than once, and then changes more rows than the limit; locksim runs it once. Move it into a WITH, or use = instead of IN for one row',
  'unused-locks':
    'PostgreSQL may lock only those rows of the subquery that its join reads; locksim has also locked rows that the statement does not change. If you rely on these locks, take them in a separate statement',
  'stale-partner':
    'a row changed while this statement waited for it. PostgreSQL may then check EXISTS, IN or LATERAL with other values than locksim. Lock the row in a separate statement first',
  'lock-in-condition':
    'PostgreSQL may take the advisory lock in WHERE for more rows than locksim, even for rows that it does not return. Select the rows in a WITH with LIMIT, and lock outside of it',
  collation:
    'locksim sorts these strings by their code, but PostgreSQL with a collation such as en_US locks the rows in another order. That can deadlock with code that sorts them itself. Let all jobs lock them with this ORDER BY',
  'applied-at-once':
    'a synchronous replica of locksim shows each commit at once. A real one does so only with synchronous_commit = remote_apply; without that, test with replication=asynchronous',
}

export const watchReplies = (
  readReplicas: readonly string[] | undefined,
  mask: (text: string) => string,
): ReplyWatch => {
  const logs = new Map<string, JobLog>()
  const met = new Map<string, Caveat>()
  const hosts = new MergedHosts(readReplicas)
  const oneLine = (statement: string): string =>
    sqlText({ kind: 'query', statement: mask(statement) })
  return {
    see({ body, origin, connection, source }, reply) {
      const request = body as SqlRequest
      if (!reply.ok || !isClient(connection.client)) return
      hosts.see(connection, request, reply.value as SqlReply)
      if (request.kind !== 'query') return
      const [{ statement }, answered] = [request, reply.value as SqlReply]
      const log = logs.get(origin.hold) ?? new JobLog()
      logs.set(origin.hold, log)
      log.add(connection, request, answered)
      for (const name of answered.differences ?? []) {
        const key = `${name} ${shapeOfText({ text: mask(statement) })}`
        if (met.has(key)) continue
        const quoted = `"${briefRequest(oneLine(statement))}"`
        met.set(key, {
          key,
          text: `${source === undefined ? quoted : `${source}, ${quoted}`}: ${DIFFERENCES[name]}`,
        })
      }
    },
    errorsOf(hold, thrown) {
      const log = logs.get(hold)
      const codes = log?.codes ?? []
      const deadlock = log?.openDeadlock(thrown)?.map((wait) => ({
        ...wait,
        statement: oneLine(wait.statement),
      }))
      return { ...(codes.length > 0 && { codes: [...codes] }), ...(deadlock && { deadlock }) }
    },
    caveats: () => [
      ...hosts.caveats().map(({ key, text }) => ({ key, text: mask(text) })),
      ...met.values(),
    ],
  }
}
