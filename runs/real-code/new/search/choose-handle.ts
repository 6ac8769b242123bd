/** Decides whether the lock gets a pool, a connection or a transaction: the callers say which, and trial runs whether it matters. */

import type { Handle, ModuleDraft } from '../draft/draft.ts'
import { passedClients } from '../draft/passed-clients.ts'
import { callersIn } from '../source/callers.ts'
import type { Workbench } from './workbench.ts'

const WORDS: Readonly<Record<Handle, string>> = {
  pool: 'a pool',
  connection: 'one connection',
  transaction: 'a transaction',
}

/** Two jobs of one process. The second starts when the first one has the lock, and the pool its connection. */
const TWO_JOBS = { startMs: [0, 500], workMs: 1_500, clientsPerProcess: 2 }

/** How many of two jobs get in at once. */
export const holdersWith = (
  bench: Workbench,
  draft: ModuleDraft,
  workload: { startMs: number[]; workMs: number } = TWO_JOBS,
): number => {
  const { events } = bench.run(draft, {
    plan: { clients: 2, rounds: 1, workload, horizonMs: 2 * workload.workMs + 10_000 },
    startMs: workload.startMs,
    until: (seen) => seen.some(({ kind }) => kind === 'releasing'),
  })
  const end = events.findIndex(({ kind }) => kind === 'releasing')
  return events.slice(0, Math.max(end, 0)).filter(({ kind }) => kind === 'granted').length
}

/** The draft with what the callers pass. If the verdict depends on one caller or on a guess, it gets that condition. */
export const chooseHandle = (bench: Workbench, draft: ModuleDraft): ModuleDraft => {
  const { client } = bench.write(draft).built
  if (client === undefined || draft.form === 'leader') return draft
  const { id, name, written, ofType, passed } = client
  const as = (kind: Handle): ModuleDraft => ({
    ...draft,
    handle: { id, kind },
    opensTransaction: kind === 'transaction',
  })
  const needed =
    written === 'transaction' || bench.run(draft).held.length === 0 ? 'transaction' : 'connection'
  const weaker = (
    needed === 'transaction' ? (['pool', 'connection'] as const) : (['pool'] as const)
  ).filter((kind) => ofType === undefined || (ofType === 'connection' && kind === ofType))
  const culprit = passed.find(({ handle }) => weaker.some((kind) => kind === handle))
  const weak = culprit?.handle ?? weaker[0]
  if (
    weak === undefined ||
    holdersWith(bench, as(weak)) < 2 ||
    holdersWith(bench, as(needed)) !== 1
  )
    return draft
  const words = (kind: Handle): string =>
    `\`${name}\` is ${WORDS[kind]}${kind === 'connection' && needed !== kind ? ' without a transaction' : ''}`
  if (culprit !== undefined)
    return { ...as(weak), conditions: [`${words(weak)}, as in ${culprit.where}`] }
  const unread = passed.find(({ handle }) => handle === undefined)
  if (unread === undefined && passed.length > 0) return written === needed ? draft : as(needed)
  const why = unread === undefined ? 'no caller was found' : `check ${unread.where}`
  const other =
    written === needed
      ? `${WORDS[weak]} lets two jobs in`
      : `${WORDS[needed]} keeps a second job out`
  return { ...draft, conditions: [`${words(written)} (${why}); ${other}`] }
}

/** The draft whose release gets the pool, if a caller passes it there and keeps a connection only for the lock. */
export const withPassedRelease = (bench: Workbench, draft: ModuleDraft): ModuleDraft => {
  const { client, passed } = bench.write(draft).built
  const { release } = draft
  const at = typeof release === 'object' ? release.member.at : undefined
  if (client?.written !== 'connection' || typeof release !== 'object' || at?.file === undefined)
    return draft
  const place = release.given.indexOf(passed.get(client.name) ?? '')
  const culprit = (
    place < 0 ? [] : passedClients(callersIn(bench.target, at).of(place, client.name))
  ).find(({ handle }) => handle === 'pool')
  if (culprit === undefined) return draft
  const kept = { ...draft, handle: { id: client.id, kind: 'connection' } } as const
  const given = release.given.with(place, `${bench.write(kept).built.client?.pool}`)
  const changed = { ...kept, release: { ...release, given } }
  if (bench.run(changed).held.some(({ isLeft }) => !isLeft)) return draft
  const condition = `${release.member.name} gets a pool, as in ${culprit.where}`
  return { ...changed, conditions: [...(draft.conditions ?? []), condition] }
}
