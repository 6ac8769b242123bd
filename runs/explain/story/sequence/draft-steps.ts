/** Goes through a trace once, and makes its steps: messages, the sentences of its story, and the changes of its servers. */

import type { TraceEvent } from '#sim'
import { withPeerNames } from '../../../engine/plan/peer-names.ts'
import type { Evidence } from '../../../engine/requests/evidence.ts'
import type { Row } from '../rows.ts'
import type { Story, StoryInput } from '../story.ts'
import { Drafts } from './drafts.ts'
import type { StepDraft } from './drafts.ts'
import { exchangesIn } from './exchanges.ts'
import { firstClocks, knownState } from './known-state.ts'
import { peerSteps } from './peer-steps.ts'
import { remark, requestSteps } from './request-steps.ts'
import type { SequenceLane, StateEntry } from './sequence-data.ts'
import type { ServerChange } from './server-changes.ts'
import { waitsIn } from './waits.ts'
import { nodesText } from '../../../engine/requests/nodes-text.ts'
import { withoutOwnEnds } from '../../../engine/plan/job-words.ts'
import type { ExchangeInput } from './exchanges.ts'

export interface DraftInput extends ExchangeInput, StoryInput {
  readonly serverChanges?: readonly ServerChange[] | undefined
}

/** The arrows and the steps of peers say what these rows say. */
const DRAWN: readonly TraceEvent['kind'][] = [
  ...(['request-sent', 'acquiring', 'job-asks', 'push-arrived', 'store-read'] as const),
  ...(['peer-stepped', 'peer-arrived', 'state-changed'] as const),
]

const lanesOf = ({ nodes, setup }: Story, events: readonly TraceEvent[]): readonly SequenceLane[] =>
  nodes.map(({ name: node, role }) => {
    const jobs = events.flatMap((one) =>
      one.kind === 'job-began' && one.node === node ? one.n : [],
    )
    const name = setup.lock.peers
      ? withPeerNames(node)
      : jobs.length === 1
        ? `job ${jobs[0]}`
        : node
    return { name, node, role }
  })

/** The rows that become notes, by their events. */
const notesIn = ({ rows }: Story): ReadonlyMap<number, readonly Row[]> => {
  const notes = new Map<number, Row[]>()
  for (const row of rows) {
    if (DRAWN.includes(row.kind) || row.kind === 'denied') continue
    for (const event of row.times > 1 ? row.events : row.events.slice(0, 1))
      notes.set(event, [...(notes.get(event) ?? []), row])
  }
  return notes
}

