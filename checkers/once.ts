/** once: the work for each due time is not completed twice, and not missed while a client could do it. */

import type { FactEvent, FactOf } from '#sim'
import { defineChecker } from './checker.ts'
import type { DueTimes, Finding, RunEnd, RunHeader, Witness } from './checker.ts'
import { held, inconclusive, inTraceOrder, notOffered, untested, violated } from './verdict.ts'
import { countOf, inMs, numeral } from './words.ts'

/** An attempt that got the lock. It may count for any due time from the one that it asked for to the one at its grant. */
interface Work {
  readonly granted: FactOf<'granted'>
  readonly firstMs: number
  readonly lastMs: number
  releasing?: FactEvent
  /** The end of its release, or of its process. */
  endMs?: number
  /** Whether the client did not write, or does not know. */
  hasFailed?: boolean
  isWritten?: boolean
}

/** One due time at one client, with its last attempt. */
interface Turn {
  readonly due: FactOf<'due'>
  asked?: FactEvent
  denied?: FactEvent | undefined
  /** When the client turned to the next due time, finished, or went down. */
  endMs?: number
  isCutShort?: boolean
}

/** One client. */
interface ClientSchedule {
  readonly turns: Turn[]
  /** Its last attempt and release, until they return. */
  pending?: FactEvent | undefined
  isDown?: boolean
  isFinished?: boolean
}

interface Schedule {
  readonly works: ReadonlyMap<string, Work>
  readonly schedules: ReadonlyMap<string, ClientSchedule>
}

const readSchedule = (facts: readonly FactEvent[]): Schedule => {
  const works = new Map<string, Work>()
  const schedules = new Map<string, ClientSchedule>()
  const turnOfHold = new Map<string, Turn | undefined>()
  for (const event of facts) {
    const { kind, node, atMs } = event
    if (kind === 'due' && !schedules.has(node)) schedules.set(node, { turns: [] })
    const work = 'hold' in event ? works.get(event.hold) : undefined
    if (kind === 'store-written' && work !== undefined) work.isWritten = true
    const schedule = schedules.get(node)
    if (schedule === undefined) continue
    const latest = schedule.turns.at(-1)
    if (latest !== undefined && ['due', 'finished', 'stopping', 'crashed'].includes(kind)) {
      latest.isCutShort ??= kind === 'stopping' || kind === 'crashed'
      latest.endMs ??= atMs
    }
    switch (event.kind) {
      case 'due':
        schedule.turns.push({ due: event })
        break
      case 'acquiring': {
        const turn = schedule.turns.findLast(({ due }) => due.dueMs === event.dueMs)
        turnOfHold.set(event.hold, turn && Object.assign(turn, { asked: event, denied: undefined }))
        schedule.pending = event
        break
      }
      case 'denied':
        Object.assign(turnOfHold.get(event.hold) ?? {}, { denied: event })
        schedule.pending = undefined
        break
      case 'granted': {
        const times = [turnOfHold.get(event.hold)?.due.dueMs ?? 0, event.dueMs ?? 0]
        const [firstMs, lastMs] = [Math.min(...times), Math.max(...times)]
        works.set(event.hold, { granted: event, firstMs, lastMs })
        schedule.pending = undefined
        break
      }
      case 'read-failed':
      case 'write-skipped':
      case 'write-refused':
      case 'write-unknown':
        if (work !== undefined) work.hasFailed = true
        break
      case 'releasing':
        if (work !== undefined) work.releasing = event
        schedule.pending = event
        break
      case 'released':
        if (work !== undefined) work.endMs = atMs
        schedule.pending = undefined
        break
      case 'crashed':
        for (const one of works.values()) if (one.granted.node === node) one.endMs ??= atMs
        Object.assign(schedule, { isDown: true, pending: undefined })
        break
      case 'restarted':
        schedule.isDown = false
        break
      case 'finished':
        schedule.isFinished = true
        break
      default:
    }
  }
  return { works, schedules }
}

/** Gives each work the first of its due times that no other work has. Returns these, and the works that are left over. */
const match = (works: readonly Work[], dueTimesOf: (work: Work) => Iterable<number>) => {
  const taken = new Map<number, Work>()
  const spare: Work[] = []
  const firstFree = (work: Work): number | undefined => {
    for (const dueMs of dueTimesOf(work)) if (!taken.has(dueMs)) return dueMs
    return undefined
  }
  for (const work of works.toSorted((one, other) => one.lastMs - other.lastMs)) {
    const dueMs = firstFree(work)
    if (dueMs === undefined) spare.push(work)
    else taken.set(dueMs, work)
  }
  return { taken, spare }
}

/** The due times that a work may count for. In an edited trace, they can be so large that adding the interval changes nothing. */
function* dueTimesIn({ firstMs, lastMs }: Work, everyMs: number): Generator<number, void, void> {
  for (let dueMs = firstMs; dueMs <= lastMs; dueMs += everyMs) {
    yield dueMs
    if (dueMs + everyMs <= dueMs) return
  }
}

