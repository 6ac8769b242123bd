/** Explains in one message why an operation does not work with one job and no fault. */

import { unendedText } from '#checkers'
import { backendAdvice, backendAt } from '../../../user-code/modules/other-backends.ts'
import { jobsIn } from '../../../engine/requests/job-requests.ts'
import type { CalmResult } from '../calm-run.ts'
import type { RealLock } from '../real-lock.ts'
import { tracedJobs } from './advice/failed-jobs.ts'
import { lostMicroseconds } from './advice/old-values.ts'

/** What the invariant of `new --job` throws. */
export const UNWRITTEN = 'the invariant is not written yet'

/** How its error begins for a service that the user has to pass. */
export const UNBUILT = 'replace missing('

const HOW_TO_WRITE = `${UNWRITTEN}; at the TODO in \`invariant\`, read your data, and set \`booked\` to the number of jobs that took effect`

const failureIn = ({ events }: CalmResult): string | undefined => {
  const [job] = jobsIn(events)
  const prepared = events.find((one) => one.kind === 'data-prepared')
  const checked = events.find((one) => one.kind === 'data-checked')
  const [exit] = events.flatMap((one) => (one.kind === 'crashed' && one.why) || [])
  const unfinished = exit === undefined ? 'did not return' : `ended its process (${exit})`
  if (prepared === undefined) return `setup ${unfinished}`
  if (prepared.why !== undefined) return `setup threw: ${prepared.why}`
  if (job?.endedMs === undefined || exit?.includes(UNBUILT) === true) return `the job ${unfinished}`
  if (!job.hasReturned) return `the job threw: ${job.text}`
  if (job.requests.length === 0)
    return 'the job sent no request to Redis, PostgreSQL or a service; does it call your function?'
  const unended = events.find((one) => one.kind === 'invariant-unended')
  if (unended !== undefined) return unendedText(unended)
  if (checked === undefined) return `the invariant ${unfinished}`
  return checked.why === undefined || checked.why === UNWRITTEN
    ? undefined
    : `the invariant failed: ${checked.why}\nIt runs in a new process, so it sees only the data of servers and HTTP stubs, and its argument \`jobs\``
}

/** What the requests show to be wrong in the code itself, and not in its module. */
const defectsIn = ({ events }: CalmResult): readonly string[] =>
  [...lostMicroseconds({ jobs: tracedJobs(events) })].slice(0, 1).map(({ text }) => text)

/** Undefined if it works, or if only the invariant is left to write. */
export const whyFailing = ({ backends }: RealLock, calm: CalmResult): string | undefined => {
  const failure = failureIn(calm)
  if (failure === undefined) return undefined
  const [missing] = Object.values(backends).flatMap((one) => one.missingIn?.(calm.events) ?? [])
  const others = calm.endpoints.redis.flatMap((endpoint) => {
    const backend = backendAt(endpoint)
    return backend ? `${endpoint} is the port of ${backend.name}. ${backendAdvice(backend)}` : []
  })
  return (
    missing ?? [`with one job and no fault, ${failure}`, ...defectsIn(calm), ...others].join('\n')
  )
}

/** Undefined if it works, or if a known defect violates its invariant: runs then report that. */
export const whyUnfit = (lock: RealLock, calm: CalmResult): string | undefined => {
  const why = whyFailing(lock, calm)
  const wrong = calm.events.find((one) => one.kind === 'data-checked')?.why
  if (wrong !== UNWRITTEN)
    return wrong !== undefined && defectsIn(calm).length > 0 ? undefined : why
  return why === undefined ? HOW_TO_WRITE : `${HOW_TO_WRITE}\nAlso, ${why}`
}
