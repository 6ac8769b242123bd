/** Chooses the requests that show how a rule was broken. */

import type { Breach, Ending } from '../endings/endings.ts'
import { hasReply } from './traced-requests.ts'
import type { TracedRequest } from './traced-requests.ts'

/** One request, or the same one to several servers, and how often it was sent in all. */
export interface RequestGroup {
  readonly volley: readonly [TracedRequest, ...TracedRequest[]]
  readonly times: number
}

/** What a request did to the lock on its server. */
export const effectOf = ({ before, after }: TracedRequest) => {
  if (before?.hold !== after?.hold) return after === undefined ? 'frees' : 'takes'
  const [was = 0, is = 0] = [before?.untilMs, after?.untilMs]
  if (was === is) return 'none'
  return is > was ? 'prolongs' : 'shortens'
}

/** Joins the requests to several servers, and counts those that repeat with the same result. */
const grouped = (requests: readonly TracedRequest[]): readonly RequestGroup[] => {
  const volleys: [TracedRequest, ...TracedRequest[]][] = []
  for (const request of requests) {
    const last = volleys.at(-1)
    const isSame = last?.every(({ shape, to }) => shape === request.shape && to !== request.to)
    if (isSame === true) last?.push(request)
    else volleys.push([request])
  }
  const groups = new Map<string, RequestGroup>()
  for (const volley of volleys) {
    const key = volley
      .map((one) => [
        one.shape,
        one.reply?.replace(/\d{3,}/, ''),
        effectOf(one),
        one.before === undefined,
      ])
      .join()
    const { volley: first = volley, times = 0 } = groups.get(key) ?? {}
    groups.set(key, { volley: first, times: times + 1 })
  }
  return [...groups.values()]
}

const OF_CALL_MAX = 3

const isCleanUp = ({ shape }: TracedRequest): boolean => /^query \s*(?:begin|rollback)/i.test(shape)

/** The requests of the stage that broke the rule. If it has sent none in time, those that came next. */
const ofBreach = (requests: readonly TracedRequest[], breach: Breach): readonly RequestGroup[] => {
  const { hold, stage, atMs = Infinity } = breach
  const own = requests.filter((one) => one.hold === hold)
  const ofStage = own.filter(
    (one) =>
      one.stage === stage ||
      (one.stage === 'idle' && (stage === 'acquire' || effectOf(one) !== 'none')),
  )
  const inTime = grouped(ofStage.filter((one) => one.atMs <= atMs))
  const telling =
    inTime.length > OF_CALL_MAX ? inTime.filter(({ volley }) => !isCleanUp(volley[0])) : inTime
  if (telling.length > 0) return telling.slice(-OF_CALL_MAX)
  const taking = grouped(own.filter((one) => one.stage === 'acquire')).slice(-OF_CALL_MAX)
  return [...taking, ...grouped(stage === 'acquire' ? own : ofStage).slice(0, 1)]
}

/** The last requests of a client that waits: a refusal or an error that repeats. */
const ofWaiter = (requests: readonly TracedRequest[], client: string): readonly RequestGroup[] =>
  grouped(requests.filter((one) => one.client === client && one.stage === 'acquire'))
    .filter(
      (one, _index, all) =>
        all.findLast(({ volley }) => volley[0].shape === one.volley[0].shape) === one,
    )
    .slice(-OF_CALL_MAX)

/** The last request of each other client, if that has left something behind or got no reply. */
const ofOthers = (requests: readonly TracedRequest[], waiter: string): readonly RequestGroup[] =>
  [...new Set(requests.map(({ client }) => client))]
    .flatMap((client) => {
      const last = grouped(requests.filter((one) => one.client === client)).at(-1)
      const isOpen = last?.volley.some((one) => !hasReply(one) || effectOf(one) === 'takes')
      return client !== waiter && last !== undefined && isOpen === true ? last : []
    })
    .slice(0, 1)

/** The deciding requests of a defect. `waiter` is the client that did not get in, if that is the harm. */
export const decidingRequests = (
  requests: readonly TracedRequest[],
  { client, rule }: Ending,
  breach: Breach,
  waiter: string | undefined,
): readonly RequestGroup[] => {
  const { atMs = Infinity } = breach
  const past = requests.filter((one) => one.atMs <= atMs)
  const changes = past.filter(
    (one) => effectOf(one) !== 'none' && (one.handledMs ?? Infinity) <= atMs,
  )
  const waiting = waiter === undefined ? [] : ofWaiter(past, waiter)
  if (client === undefined && waiter !== undefined) return [...ofOthers(past, waiter), ...waiting]
  const last = changes.findLast(({ before }) => before?.client === client)
  const isByOther = last !== undefined && last.client !== client && waiter === undefined
  const own = ofBreach(requests, breach)
  // A renewal may be sent after the release has begun, and so belong to another stage.
  const isQuoted = own.some(
    ({ volley: [one] }) => one.hold === last?.hold && one.shape === last.shape,
  )
  const all = [
    ...own,
    ...(isByOther && !isQuoted ? grouped([last]) : []),
    ...(rule === 'dead-holder' ? waiting.slice(-1) : []),
  ]
  return all.filter((one) => all.find(({ volley }) => volley[0] === one.volley[0]) === one)
}
