/** The steps for requests and replies. A request is drawn where its server executes it, together with a reply that comes right away. */

import type { TraceEvent } from '#sim'
import { shortTime } from '../../../engine/plan/time-words.ts'
import { requestText } from '../../../engine/requests/message-rows.ts'
import { pushText } from '../../../engine/requests/reply-words.ts'
import { PROMPT_MS } from '../sentences.ts'
import type { StepDraft, Drafts } from './drafts.ts'
import type { Exchange } from './exchanges.ts'
import { RESET } from './exchanges.ts'

type OfMessage = Extract<TraceEvent, { readonly message: number }>

export const remark = (step: StepDraft, text: string): void => {
  if (!step.remarks.includes(text)) step.remarks.push(text)
}

/** Returns a function that takes each event, and gives its step if it is about a request. */
export const requestSteps = (drafts: Drafts, exchanges: ReadonlyMap<number, Exchange>) => {
  const arrivals = new Map<number, StepDraft>()
  const replies = new Map<number, { readonly text: string; readonly atMs: number }>()

  const stepOf = (event: OfMessage, exchange: Exchange): StepDraft | undefined => {
    const { atMs, message } = event
    const { sent, text, sources, volley, isUpkeep, details } = exchange
    const client = drafts.laneOf(sent.node)
    const server = drafts.laneOf(exchange.receiver, 'store')
    const common = { atMs, sources, isUpkeep, mayRepeat: true }
    const outward = { ...common, text, from: [client], to: [server], group: volley }
    const reply = replies.get(message)
    const homeward = (words: string) => ({
      ...common,
      text: `${words} (reply to ${text.split(' ', 1).join()})`,
      from: [server],
      to: [client],
      group: `${volley} ${words}`,
      isHomeward: true,
    })
    const arrival = arrivals.get(message)
    switch (event.kind) {
      case 'request-sent': {
        if (exchange.isPrompt || exchange.isLostAtOnce) return undefined
        const step = drafts.addOrJoin({ ...outward, kind: 'sent' }, 'to', client)
        remark(
          step,
          exchange.arrivesMs === undefined ? 'it is never executed' : 'it is executed later',
        )
        return step
      }
      case 'request-arrived': {
        const step = drafts.addOrJoin({ ...outward, kind: 'message' }, 'to', server)
        if (arrival !== undefined) remark(step, 'it arrives a second time')
        else if (!exchange.isPrompt) remark(step, `sent ${shortTime(atMs - sent.atMs)} earlier`)
        for (const detail of details) remark(step, detail)
        arrivals.set(message, step)
        return step
      }
      case 'reply-sent':
        if (reply === undefined)
          replies.set(message, { text: exchange.replyText(event.body), atMs })
        return undefined
      case 'reply-arrived': {
        const words = reply?.text ?? RESET
        const isUndisturbed = drafts.lastOn(client)?.group === volley
        if (arrival === undefined || !isUndisturbed || atMs - arrival.atMs >= PROMPT_MS) {
          const step = drafts.addOrJoin({ ...homeward(words), kind: 'reply' }, 'from', client)
          const lateMs = atMs - (reply?.atMs ?? atMs)
          if (lateMs >= PROMPT_MS) remark(step, `sent ${shortTime(lateMs)} earlier`)
          return step
        }
        arrival.replies.set(words, [...(arrival.replies.get(words) ?? []), server])
        drafts.touch(client, drafts.lastOn(client) ?? arrival, atMs)
        return arrival
      }
      case 'message-lost': {
        const lost = { kind: 'lost', isUpkeep: false } as const
        const step =
          reply === undefined
            ? drafts.addOrJoin({ ...outward, ...lost }, 'to', server)
            : drafts.addOrJoin({ ...homeward(reply.text), ...lost }, 'from', server)
        remark(step, event.why === 'lost' ? 'it is lost' : `it is lost: ${event.why}`)
        return step
      }
      case 'timed-out': {
        const words = `no reply within ${shortTime(atMs - sent.atMs)}`
        const timeout = { ...homeward(words), kind: 'lost', isUpkeep: false } as const
        return drafts.addOrJoin(
          { ...timeout, text: `${text.split(' ', 1).join()} times out: ${words}` },
          'from',
          client,
        )
      }
      default:
        return undefined
    }
  }

  return (event: TraceEvent): StepDraft | undefined => {
    if (event.kind === 'push-arrived') {
      const { atMs, node, from, body } = event
      const text = pushText(body) ?? requestText(body)
      const lanes = { from: [drafts.laneOf(from)], to: [drafts.laneOf(node)] }
      return drafts.add({ kind: 'message', atMs, text: `notification: ${text}`, ...lanes })
    }
    if (event.kind === 'peer-stepped' || !('message' in event)) return undefined
    const exchange = exchanges.get(event.message)
    return exchange && stepOf(event, exchange)
  }
}
