/** The short form of a story: the rows that explain one violation, or the turning points of a run without any. */

import { isLiveness } from '#checkers'
import { faults } from '#sim'
import type { Row } from './rows.ts'
import { storyStyleOf } from './story-styles.ts'
import type { Clash, Story } from './story.ts'

/** How important a row is: the lowest number is kept first. Undefined for rows that explain nothing. */
export type Rank = (row: Row, index: number) => number | undefined

const isOneOf = (kinds: readonly Row['kind'][], { kind, tone }: Row): boolean =>
  kinds.includes(kind) && tone !== 'quiet'

const TURNS: readonly Row['kind'][] = [
  'granted',
  'lost',
  'decided',
  'write-skipped',
  'work-blocked',
  'store-refused',
]

const PAUSES = ['pause', 'suspend']

const FAULT_ENDS: readonly Row['kind'][] = ['resumed', 'restarted']

/**
 * That a fault is over matters less than that it began, and the board shows when a node acts again. A partition or a failover does no
 * harm by itself.
 */
const rankOfFault = ({ kind, fault, isStopped = false }: Row): number => {
  if (kind === 'fault-ended') return 4
  if (FAULT_ENDS.includes(kind) || isStopped) return 3
  return fault === undefined || (faults[fault]?.effect ?? 'harm') === 'harm' ? 1 : 2
}

const clashingRows = (rows: readonly Row[], { events }: Clash): readonly number[] =>
  rows.flatMap((row, index) => (row.events.some((event) => events.includes(event)) ? [index] : []))

/** A deploy sends a signal to every process, and only one to a client of the clash can explain it. */
const isSignalToOthers = ({ fault, affected = [] }: Row, { nodes }: Clash): boolean =>
  fault !== undefined &&
  faults[fault]?.isSignal === true &&
  !affected.some((node) => nodes.includes(node))

/** The last row that can explain a clash. What never happens has no last event, so later faults may be the reason: for missed work, up to the next due time. */
const lastRowOf = (
  rows: readonly Row[],
  { guarantee }: Clash,
  clashing: readonly number[],
  isMissed: boolean,
): number => {
  const last = clashing.at(-1) ?? rows.length
  if (!isMissed) return isLiveness(guarantee) ? rows.length : last
  const next = rows.findIndex(({ kind }, at) => kind === 'due' && at > last)
  return next < 0 ? rows.length : next
}

/** The end of the grant that let a second client in, the row in which its holder had got it, and the fault that ended it. */
const causeRows = (
  rows: readonly Row[],
  { guarantee, nodes }: Clash,
  last: number,
): readonly number[] => {
  if (!guarantee.startsWith('exclusion/')) return []
  const before = (limit: number, test: (row: Row, at: number) => boolean): number =>
    rows.findLastIndex((row, at) => at < limit && test(row, at))
  const grantOf = (client: string | undefined, limit: number): number =>
    before(limit, ({ kind, actor }) => kind === 'granted' && actor === client)
  const entry = Math.max(...nodes.map((node) => grantOf(node, last + 1)))
  const ends = (row: Row): boolean =>
    isOneOf(['service-revoked'], row) && nodes.includes(row.client ?? '')
  const ofLastHold = before(entry, (row, at) => ends(row) && grantOf(row.client, last + 1) < at)
  const end = ofLastHold < 0 ? before(entry, ends) : ofLastHold
  const { client = '' } = rows[end] ?? {}
  const harms = (row: Row): boolean => row.tone === 'fault' && rankOfFault(row) === 1
  const own = before(end, (row) => harms(row) && row.affected?.includes(client) === true)
  const grant = grantOf(client, end)
  const cut = before(
    end,
    ({ kind, fault, affected }) =>
      kind === 'fault-began' && fault === 'partition' && affected?.includes(client) === true,
  )
  const harm = own > grant ? own : before(end, harms)
  const pause = before(
    end,
    ({ fault = '', affected }) => PAUSES.includes(fault) && affected?.includes(client) === true,
  )
  const resumes = rows.findIndex(
    ({ kind, actor }, at) => at > pause && at < last && kind === 'resumed' && actor === client,
  )
  return end < 0
    ? []
    : [
        grant,
        harm,
        // A partition of the holder is the cause if nothing else has happened since its grant.
        ...(harm < grant && cut > grant ? [cut] : []),
        end,
        entry,
        ...(resumes < end || pause < 0 ? [] : [pause, resumes]),
      ]
}

/** Readers can infer a resumption or a premise, so these give way if the screen is full. */
const INFERABLE = 0.25

/** What an event follows from, by guarantee: the last such row of each node in the clash. */
const PREMISES: Readonly<Record<string, readonly Row['kind'][]>> = {
  'exclusion/effect': ['store-read'],
  reentrancy: ['reentered', 'leaving-inner'],
}

const premiseRows = (
  rows: readonly Row[],
  { guarantee, nodes }: Clash,
  clashing: readonly number[],
) =>
  nodes.flatMap((node) => {
    const last = clashing.findLast((at) => rows[at]?.actor === node) ?? clashing.at(-1) ?? 0
    return (PREMISES[guarantee] ?? []).flatMap((premise) => {
      const isPremise = (row: Row | undefined) => row?.kind === premise && row.actor === node
      // A later one belongs to another hold, unless the node clashes with itself.
      if (nodes.length > 1 && clashing.some((at) => isPremise(rows[at]))) return []
      return rows.findLastIndex((row, at) => at <= last && isPremise(row))
    })
  })

