/** Who waits for what in a liveness failure. */

import { listOf } from '#sim'
import type { TraceEvent } from '#sim'
import type { Evidence } from '../../../engine/requests/evidence.ts'
import type { StepDraft, Drafts } from './drafts.ts'
import type { StateEntry } from './sequence-data.ts'
import { ALL_SERVERS, BELIEF, entriesAfter, marksOf } from './state-at.ts'

const PROGRESS: readonly TraceEvent['kind'][] = ['granted', 'decided', 'job-ended']

/** A moment at which the clients are stuck: in the longest time without progress that does not end before the violation begins. */
export const stuckAtMs = (events: readonly TraceEvent[], fromMs: number, endMs: number): number => {
  const times = events.flatMap(({ kind, atMs }) => (PROGRESS.includes(kind) ? atMs : []))
  const gaps = [...times, endMs]
    .map((toMs, index) => ({ toMs, lengthMs: toMs - Math.max(fromMs, times[index - 1] ?? 0) }))
    .toSorted((one, other) => other.lengthMs - one.lengthMs)
  const { toMs = endMs, lengthMs = 0 } = gaps[0] ?? {}
  return toMs === endMs ? endMs : toMs - lengthMs / 2
}

const NAMES_MAX = 2

const lastTryText = (step: StepDraft | undefined): string => {
  if (step === undefined) return ''
  const replies = [...step.replies.keys()].join(', ')
  return `; its last request was ${step.text}${replies && ` → ${replies}`}`
}

/** A sentence for each lane that waits after the steps so far. The `evidence` of peers says which message they lack. */
export const waitsIn = (drafts: Drafts, start: readonly StateEntry[], evidence: Evidence) => {
  const { lanes, steps } = drafts
  const state = entriesAfter({ start, steps }, steps.length - 1)
  const marks = marksOf(steps, lanes.length).at(-1) ?? []
  const stored = [...state].flatMap(([lane, entries]) =>
    lanes[lane]?.role === 'server' ? [...entries.values()] : [],
  )
  const holder = state.get(ALL_SERVERS)?.get('the lock')?.owner

  const whoIs = (node: string): string => {
    const lane = lanes.findIndex((one) => one.node === node)
    const { health = 'up', status = 'idle' } = marks[lane] ?? {}
    const words = { down: 'has crashed', paused: 'is paused', cut: 'is partitioned', up: '' }[
      health
    ]
    const isGone =
      status === 'idle' && state.get(lane)?.get(BELIEF)?.value?.includes('job') !== true
    const what =
      words || (status === 'waits' ? 'is itself waiting' : isGone ? 'is not using it' : '')
    return what === '' ? node : `${node}, which ${what}`
  }
  const entriesText = (entries: readonly StateEntry[], waiter: string): string => {
    const names = [...new Set(entries.map(({ name }) => name))].slice(0, NAMES_MAX)
    const owner = entries.find((one) => one.owner !== undefined)?.owner
    if (owner === waiter) return `${listOf(names)}, which is its own`
    return `${listOf(names)}${owner === undefined ? '' : ` of ${whoIs(owner)}`}`
  }
  const textOf = (lane: number): string | undefined => {
    const { node, name } = lanes[lane] as (typeof lanes)[number]
    const { status, health } = marks[lane] ?? {}
    const awaited = stored.filter(({ waiters }) => waiters?.includes(node))
    if (health === 'down') return undefined
    if (status === 'doubt') {
      const asked = steps.findLast(
        ({ to, from }) => to.includes(lane) && lanes[from[0] ?? -1]?.role === 'client',
      )
      const open = stored.find((one) => one.lane === lane && one.name.startsWith('row '))
      const coordinator =
        /client-\d+/.exec(open?.value ?? '')?.[0] ?? lanes[asked?.from[0] ?? -1]?.node
      const locked = open === undefined ? '' : `; it keeps ${open.name} locked`
      return `${node} has voted yes, and waits for the decision${coordinator ? ` of ${whoIs(coordinator)}` : ''}${locked}`
    }
    if (awaited.length > 0) return `${node} waits for ${entriesText(awaited, node)}`
    if (status !== 'waits') return undefined
    const ofPeer = evidence.findLast(({ text }) => text.startsWith(`${name} waits for `))
    if (ofPeer !== undefined) return ofPeer.text
    const held = stored.filter(({ owner }) => owner !== undefined && owner === holder)
    const lastTry = steps.findLast(
      ({ kind, from, to, isUpkeep }) =>
        kind === 'message' &&
        isUpkeep !== true &&
        from.includes(lane) &&
        lanes[to[0] ?? -1]?.role === 'server',
    )
    const what =
      held.length > 0
        ? entriesText(held, node)
        : `the lock${holder === undefined ? '' : ` of ${whoIs(holder)}`}`
    return `${node} waits for ${what}${lastTryText(lastTry)}`
  }
  return lanes.flatMap((_lane, lane) => {
    const text = textOf(lane)
    return text === undefined ? [] : { lane, text }
  })
}
