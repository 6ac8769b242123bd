/** How the checkers judge a semaphore, which admits several holders at once. */

import type { Checker, Finding, Judgement, RunHeader, SharedHistory } from './checker.ts'
import { findLeakedPermit } from './leaked-permit.ts'
import { judgeStoreUsers } from './store-users.ts'
import { notOffered, untested } from './verdict.ts'

/** Guarantees that assume one holder, each with the reason. */
const NOT_OFFERED: Readonly<Record<string, string>> = {
  'exclusion/service': 'the servers of a semaphore may also list clients that it then refuses',
  fencing: 'the holders of a semaphore have no order',
  'lost-update': 'the holders of a semaphore may overwrite each other',
  starvation: 'it is not checked for a semaphore',
  availability: 'it is not checked for a semaphore',
}

const atEnd = (end: Judgement['end']): Judgement => ({ see() {}, end })

/** Starts a checker on a run of a semaphore. Nothing holds unless more clients competed than it has permits. */
export const startForSemaphore = (
  checker: Checker<string>,
  header: RunHeader,
  history: SharedHistory,
): Judgement => {
  const { guarantee } = checker
  const { permits = 1 } = header
  const why = NOT_OFFERED[guarantee]
  if (why !== undefined) return atEnd(() => notOffered(why))
  const judgement =
    guarantee === 'exclusion/effect'
      ? atEnd((end) => judgeStoreUsers(history, permits, end))
      : checker.start(header, history)
  const ifContended = (finding: Finding): Finding =>
    history.clients.began() === undefined && ['held', 'untested'].includes(finding.verdict)
      ? untested(
          `no more than ${permits} clients competed for ${permits} permits`,
          finding.measures,
        )
      : finding
  return {
    see: (event) => judgement.see(event),
    end(end) {
      const finding = judgement.end(end)
      const mayLeak = guarantee === 'deadlock-freedom' && finding.verdict !== 'violated'
      const leak = mayLeak ? findLeakedPermit(history.facts, header, end) : undefined
      return leak === undefined
        ? ifContended(finding)
        : { ...leak, measures: { ...finding.measures, ...leak.measures } }
    },
  }
}