/** Whether a fault held up a client, or came between it and the servers, at some time in a period. */
type IsHindered = (client: string, fromMs: number, toMs: number) => boolean

const watchHindrances = (header: RunHeader, facts: readonly FactEvent[]): IsHindered => {
  const { clients, servers, due } = header
  const spans = facts.flatMap((began) => {
    const reach = began.kind === 'fault-began' ? due?.hindrances[began.fault] : undefined
    if (began.kind !== 'fault-began' || reach === undefined) return []
    const { nodes, isMomentary, lingersMs } = reach
    const isOver = (one: FactEvent): boolean =>
      (one.kind === 'fault-ended' && one.fault === began.fault) ||
      (one.kind === 'promoted' && one.atMs >= began.atMs && nodes.join() === one.insteadOf)
    const endMs = isMomentary ? began.atMs : (facts.find(isOver)?.atMs ?? Infinity)
    return [{ nodes, fromMs: began.atMs, toMs: endMs + lingersMs }]
  })
  const touches = (nodes: readonly string[], client: string): boolean =>
    nodes.some((node) => servers.includes(node))
      ? nodes.includes(client) || !nodes.some((node) => clients.includes(node))
      : nodes.length === 1 && due?.processOf(nodes[0] as string) === due?.processOf(client)
  return (client, fromMs, toMs) =>
    spans.some((span) => span.fromMs <= toMs && span.toMs >= fromMs && touches(span.nodes, client))
}

/** The turns that show that a client could have done the work, by due time, and the due times that may still be begun. */
const findChances = (
  { works, schedules }: Schedule,
  header: RunHeader,
  isHindered: IsHindered,
  end: RunEnd,
) => {
  const hangs = (client: string, { pending }: ClientSchedule): boolean => {
    const sinceMs = end.idle === true ? end.atMs : end.atMs - header.progressWithinMs
    return (
      pending !== undefined && pending.atMs <= sinceMs && !isHindered(client, sinceMs, Infinity)
    )
  }
  // A client whose clock is ahead may have had a due time before the run began. One that is behind may have it after the run.
  const hasPassed = (client: string, schedule: ClientSchedule, dueMs: number): boolean => {
    const { turns, pending, isDown = false, isFinished = false } = schedule
    const [firstMs = 0, latestMs = 0] = [turns[0]?.due.dueMs, turns.at(-1)?.due.dueMs]
    if (firstMs > dueMs || isDown) return firstMs <= dueMs
    if (isFinished || hangs(client, schedule)) return latestMs >= dueMs
    return latestMs > dueMs && (pending?.kind !== 'acquiring' || (pending.dueMs ?? 0) > dueMs)
  }
  const wasAble = ({ due, asked = due, denied, endMs = end.atMs, isCutShort }: Turn): boolean => {
    const isAnswered = denied !== undefined && header.due?.asksAgain === false
    const toMs = isAnswered ? denied.atMs : Math.max(endMs, denied?.atMs ?? asked.atMs)
    const isGoingOn = ({ granted, endMs: workEndMs, releasing }: Work): boolean =>
      granted.atMs <= toMs && (workEndMs ?? releasing?.atMs ?? Infinity) >= asked.atMs
    return (
      (isAnswered || isCutShort !== true) &&
      !isHindered(due.node, asked.atMs, toMs) &&
      ![...works.values()].some(isGoingOn)
    )
  }
  const all = [...schedules]
  // Most due times have a hold that can count for no other one.
  const served = new Set(
    [...works.values()].flatMap(({ firstMs, lastMs }) => (firstMs === lastMs ? [firstMs] : [])),
  )
  const chances = new Map<number, Turn>()
  const open = new Set<number>()
  for (const turn of all.flatMap(([, { turns }]) => turns)) {
    const { dueMs } = turn.due
    if (chances.has(dueMs)) continue
    if (!all.every(([client, schedule]) => hasPassed(client, schedule, dueMs))) open.add(dueMs)
    else if (!served.has(dueMs) && wasAble(turn)) chances.set(dueMs, turn)
  }
  return { chances, open }
}

const explainTwice = (facts: readonly FactEvent[], dueMs: number, both: Work[]): Witness => {
  both.sort((one, other) => one.granted.atMs - other.granted.atMs)
  const [first, second] = both.map(({ granted }) => granted.node)
  const who = first === second ? `${first} did` : `${first} and ${second} both did`
  return {
    events: inTraceOrder(
      facts,
      both.flatMap(({ granted, releasing }) => [granted, releasing]),
    ),
    proof: [
      ...both.map(
        ({ granted: { node, atMs }, releasing }) =>
          `${node} got the lock at ${inMs(atMs)}, and completed the work at ${inMs(releasing?.atMs ?? 0)}.`,
      ),
      `${who} the work that was due at ${inMs(dueMs)}${first === second ? ' twice' : ''}.`,
    ],
  }
}

