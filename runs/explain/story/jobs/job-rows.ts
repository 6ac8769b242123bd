/** The rows of the story of an operation: the requests of its jobs, faults, keys that end, outcomes, and the invariant. */

import { unendedText } from '#checkers'
import type { FactOf, TraceEvent } from '#sim'
import { given } from '../../../engine/plan/defaults.ts'
import { inSeconds } from '../../../engine/plan/fault-words.ts'
import { briefRequest, inJobTerms, receiverOf, senderOf } from '../../../engine/plan/job-words.ts'
import { INVARIANT_NODE } from '../../../engine/plan/lock-setup.ts'
import { nodesText } from '../../../engine/requests/nodes-text.ts'
import { sharedTimeIn } from '../../../engine/requests/shared-time.ts'
import type { Row } from '../rows.ts'
import { PROMPT_MS } from '../sentences.ts'
import { does, states } from '../wording.ts'
import type { Wording } from '../wording.ts'
import { deadlockRowsOf } from './deadlock-rows.ts'
import { stepsOf } from './job-steps.ts'
import type { Step } from './job-steps.ts'
import { RANK, rankSteps } from './suspect-steps.ts'

type Said = Wording & Partial<Row>

/** `ok: jobs 1…3, 5; unknown: job 4`. */
const outcomesText = (events: readonly TraceEvent[]): string => {
  const outcomes = new Map<number, string>()
  for (const event of events) {
    if (event.kind === 'job-began') outcomes.set(event.n, 'unknown')
    if (event.kind === 'job-ended') outcomes.set(event.n, event.outcome)
  }
  const parts = [...new Set(outcomes.values())].map((outcome) => {
    const jobs = [...outcomes].flatMap(([n, own]) => (own === outcome ? `-${n}` : []))
    return `job${jobs.length > 1 ? 's' : ''} ${nodesText(jobs).replaceAll('-', '')} ${outcome}`
  })
  return `outcomes: ${parts.join('; ') || 'none'}`
}

const SERVER = /\bredis-\d+/

/** Joins rows that say the same of several servers: `the key a of job 1 expires on redis-1…3`. */
const acrossServers = (rows: readonly Row[]): readonly Row[] => {
  const groups: [Row, ...Row[]][] = []
  const rest = ({ sentence }: Row): string => sentence.replace(SERVER, '')
  for (const row of rows) {
    const isAlike = ([first]: [Row, ...Row[]]): boolean =>
      !row.request &&
      row.atMs - first.atMs < PROMPT_MS &&
      SERVER.test(row.sentence) &&
      rest(first) === rest(row)
    const group = groups.slice(-4).find(isAlike)
    if (group === undefined) groups.push([row])
    else group.push(row)
  }
  return groups.map((group) => {
    const [first] = group
    const servers = nodesText(
      [...new Set(group.flatMap(({ sentence }) => SERVER.exec(sentence) ?? []))].sort(),
    )
    const [actor = '', text = '', sentence = ''] = [first.actor, first.text, first.sentence].map(
      (one) =>
        one.replace(
          SERVER,
          group.length > 1 && first.text.search(SERVER) === 0 ? `each of ${servers}` : servers,
        ),
    )
    return { ...first, actor, text, sentence, events: group.flatMap(({ events }) => events) }
  })
}

