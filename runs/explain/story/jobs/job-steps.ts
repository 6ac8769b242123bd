/** The steps of jobs: a request with its result, a MULTI up to its EXEC, or one request to several servers. */

import type { FactOf, TraceEvent } from '#sim'
import { roundedDuration } from '../../../engine/plan/fault-words.ts'
import { receiverOf } from '../../../engine/plan/job-words.ts'
import { INVARIANT_NODE } from '../../../engine/plan/lock-setup.ts'
import { jobRequestsIn, onlyReads, shapeOfText } from '../../../engine/requests/job-requests.ts'
import type { JobRequest } from '../../../engine/requests/job-requests.ts'
import { nodesText } from '../../../engine/requests/nodes-text.ts'
import { PROMPT_MS } from '../sentences.ts'
import { resultText } from './result-text.ts'

export interface Step {
  readonly asked: FactOf<'job-asks'>
  readonly messages: readonly number[]
  readonly arrivedMs: number | undefined
  /** The reply of the server, or else the sending. Steps are in this order, which is that of their effects. */
  readonly event: TraceEvent
  readonly text: string
  readonly result: string
  /** What was unusual about its way: `sent 7.5 s earlier`. Empty if nothing was. */
  readonly remark: string
  /** Its tables, keys or host. */
  readonly touches: readonly string[]
  /** The name and the value of an id, which tell rows of one table apart. */
  readonly where: readonly string[]
  /** `takes` and `frees` are about a lock. `idle` is a refusal, or anything else that leaves a lock as it is. */
  readonly effect: 'reads' | 'writes' | 'takes' | 'frees' | 'idle'
  /** How often the job asked in a row, with the same result and no effect. */
  times: number
  untilMs: number
}

type Group = [JobRequest, ...JobRequest[]]

const eventOf = ({ answered, sent }: JobRequest) => (answered ?? sent) as TraceEvent
const isReplica = (node: string): boolean => /^database-[2-9]/.test(node)
const isMulti = ({ asked }: JobRequest): boolean => asked.text === 'MULTI'

const belongsTo = (group: Group, next: JobRequest): boolean => {
  const [first] = group
  const { to, text } = next.asked
  if (isMulti(first))
    return (
      to === first.asked.to &&
      !isMulti(next) &&
      !group.some(({ asked }) => /^(?:EXEC|DISCARD)$/.test(asked.text))
    )
  return (
    text === first.asked.text &&
    group.every(({ asked }) => asked.to !== to) &&
    Math.abs(eventOf(next).atMs - eventOf(first).atMs) < PROMPT_MS
  )
}

/** A library goes on when a majority has answered, so other requests may come between those of a group. */
const OPEN_GROUPS = 3

const groupsOf = (requests: readonly JobRequest[]): readonly Group[] => {
  const groups = new Map<string, Group[]>()
  for (const request of requests) {
    const own = groups.get(request.asked.hold) ?? []
    groups.set(request.asked.hold, own)
    const group = own.slice(-OPEN_GROUPS).findLast((one) => belongsTo(one, request))
    if (group === undefined) own.push([request])
    else group.push(request)
  }
  return [...groups.values()].flat()
}