/** The attempts of so many other clients are part of a witness. */
const OTHERS_MAX = 2

const explainMissed = (
  facts: readonly FactEvent[],
  turn: Turn,
  turns: readonly Turn[],
): Witness => {
  const { due, asked, denied } = turn
  const { node, atMs, dueMs } = due
  const outcome =
    denied !== undefined
      ? `was refused the lock at ${inMs(denied.atMs)}`
      : asked === undefined
        ? 'still waited for an earlier request'
        : `asked for the lock at ${inMs(asked.atMs)} and got no answer in time`
  const earlier = facts.findLast((one) => one.node === node && one.atMs < atMs)
  const others = turns.filter((one) => one !== turn && one.due.dueMs === dueMs).slice(0, OTHERS_MAX)
  return {
    events: inTraceOrder(facts, [due, asked ?? earlier, ...others.map((one) => one.asked)]),
    proof: [
      `The work was due for ${node} at ${inMs(atMs)}, and it ${outcome}.`,
      'It was up, no fault kept it from the servers, and no client was working.',
      `No client began the work that was due at ${inMs(dueMs)}.`,
    ],
  }
}

const isCompleted = ({ releasing, hasFailed = false, isWritten = false }: Work): boolean =>
  releasing !== undefined && (isWritten || !hasFailed)

const checkOnce = (
  header: RunHeader,
  { everyMs }: DueTimes,
  facts: readonly FactEvent[],
  end: RunEnd,
): Finding => {
  const schedule = readSchedule(facts)
  const begun = [...schedule.works.values()]
  const { taken: done, spare } = match(begun.filter(isCompleted), (work) =>
    dueTimesIn(work, everyMs),
  )
  const { chances, open } = findChances(schedule, header, watchHindrances(header, facts), end)
  const wanted = [...chances.keys()].sort((one, other) => one - other)
  const { taken: served } = match(begun, ({ firstMs, lastMs }) =>
    wanted.filter((dueMs) => dueMs >= firstMs && dueMs <= lastMs),
  )
  const missed = [...chances].filter(([dueMs]) => !served.has(dueMs))

  const clientsAt = new Map<number, Set<string>>()
  const turns = [...schedule.schedules.values()].flatMap((schedule) => schedule.turns)
  for (const { due } of turns) {
    clientsAt.set(due.dueMs, (clientsAt.get(due.dueMs) ?? new Set<string>()).add(due.node))
  }
  const [twice, dueTimes] = [spare.length, clientsAt.size]
  const measures = { violations: twice + missed.length, twice, missed: missed.length, dueTimes }
  const evidence = `${countOf(dueTimes, 'due time')}: ${numeral(done.size)} done, ${numeral(twice)} repeated, ${numeral(missed.length)} missed`
  const [again] = spare
  if (again !== undefined) {
    const both = [done.get(again.firstMs) as Work, again]
    return violated(evidence, measures, explainTwice(facts, again.firstMs, both))
  }
  // The last miss shows best whether the lock has recovered.
  const [miss] = missed.sort(([one], [other]) => other - one)
  if (miss !== undefined) return violated(evidence, measures, explainMissed(facts, miss[1], turns))
  if (end.why !== 'finished' && [...open].some((dueMs) => !done.has(dueMs))) {
    return inconclusive(`${evidence}; work was still due when the run was stopped`, measures)
  }
  const isShared = ({ firstMs }: Work): boolean => (clientsAt.get(firstMs)?.size ?? 0) > 1
  if (done.size === 0) return untested(`${evidence}; no work was completed`, measures)
  return begun.some(isShared)
    ? held(evidence, measures)
    : untested(`${evidence}; no work was begun that was due for two clients`, measures)
}

/**
 * For plans with `workload.due`. Work is **repeated** if two holds completed it for one due time: they reached their release, and their
 * write was not left out, refused or lost. It is **missed** if no hold began it, although at the last attempt of some client that client was
 * up, no fault affected it or any server, and no work was going on. Work that a crash cut short is neither, whether or not it is done
 * again. A hold that gets the lock only after a later due time may count for that one instead. A due time that not all clients have had,
 * because their clocks differ, is never called missed.
 */
export const once = defineChecker({
  guarantee: 'once',
  code: 'on',
  kind: 'safety',
  summary: 'work that is due is not done twice, and not missed while a client could do it',
  violation: 'due work was done twice, or not at all',
  source:
    'Beyer et al., Site Reliability Engineering (2016), chapter 24: skipped launches and double launches of a cron job',
  offeredBy: 'declare when its work is `due`, or use --due',
  sees: [],
  start: (header, { facts }) => ({
    see() {},
    end: (end) =>
      header.due === undefined
        ? notOffered('no work is due: the plan has no due times')
        : checkOnce(header, header.due, facts, end),
  }),
})
