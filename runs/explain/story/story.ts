/** The story of a run as plain data, for the terminal and for a browser page: beliefs of clients and grants of servers. */

import type { Verdict } from '#checkers'
import type { TraceEvent } from '#sim'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { RunSetup } from '../../engine/run/setup.ts'
import { explainingRequestsOf } from './explaining-requests.ts'
import type { NearMiss } from './near-miss.ts'
import { rowsOf } from './rows.ts'
import type { Row } from './rows.ts'
import { storyStyleOf } from './story-styles.ts'

/** A node of a run. */
export interface StoryNode {
  readonly name: string
  readonly role: 'client' | 'job' | 'server' | 'store'
  /** Whether it was paused, crashed or promoted, or voted or decided. On a narrow page, such nodes are shown first. */
  readonly isInvolved: boolean
}

/** A violated guarantee, with the events that clash. */
export interface Clash {
  readonly guarantee: string
  /** By their index in the trace. */
  readonly events: readonly number[]
  /** The clients and servers involved. */
  readonly nodes: readonly string[]
}

/** What happened in a run, row by row, with what each client believed. It does not change by `JSON.parse(JSON.stringify(story))`. */
export interface Story {
  readonly setup: RunSetup
  readonly about: 'lock' | 'commit' | 'operation'
  /** Clients, jobs of the lock, servers, and the store. */
  readonly nodes: readonly StoryNode[]
  readonly rows: readonly Row[]
  readonly clashes: readonly Clash[]
  /** The first write without the lock, if no guarantee was violated. */
  readonly nearMiss?: NearMiss
  /** Set in highlights, whose text has rounded times. */
  readonly isBrief?: boolean
  /** In the highlights of an operation: how many rows are left out. */
  readonly leftOut?: number
}

/** The input for a story: a run and its events, or a saved trace and its verdicts. */
export interface StoryInput extends Pick<RunResult<string>, 'plan' | 'setup' | 'verdicts'> {
  readonly events: readonly TraceEvent[]
}

const INVOLVING: readonly TraceEvent['kind'][] = [
  'paused',
  'stopping',
  'crashed',
  'promoted',
  'voted',
  'decided',
]

const nodesOf = (
  { clients, servers, jobs, stores }: RunSetup['nodes'],
  events: readonly TraceEvent[],
): readonly StoryNode[] => {
  const involved = new Set(
    events.filter(({ kind }) => INVOLVING.includes(kind)).map(({ node }) => node),
  )
  const names = {
    client: clients,
    job: jobs,
    server: servers.flatMap(({ nodes }) => nodes),
    store: stores,
  }
  return (['client', 'job', 'server', 'store'] as const).flatMap((role) =>
    names[role].map((name) => ({ name, role, isInvolved: involved.has(name) })),
  )
}

/** In a trace the same fact may be another object. */
const isSame = (one: TraceEvent, other: TraceEvent): boolean =>
  one.atMs === other.atMs &&
  one.node === other.node &&
  one.kind === other.kind &&
  ('hold' in one ? one.hold : '') === ('hold' in other ? other.hold : '')

const clashOf = ({ guarantee, witness }: Verdict<string>, events: readonly TraceEvent[]): Clash => {
  // The beginning of a job only says from when on its checker counts.
  const clashing = witness?.events.filter(({ kind }) => kind !== 'job-began') ?? []
  return {
    guarantee,
    events: events.flatMap((event, index) =>
      clashing.some((one) => isSame(one, event)) ? [index] : [],
    ),
    nodes: [...new Set(clashing.map((one) => ('client' in one ? one.client : one.node)))],
  }
}

/** The story of a run. */
export const storyOf = ({ plan, setup, events, verdicts }: StoryInput): Story => {
  const violated = verdicts.filter(({ verdict }) => verdict === 'violated')
  const { kind } = setup.lock
  const style = storyStyleOf(setup)
  const nearMiss = violated.length > 0 ? undefined : style.nearMissOf?.(setup, events)
  const clashes = violated.map((verdict) => clashOf(verdict, events))
  const clashing = (name: string): readonly number[] =>
    clashes.find(({ guarantee }) => guarantee === name)?.events ?? []
  const rows = rowsOf(plan, setup, events, explainingRequestsOf(events, clashing))
  return {
    setup,
    about: kind === 'protocol' ? 'commit' : kind,
    nodes: nodesOf(setup.nodes, events),
    rows: style.rowsOf?.(events, rows) ?? rows,
    clashes,
    ...(nearMiss === undefined ? {} : { nearMiss }),
  }
}