/** `general` are the rows that any run has. Those of faults and notes are kept, in the terms of the user. */
export const jobRowsOf = (
  events: readonly TraceEvent[],
  general: readonly Row[],
): readonly Row[] => {
  const names = new Map(
    events.flatMap((one) => (one.kind === 'job-began' ? [[one.hold, `job ${one.n}`]] : [])),
  )
  const { actedUntilMs = Infinity } = events.findLast((one) => one.kind === 'data-checked') ?? {}
  const nameOf = (hold: string): string => names.get(hold) ?? hold
  const byEvent = new Map(stepsOf(events).map((step) => [step.event, step]))
  const steps = events.flatMap((event) => byEvent.get(event) ?? [])
  const kept = new Map(
    general.flatMap((row) =>
      row.tone === 'fault' || row.kind === 'note' ? [[row.events[0], row]] : [],
    ),
  )

  /** The request that a fault has held up: its fact comes right before those of the faults. */
  const askedBefore = (index: number): FactOf<'job-asks'> | undefined => {
    const { node, atMs } = events[index] as TraceEvent
    const last = events.findLast(
      (one, at) => at < index && one.node === node && one.kind !== 'fault-began',
    )
    return last?.kind === 'job-asks' && last.atMs === atMs ? last : undefined
  }
  /** The step whose request or reply a fault has hit. */
  const stepHitAt = (index: number): Step | undefined => {
    const [fault, next] = [events[index] as TraceEvent, events[index + 1]]
    if (fault.kind === 'fault-began' && fault.what === 'stall') {
      const [, client] = /^a statement of (\S+)/.exec(fault.text) ?? []
      return steps.find(
        ({ asked, arrivedMs = Infinity, untilMs }) =>
          asked.node === client &&
          asked.to === fault.node &&
          arrivedMs <= fault.atMs &&
          fault.atMs < untilMs,
      )
    }
    const isHit = next?.kind === 'message-lost' || next?.kind === 'message-delayed'
    return isHit ? steps.find(({ messages }) => messages.includes(next.message)) : undefined
  }
  const troubled = events.flatMap(({ kind, node, atMs }, index) =>
    kind === 'fault-began'
      ? (stepHitAt(index) ??
        steps.findLast(({ asked }) => asked.node === node && asked.atMs <= atMs) ??
        [])
      : [],
  )
  const stalled = events.flatMap(
    (one, index) => (one.kind === 'fault-began' && one.what === 'stall' && stepHitAt(index)) || [],
  )
  const { ranks, distanceOf } = rankSteps(steps, troubled)

  const shared = sharedTimeIn(events)
  const sharing = steps.filter(({ asked }) =>
    [shared?.first.asked, shared?.second.asked].includes(asked),
  )
  for (const step of sharing) ranks.set(step, RANK.cause)
  const sharedRowsAfter = ({ asked }: Step): readonly Said[] => {
    if (asked !== shared?.second.asked) return []
    const { first, unit, use, column = 'the version' } = shared
    const other =
      first.asked.hold === asked.hold ? 'its last one' : `that of ${nameOf(first.asked.hold)}`
    const result = use === 'key' ? 'both have the same key' : `${column} is the same for both`
    const text = `this write shares a ${unit} with ${other}, so ${result}`
    return [{ ...states('', text), rank: RANK.fault }]
  }

  const ofStep = (step: Step): Said => {
    const { asked, text, result, effect, times, untilMs } = step
    const [verb, remark] = stalled.includes(step) ? ['finishes', 'stalled'] : ['sends', step.remark]
    const whole = `${text} → ${result}${remark && ` (${remark})`}`
    return {
      ...does(nameOf(asked.hold), whole, `${verb} ${whole}`),
      ...given({ source: asked.source }),
      kind: 'job-asks',
      client: senderOf(asked),
      request: { to: receiverOf(asked), text, result, remark, effect },
      tone: effect === 'idle' ? 'quiet' : 'plain',
      rank: Math.min(ranks.get(step) ?? RANK.aside, RANK.aside),
      // locksim may call the invariant several times.
      times: asked.node === INVARIANT_NODE ? 1 : times,
      untilMs,
    }
  }

  const ofFault = (row: Row, event: TraceEvent, index: number): Said => {
    const named = (text: string): string => inJobTerms(text, events, index)
    const { actor, text } = row
    if (event.kind !== 'fault-began') {
      const wording = actor
        ? { actor: named(actor), sentence: row.sentence.replace(actor, named) }
        : states('', named(text))
      return { ...row, ...wording, rank: event.kind === 'crashed' ? RANK.fault : RANK.aside }
    }
    const step = stepHitAt(index)
    const asked = step?.asked ?? askedBefore(index)
    let words = named(
      inSeconds(asked ? event.text.replace(asked.node, senderOf(asked)) : event.text),
    )
    if (step !== undefined) {
      const { to, hold } = step.asked
      const server = SERVER.exec(words)?.[0]
      const request = `${nameOf(hold)}’s ${step.text.split(/[ ;]/, 1).join()}`
      const subject =
        event.node !== to || event.what === 'stall'
          ? `${request}${server ? ` to ${server}` : ''}`
          : `the reply${server ? ` of ${server}` : ''} to ${request}`
      words = subject + words.slice(words.search(/ (?:is|stalls) /))
    } else if (asked !== undefined) words += ` before ${briefRequest(asked.text)}`
    return { ...row, ...states('', words), ...given({ source: asked?.source }), rank: RANK.fault }
  }

  const ofFact = (event: TraceEvent): Said | undefined => {
    const { node } = event
    switch (event.kind) {
      case 'job-began':
        return { ...does(nameOf(event.hold), `begins on ${node}`), tone: 'quiet' }
      case 'job-ended': {
        const { hold, outcome, text } = event
        const rank = text === '' ? RANK.aside : RANK.context + distanceOf(hold)
        return {
          ...does(nameOf(hold), `${outcome === 'ok' ? 'returns' : 'throws:'} ${text}`.trim()),
          rank,
        }
      }
      case 'key-ended': {
        const { key, hold, cause, by, atMs } = event
        const remover = cause === 'request' ? by?.hold : undefined
        if (remover === hold || atMs > actedUntilMs) return undefined
        const end = remover
          ? `is removed by ${nameOf(remover)}`
          : cause === 'expired'
            ? 'expires'
            : 'is lost'
        const matters = steps.some(
          ({ touches, untilMs }) => untilMs >= atMs && touches.includes(key),
        )
        const text = `the key ${briefRequest(key)} of ${nameOf(hold)} ${end}${node === 'redis' ? '' : ` on ${node}`}`
        return {
          ...states('', text),
          rank: matters ? RANK.conflict + distanceOf(hold) : RANK.aside,
        }
      }
      case 'data-prepared':
        return event.why === undefined
          ? undefined
          : { ...does(node, `throws: ${event.why}`), rank: RANK.result }
      case 'jobs-over':
        return { ...states('', outcomesText(events)), rank: RANK.result }
      case 'data-checked': {
        const { why, source, actedUntilMs: atMs } = event
        const text = `the invariant ${why === undefined ? 'holds' : `fails: ${why}`}`
        return { ...states('', text), ...given({ source, atMs, untilMs: atMs }), rank: RANK.result }
      }
      case 'invariant-unended':
        return { ...states('', unendedText(event)), rank: RANK.result }
      default:
        return undefined
    }
  }

  return acrossServers(
    events.flatMap((event, index): Row[] => {
      const { atMs, kind, node: client } = event
      const [step, row] = [byEvent.get(event), kept.get(index)]
      const said = step ? ofStep(step) : row ? ofFault(row, event, index) : ofFact(event)
      const board = { nodes: [], granted: [], decided: [] }
      const cycle = step ? deadlockRowsOf(step, steps, nameOf) : []
      return [...cycle, ...(said ? [said] : []), ...(step ? sharedRowsAfter(step) : [])].map(
        (one: Said) => ({
          atMs,
          kind,
          client,
          tone: 'plain',
          times: 1,
          untilMs: atMs,
          events: [index],
          board,
          ...one,
        }),
      )
    }),
  )
}
