/** The steps for the handlers of peers, and for messages between the servers of a user's own service. */

import { dataText, messageText } from '#sim'
import type { TraceEvent } from '#sim'
import { shortTime } from '../../../engine/plan/time-words.ts'
import { causeOfStep, effectsOfStep } from '../../../engine/requests/peer-words.ts'
import type { PeerStep } from '../../../engine/requests/peer-words.ts'
import { PROMPT_MS } from '../sentences.ts'
import type { StepDraft, Drafts } from './drafts.ts'

type Message = PeerStep['sent'][number]

/** Returns a function that takes each event, and gives its step if it is one of these. */
export const peerSteps = (drafts: Drafts, events: readonly TraceEvent[], isCutOff: boolean) => {
  const arriving = new Set(
    events.flatMap((one) => (one.kind === 'peer-stepped' && one.message) || []),
  )
  const sent = new Map<number | undefined, Message & { readonly atMs: number }>()
  const arrived = new Set<number | undefined>()
  const underWay = new Map<number, readonly Message[]>()
  /** The end of a run may come before a message that is on its way. */
  const lastMs = (events.at(-1)?.atMs ?? 0) - PROMPT_MS

  const setUnderWay = (step: StepDraft, lane: number, messages: readonly Message[]): void => {
    underWay.set(lane, messages)
    const value = messages.map(({ body, to }) => `${messageText(body)} to ${to}`).join(', ')
    step.changes.push({ lane, name: 'messages on their way', ...(value !== '' && { value }) })
  }

  const ofHandler = (event: PeerStep, lines: readonly string[]): StepDraft | undefined => {
    const { atMs, node, handler, message, from = node, body, changes } = event
    const [lane, sender] = [drafts.laneOf(node), drafts.laneOf(from)]
    const entries = changes.map(({ field, value }) => ({
      lane,
      name: field,
      ...(value !== undefined && { value: dataText(value) }),
    }))
    const effects = effectsOfStep(handler === 'start' ? { ...event, changes: [] } : event)
    if (handler === 'start' && effects.length === 0) {
      drafts.effectsOn(lane, atMs).changes.push(...entries)
      return undefined
    }
    const origin = sent.get(message)
    const sources = [
      origin?.source,
      ...lines,
      ...event.sent.map(({ source }) => source),
      event.source,
    ]
    const common = { atMs, sources, mayRepeat: true }
    const step = drafts.add(
      handler === 'receive'
        ? { ...common, kind: 'message', from: [sender], to: [lane], text: messageText(body) }
        : { ...common, kind: 'note', from: [lane], text: `${node} ${causeOfStep(event)}` },
    )
    step.changes.push(...entries)
    if (origin !== undefined) {
      if (arrived.has(message)) step.remarks.push('it arrives a second time')
      else if (atMs - origin.atMs >= 1_000)
        step.remarks.push(`sent ${shortTime(atMs - origin.atMs)} earlier`)
      arrived.add(message)
      setUnderWay(
        step,
        sender,
        (underWay.get(sender) ?? []).filter((one) => one.message !== message),
      )
    }
    const subject = handler === 'receive' ? `${node}: ` : ''
    if (handler === 'receive' && effects.length === 0 && event.enters !== true)
      step.remarks.push(`${node} does nothing`)
    else if (effects.length > 0) step.remarks.push(subject + effects.join('; '))
    const isLost = (one: Message): boolean =>
      !arriving.has(one.message) && !isCutOff && atMs < lastMs
    for (const one of event.sent) sent.set(one.message, { ...one, atMs })
    const travelling = event.sent.filter((one) => !isLost(one))
    if (travelling.length > 0)
      setUnderWay(step, lane, [...(underWay.get(lane) ?? []), ...travelling])
    for (const one of event.sent.filter(isLost)) {
      const lanes = { from: [lane], to: [drafts.laneOf(one.to)] }
      const text = messageText(one.body)
      drafts
        .add({ kind: 'lost', atMs, text, sources: [one.source], ...lanes })
        .remarks.push('it never arrives')
    }
    return step
  }

  return (event: TraceEvent, furtherLines: readonly string[]): StepDraft | undefined => {
    if (event.kind === 'peer-stepped') return ofHandler(event, furtherLines)
    // The messages of built-in services would bury everything else. The state shows their effects.
    if (event.kind !== 'peer-arrived' || event.sentMs === undefined) return undefined
    const { atMs, node, from, body, sentMs } = event
    const [text, lane] = [messageText(body), drafts.laneOf(node)]
    const lanes = { from: [drafts.laneOf(from)], to: [lane] }
    const group = `${from} ${sentMs} ${text}`
    return drafts.addOrJoin(
      { kind: 'message', atMs, text, group, mayRepeat: true, ...lanes },
      'to',
      lane,
    )
  }
}