/** What follows FROM may also be a function. */
const TABLES = /(?<=\b(?:into|(?<!for |do )update) )[\w.]+|(?<=\b(?:from|join) )[\w.]+(?![\w.(])/g

const touchedBy = ({ asked, sent }: JobRequest): readonly string[] => {
  const { statement, host, key, keys } = (sent?.body ?? {}) as Record<string, unknown>
  if (statement === undefined)
    return [host ?? key ?? keys ?? asked.text.split(' ')[1] ?? []].flat().map(String)
  return asked.text.toLowerCase().match(TABLES) ?? []
}

const WANTED_ID = /\bwhere \(*(\w*id) = ([^\s)]+)/i
const INSERTED_ID = /\((\w*id)\b[^()]*\) values \((\d+|'[^']*')[^()]*\)(?!,)/i

const resultOf = ({ asked, arrivedMs, answered }: JobRequest): string => {
  if (answered !== undefined) return resultText(answered.body, asked.text)
  return arrivedMs === undefined ? 'never arrives' : 'no reply'
}

const resultsOf = (group: Group): string =>
  [...new Set(group.map(resultOf))]
    .map((result) => {
      const servers = group.flatMap((one) =>
        resultOf(one) === result ? receiverOf(one.asked) : [],
      )
      return `${result} (${nodesText(servers.sort())})`
    })
    .join(', ')

const remarkOn = ({ sent, arrivedMs = 0, answered }: JobRequest): string => {
  if (answered === undefined) return ''
  const [lateMs, waitedMs] = [arrivedMs - (sent?.atMs ?? 0), answered.atMs - arrivedMs]
  if (lateMs >= PROMPT_MS) return `${roundedDuration(lateMs)} late`
  return waitedMs >= PROMPT_MS ? `waited ${roundedDuration(waitedMs)}` : ''
}

/** The replies with which a key got its TTL or was removed. The fact follows the reply. */
const keyChangesIn = (events: readonly TraceEvent[]) => {
  const changes = new Map<TraceEvent | undefined, 'takes' | 'frees'>()
  let reply: TraceEvent | undefined
  for (const event of events) {
    if (event.kind === 'reply-sent') reply = event
    else if (event.kind === 'key-leased') changes.set(reply, 'takes')
    else if (event.kind === 'key-ended' && event.cause === 'request') changes.set(reply, 'frees')
  }
  return changes
}

const effectOnData = (text: string, result: string): Step['effect'] => {
  if (/^(?:error|never arrives|no reply)/.test(result)) return 'idle'
  if (/advisory_unlock/i.test(text)) return 'frees'
  if (/advisory_\w*lock/i.test(text)) return result === 'false' ? 'idle' : 'takes'
  if (onlyReads({ text })) return 'reads'
  return result === '0 rows' || (/^(?:null|0)$/.test(result) && /^EVAL|NX\b/i.test(text))
    ? 'idle'
    : 'writes'
}

/** Counts the turns of a job that polls in the steps of its first turn. */
const withoutPolls = (steps: readonly Step[]): readonly Step[] => {
  const turn = new Map<string, Step>()
  return steps.filter((step) => {
    const { asked, effect, text, touches, where, result, remark } = step
    const key = [
      asked.hold,
      effect === 'idle' ? shapeOfText(step) : text,
      touches,
      where,
      result,
      remark,
    ].join()
    const first = turn.get(key)
    if (effect !== 'idle' && effect !== 'reads') turn.clear()
    else if (first === undefined) turn.set(key, step)
    else {
      first.times++
      first.untilMs = step.untilMs
      return false
    }
    return true
  })
}

/** The steps of a full trace, job by job. */
export const stepsOf = (events: readonly TraceEvent[]): readonly Step[] => {
  const { actedUntilMs = Infinity } = events.findLast((one) => one.kind === 'data-checked') ?? {}
  const requests = jobRequestsIn(events).filter(({ sent }) => sent && sent.atMs < actedUntilMs)
  const changes = keyChangesIn(events)
  const judged = requests.filter(({ asked }) => asked.node === INVARIANT_NODE).flatMap(touchedBy)
  const locks = new Set(
    events.flatMap((one) =>
      one.kind === 'key-leased' && !judged.includes(one.key) ? one.key : [],
    ),
  )
  const hasSeveral = requests.some(({ asked }) => asked.to === 'redis-2')
  const replicas = new Set(requests.map(({ asked }) => asked.to).filter(isReplica))
  const stepOf = (group: Group): Step => {
    const [first] = group
    const { asked } = first
    const last = isMulti(first) ? (group.at(-1) as JobRequest) : first
    const text = isMulti(first) ? group.map((one) => one.asked.text).join('; ') : asked.text
    const result =
      last === first && hasSeveral && asked.to.startsWith('redis')
        ? resultsOf(group)
        : resultOf(last)
    const touches = [...new Set(group.flatMap(touchedBy))]
    const [change] = group.flatMap(({ answered }) => (answered && changes.get(answered)) ?? [])
    const isOfLock = touches.length > 0 && touches.every((name) => locks.has(name))
    const event = eventOf(last)
    return {
      asked,
      messages: group.flatMap(({ sent }) => sent?.message ?? []),
      arrivedMs: last.arrivedMs,
      event,
      text,
      result,
      remark:
        remarkOn(last) ||
        (isReplica(asked.to) ? `replica${replicas.size > 1 ? ` ${asked.to}` : ''}` : ''),
      touches,
      where: (/^insert/i.test(text) ? INSERTED_ID : WANTED_ID).exec(text)?.slice(1) ?? [],
      effect: isOfLock ? (change ?? 'idle') : effectOnData(text, result),
      times: 1,
      untilMs: event.atMs,
    }
  }
  return withoutPolls(groupsOf(requests).map(stepOf))
}
