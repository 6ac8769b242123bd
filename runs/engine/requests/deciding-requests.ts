/** Chooses the requests that show how a rule was broken. */

import type { Breach, Ending } from '../endings/endings.ts'
import type { ForeignChange } from '../endings/rules/rule.ts'
import type { LoggedRequest, RequestLog } from './request-log.ts'
import { hasReply } from './traced-requests.ts'
import type { TracedRequest } from './traced-requests.ts'

/** One request, or the same one to several servers. */
type Volley = readonly [LoggedRequest, ...LoggedRequest[]]

/** A volley, and those that repeat it with the same result. */
export interface RequestGroup {
  readonly volley: Volley
  readonly repeats: readonly Volley[]
}

/** What a request did to the lock on its server. */
export const effectOf = ({ before, after }: TracedRequest) => {
  if (before?.hold !== after?.hold) return after === undefined ? 'frees' : 'takes'
  const [was = 0, is = 0] = [before?.untilMs, after?.untilMs]
  if (was === is) return 'none'
  return is > was ? 'prolongs' : 'shortens'
}

/** Joins the requests to several servers, and counts those that repeat with the same result. */
export const grouped = (requests: readonly LoggedRequest[]): readonly RequestGroup[] => {
  const volleys: [LoggedRequest, ...LoggedRequest[]][] = []
  for (const request of requests) {
    const last = volleys.at(-1)
    const isSame = last?.every(
      ({ shape, to, hold }) =>
        shape === request.shape && hold === request.hold && to !== request.to,
    )
    if (isSame === true) last?.push(request)
    else volleys.push([request])
  }
  const groups = new Map<string, { volley: Volley; repeats: Volley[] }>()
  for (const volley of volleys) {
    const key = volley
      .map((one) => [
        one.shape,
        one.reply?.replace(/\d{3,}/, ''),
        effectOf(one),
        one.before && one.before.hold === one.hold,
        one.targets,
        one.client,
      ])
      .join()
    const group = groups.get(key)
    if (group === undefined) groups.set(key, { volley, repeats: [] })
    else group.repeats.push(volley)
  }
  return [...groups.values()]
}

/** Whether a request only begins, ends or prepares others. */
export const isFraming = ({ verb, store, reply }: LoggedRequest): boolean =>
  /^(?:BEGIN|START|COMMIT|ROLLBACK|PREPARE|MULTI|UNWATCH|CONNECT)$/i.test(verb) ||
  (store === 'sql' ? verb === 'SET' : reply === 'QUEUED')

/** The effect of a transaction shows at its COMMIT, but belongs to its last write. */
export const writerOf = ({ requests }: RequestLog, request: LoggedRequest): LoggedRequest =>
  (request.verb.toUpperCase() === 'COMMIT' &&
    requests.findLast(
      ({ connection, hold, sent, accesses }) =>
        connection === request.connection &&
        hold === request.hold &&
        sent.index < request.sent.index &&
        accesses.length > 0,
    )) ||
  request

/** The request that has ended or renewed a grant. A follower answers after its leader has made the change. */
export const requestBehindChange = ({ requests, indexOf }: RequestLog, change: ForeignChange) => {
  const at = indexOf(change)
  const distance = ({ done }: LoggedRequest): number =>
    done.index < at ? at - done.index : done.index
  const sent = requests
    .filter(({ client, sent: { index } }) => client === change.by?.client && index < at)
    .toSorted((one, other) => distance(one) - distance(other))
  return (
    sent.find((one) => one.done.atMs === change.atMs) ??
    sent.find((one) => one.before?.hold === change.hold && effectOf(one) !== 'none')
  )
}

const OF_CALL_MAX = 4
const OF_STATE_MAX = 6

/** Any request may have led to a state, whether or not it has changed the holder. Of a client's polls, the last is enough. */
const ofState = (past: readonly LoggedRequest[]): readonly RequestGroup[] => {
  const keyOf = (one: LoggedRequest) => [one.client, one.line, one.reply, effectOf(one)].join()
  const groups = grouped(past)
  const last = new Map(groups.map((group) => [keyOf(group.volley[0]), group]))
  return groups
    .filter((group) => {
      const [first] = group.volley
      return effectOf(first) !== 'none' || last.get(keyOf(first)) === group
    })
    .slice(-OF_STATE_MAX)
}