/** `stuck`: when to say who waits for what, in a liveness failure. */
export const draftSteps = (
  input: DraftInput,
  story: Story,
  stuck: { readonly atMs: number; readonly evidence: Evidence } | undefined,
) => {
  const { events, setup, serverChanges, verdicts } = input
  const drafts = new Drafts(lanesOf(story, events))
  const isCutOff = verdicts.some(({ verdict }) => verdict === 'inconclusive')
  const ofRequest = requestSteps(drafts, exchangesIn(input))
  const ofPeer = peerSteps(drafts, events, isCutOff)
  const follow = knownState(input, drafts, serverChanges !== undefined)
  const notes = notesIn(story)
  const ofRun = new Set(withoutOwnEnds(events))
  const start: StateEntry[] = [...firstClocks(input, drafts)]
  /** For each lane, the lines of its last request, after which its code decides. */
  const lastSources = new Map<number, readonly string[]>()
  const expiries = new Map<string, number | undefined>()
  const waitSteps: StepDraft[] = []

  /** What several servers do for one request is said once. */
  const actors = new Map<string, { readonly at: number; readonly nodes: string[] }>()
  const hasQuorum = setup.nodes.servers.some(({ nodes }) => nodes.length > 1)
  const remarkOnServer = (step: StepDraft, { kind, actor, client, text, sentence }: Row): void => {
    // The server that completes a majority is not the only one that grants the lock.
    if (kind === 'service-granted' && hasQuorum && text.startsWith('grants'))
      return remark(step, `the servers now grant the lock to ${client}`)
    const key = `${step.index} ${text}`
    const same = actors.get(key)
    if (same === undefined || same.nodes.includes(actor)) {
      actors.set(key, { at: step.remarks.length, nodes: [actor] })
      return remark(step, sentence)
    }
    same.nodes.push(actor)
    step.remarks[same.at] = `each of ${nodesText(same.nodes.toSorted())} ${text}`
  }

  const noteOf = (row: Row, { node, atMs }: TraceEvent): StepDraft => {
    const lane = drafts.laneOf(node)
    const active = drafts.activeOn(lane, atMs)
    const isPassive = ['server', 'store'].includes(drafts.lanes[lane]?.role ?? '')
    if (
      row.tone !== 'fault' &&
      isPassive &&
      (active?.kind === 'message' || (active?.kind === 'note' && active.group))
    ) {
      remarkOnServer(active, row)
      return active
    }
    const affected = row.affected?.length ? row.affected : [node]
    const from = affected.map((one) => drafts.laneOf(one))
    const sources = row.kind === 'granted' ? (lastSources.get(lane) ?? []) : [row.source]
    const kind = row.tone === 'fault' ? 'fault' : 'note'
    return drafts.add({
      kind,
      atMs,
      from,
      text: row.sentence,
      sources,
      mayRepeat: row.tone === 'quiet',
    })
  }

  const refusalOf = ({ node, atMs }: TraceEvent): StepDraft => {
    const lane = drafts.laneOf(node)
    const [text, sources] = [`${node} does not get the lock`, lastSources.get(lane) ?? []]
    return drafts.add({ kind: 'note', atMs, from: [lane], text, sources, mayRepeat: true })
  }

  const change = ({ node, atMs, cause, entries }: ServerChange): void => {
    const lane = drafts.laneOf(node)
    const removed = entries.filter(
      ({ value, name }) => value === undefined && expiries.get(`${node} ${name}`),
    )
    // No message shows that an entry has expired.
    if (cause === 'tick' && removed.length > 0) {
      const isDue = removed.every(({ name }) => (expiries.get(`${node} ${name}`) ?? 0) <= atMs)
      const text = `${removed.map(({ name }) => name).join(', ')} ${isDue ? 'expires' : 'is removed'}`
      drafts.addOrJoin(
        { kind: 'note', atMs, from: [lane], text, group: text, mayRepeat: true },
        'from',
        lane,
      )
    }
    for (const { name, expiresAtMs } of entries) expiries.set(`${node} ${name}`, expiresAtMs)
    const shown = cause === 'start' ? start : drafts.effectsOn(lane, atMs).changes
    for (const entry of entries) shown.push({ ...entry, lane })
  }

  const sayWhoWaits = (): void => {
    if (stuck === undefined) return
    const atMs = Math.max(stuck.atMs, drafts.steps.at(-1)?.atMs ?? 0)
    for (const { lane, text } of waitsIn(drafts, start, stuck.evidence)) {
      // A participant sends no request, and waits because of the last one that it has got.
      const sources =
        lastSources.get(lane) ?? drafts.steps.findLast(({ to }) => to.includes(lane))?.sources ?? []
      waitSteps.push(drafts.add({ kind: 'note', atMs, from: [lane], text, sources }))
    }
  }

  let changed = 0
  const changeUpTo = (index: number): void => {
    for (
      let next = serverChanges?.[changed];
      next && next.after <= index;
      next = serverChanges?.[++changed]
    )
      change(next)
  }
  let isStuckPast = false
  const stepOfEvent = events.map((event, index): StepDraft | undefined => {
    changeUpTo(index)
    if (!isStuckPast && event.atMs > (stuck?.atMs ?? Infinity)) {
      sayWhoWaits()
      isStuckPast = true
    }
    const drawn = ofRequest(event) ?? ofPeer(event, [...(input.furtherLines?.get(index) ?? [])])
    if (drawn !== undefined && drawn.isUpkeep !== true && drawn.sources.length > 0) {
      const isOfSender = event.kind === 'request-sent' || event.kind === 'request-arrived'
      if (isOfSender) lastSources.set(drawn.from[0] ?? -1, drawn.sources)
      if (event.kind === 'peer-stepped')
        lastSources.set(
          drafts.laneOf(event.node),
          drawn.sources.slice(event.handler === 'receive' ? 1 : 0),
        )
    }
    const noted = notes.get(index)?.map((row) => noteOf(row, event))
    const step = noted?.at(-1) ?? drawn ?? (event.kind === 'denied' ? refusalOf(event) : undefined)
    if (ofRun.has(event)) follow(event)
    const known = drafts.lanes.findIndex(({ node }) => node === event.node)
    return step ?? drafts.activeOn(known, event.atMs)
  })
  changeUpTo(Infinity)
  if (!isStuckPast) sayWhoWaits()
  if (drafts.hasPending || drafts.steps.length === 0)
    drafts.add({ kind: 'note', atMs: events.at(-1)?.atMs ?? 0, from: [], text: 'the run ends' })
  /** The step of an event, or else the first one that shows what follows it. */
  const stepAt = (event: number): number => {
    for (let index = event; index < events.length; index++) {
      const step = stepOfEvent[index]
      if (step !== undefined && (index === event || step.atMs >= (events[event]?.atMs ?? 0)))
        return step.index
    }
    return drafts.steps.length - 1
  }
  return { lanes: drafts.lanes, steps: drafts.steps, start, stepOfEvent, stepAt, waitSteps }
}

export type DraftedSteps = ReturnType<typeof draftSteps>