/** A participant that aborts because of its own vote has only the row of that vote. */
const vetoRow = (rows: readonly Row[], { events }: Clash): number =>
  rows.findIndex(({ kind, events: [vote = 0] }) => kind === 'voted' && events.includes(vote + 1))

const rankFor = (rows: readonly Row[], clash: Clash): Rank => {
  const clashing = clashingRows(rows, clash)
  const isMissed = clashing.some((index) => rows[index]?.kind === 'due')
  const last = lastRowOf(rows, clash, clashing, isMissed)
  const cause = [...causeRows(rows, clash, last), vetoRow(rows, clash)]
  const premises = premiseRows(rows, clash, clashing)
  // The grant that stood when work was due, and those that failed attempts got.
  const standing = rows.findLastIndex(
    ({ kind }, at) => kind === 'service-granted' && at < (clashing[0] ?? 0),
  )
  const isAbout = ({ actor, client = actor }: Row): boolean => clash.nodes.includes(client)
  /** Whether this client takes the lock once more before the violation. */
  const isRepeated = ({ actor }: Row, index: number): boolean =>
    rows.some(
      ({ kind, actor: other }, at) =>
        at > index && at < last && kind === 'granted' && other === actor,
    )
  return (row, index) => {
    if (clashing.includes(index)) return 0
    if (row.isIgnored === true && index < last && isAbout(row)) return 0
    if (cause.includes(index)) return row.kind === 'resumed' ? INFERABLE : 0
    if (premises.includes(index)) return INFERABLE
    // Writes that the store refuses afterwards did no harm.
    if (index > last) return isOneOf(['store-refused'], row) ? 2 : undefined
    if (isSignalToOthers(row, clash)) return 4
    if (row.tone === 'fault') return rankOfFault(row)
    if (isMissed && row.kind === 'service-granted' && index >= standing) return 3
    if (clash.guarantee === 'once' && !isMissed && row.kind === 'service-revoked' && isAbout(row))
      return 2
    if (!isAbout(row)) return undefined
    if (isOneOf(['lost', 'service-revoked', 'service-prolonged'], row)) return 2
    if (isOneOf(TURNS, row)) return row.kind === 'granted' && isRepeated(row, index) ? 3 : 2
    return row.source !== undefined && isOneOf(['acquiring'], row) ? 4 : undefined
  }
}

/** The requests that explain a clashing row are kept with it. Others come right after the rows of the rank that they explain. */
const withRequests = (rows: readonly Row[], rankOf: Rank): Rank => {
  const inherited = new Map<number, number>()
  for (const [index, row] of rows.entries()) {
    for (const request of row.explainedBy ?? []) {
      const own = rankOf(row, index)
      if (own === undefined) continue
      inherited.set(
        request,
        Math.min(own === 0 ? 0 : own + 0.5, inherited.get(request) ?? Infinity),
      )
    }
  }
  return (row, index) => {
    const ranks = [rankOf(row, index), ...row.events.map((event) => inherited.get(event))]
    const known = ranks.filter((rank) => rank !== undefined)
    return known.length === 0 ? undefined : Math.min(...known)
  }
}

const rankOfTurns: Rank = (row) => {
  if (row.isStopped === true) return 2
  if (row.tone === 'fault') return rankOfFault(row)
  return isOneOf(TURNS, row) ? 2 : undefined
}

const rankIn = ({ setup, rows }: Story, clash: Clash | undefined): Rank => {
  const { rankOf } = storyStyleOf(setup)
  if (rankOf === undefined)
    return clash === undefined ? rankOfTurns : withRequests(rows, rankFor(rows, clash))
  const isWait = clash !== undefined && isLiveness(clash.guarantee)
  return rankOf(rows, isWait ? (clashingRows(rows, clash).at(-1) ?? rows.length) : undefined)
}

/** So many rows leave room for the rest of a report on one screen. */
const ROWS_MAX = 12

/** The rank of a row that the headline of a report mentions. */
const NAMED = -1

/**
 * The same story with at most `rowsMax` rows: those that explain how this guarantee was violated, or the first clash if left out. Every
 * clashing event is among them, however many there are, and so are their cause, their requests and the `named` events. Times are true times only, and rounded.
 */
export const highlightsOf = (
  story: Story,
  guarantee = story.clashes[0]?.guarantee,
  rowsMax = ROWS_MAX,
  named: readonly number[] = [],
): Story => {
  const { rows, clashes } = story
  const clash = clashes.find((one) => one.guarantee === guarantee)
  const rankOf = rankIn(story, clash)
  const ranked = rows.flatMap((row, index) => {
    const rank = row.events.some((event) => named.includes(event)) ? NAMED : rankOf(row, index)
    return rank === undefined ? [] : [{ index, rank }]
  })
  // What is nearest to the violation explains most; a run without one is shown from its beginning.
  const direction = clash === undefined ? 1 : -1
  const kept = ranked
    .toSorted((one, other) => one.rank - other.rank || direction * (one.index - other.index))
    .filter(
      ({ rank }, place) => place < rowsMax || rank === NAMED || (clash !== undefined && rank === 0),
    )
    .map(({ index }) => index)
  return {
    ...story,
    rows: rows
      .filter((_row, index) => kept.includes(index))
      .map(({ wallMs: _wallMs, ...row }) => row),
    clashes: clash === undefined ? [] : [clash],
    isBrief: true,
    ...(storyStyleOf(story.setup).countsLeftOut && { leftOut: rows.length - kept.length }),
  }
}