const isCleanUp = ({ verb, reply }: LoggedRequest): boolean =>
  /^(?:BEGIN|ROLLBACK|MULTI)$/i.test(verb) || reply === 'QUEUED'

/** Without the first try of a request that lacked its parent node, and what the client did about that. */
const sinceLastTry = (requests: readonly LoggedRequest[]): readonly LoggedRequest[] => {
  const again = requests.findLastIndex(
    (one, at) =>
      one.result === 'done' &&
      requests
        .slice(0, at)
        .some(
          ({ line, verb, reply }) => line === one.line && verb === one.verb && reply === 'NONODE',
        ),
  )
  return requests.slice(Math.max(0, again))
}

/** The requests of the stage that broke the rule. If it has sent none in time, those that came next. */
const ofBreach = (requests: readonly LoggedRequest[], breach: Breach): readonly RequestGroup[] => {
  const { hold, stage, atMs = Infinity } = breach
  const own = requests.filter((one) => one.hold === hold)
  const ofStage = own.filter(
    (one) =>
      one.stage === stage ||
      (one.stage === 'idle' && (stage === 'acquire' || effectOf(one) !== 'none')),
  )
  const inTime = grouped(sinceLastTry(ofStage.filter((one) => one.atMs <= atMs)))
  const telling =
    inTime.length > OF_CALL_MAX ? inTime.filter(({ volley }) => !isCleanUp(volley[0])) : inTime
  if (telling.length > 0) return telling.slice(-OF_CALL_MAX)
  const taking = grouped(own.filter((one) => one.stage === 'acquire')).slice(-OF_CALL_MAX)
  return [...taking, ...grouped(stage === 'acquire' ? own : ofStage).slice(0, 1)]
}

/** The last requests of a client that waits: a refusal or an error that repeats. */
const ofWaiter = (requests: readonly LoggedRequest[], client: string): readonly RequestGroup[] =>
  grouped(
    requests.filter(
      (one) =>
        one.client === client &&
        one.stage === 'acquire' &&
        (one.verb !== 'CONNECT' || one.result !== 'done'),
    ),
  )
    .filter(
      (one, _index, all) =>
        all.findLast(({ volley }) => volley[0].shape === one.volley[0].shape) === one,
    )
    .slice(-OF_CALL_MAX)

/** The last request of each other client, if that has left something behind or got no reply. */
const ofOthers = (requests: readonly LoggedRequest[], waiter: string): readonly RequestGroup[] =>
  [...new Set(requests.map(({ client }) => client))]
    .flatMap((client) => {
      const last = grouped(requests.filter((one) => one.client === client)).at(-1)
      const isOpen = last?.volley.some((one) => !hasReply(one) || effectOf(one) === 'takes')
      return client !== waiter && last !== undefined && isOpen === true ? last : []
    })
    .slice(0, 1)

/** The deciding requests of a defect. `waiter` is the client that did not get in, if that is the harm. */
export const decidingRequests = (
  requests: readonly LoggedRequest[],
  { client, rule }: Ending,
  breach: Breach,
  waiter: string | undefined,
): readonly RequestGroup[] => {
  const { atMs = Infinity } = breach
  const past = requests.filter((one) => one.atMs <= atMs)
  if (rule === 'keeps-invariant') return ofState(past)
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

/** Adds requests to the groups, each with the rest of its volley. A group that has one of them ends with it. */
export const withRequests = (
  { requests }: RequestLog,
  groups: readonly RequestGroup[],
  added: readonly LoggedRequest[],
): readonly RequestGroup[] =>
  added.reduce((all, request) => {
    const placeIn = ({ volley, repeats }: RequestGroup) =>
      [volley, ...repeats].findIndex((one) => one.includes(request))
    if (all.some((group) => placeIn(group) >= 0))
      return all.map((group) =>
        placeIn(group) < 0 ? group : { ...group, repeats: group.repeats.slice(0, placeIn(group)) },
      )
    const { hold, shape, atMs, to } = request
    const others = requests.filter(
      (one) => one.hold === hold && one.shape === shape && one.atMs === atMs && one.to !== to,
    )
    const volley = [request, ...others].sort((one, other) => one.sent.index - other.sent.index)
    return [...all, ...grouped(volley)]
  }, groups)
