/** Repairs in the terms of SQL, for real code whose lock is in a database. The general ones would miss the usual cause there. */

import { isLock, runsRealCode } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { Plan } from '../plan/plan.ts'
import { TOKENS } from '../endings/endings.ts'
import type { Ending, Repair, WayName } from '../endings/endings.ts'
import { measureNature } from './lock-nature.ts'
import { observe } from './observe-run.ts'
import type { CheckTarget } from './observe-run.ts'

/** Whether the servers of its lock are a relational database. */
export const isInDatabase = ({ scales }: AnyAlgorithm): boolean => scales === 'sql'

const ONE_STATEMENT =
  'check and take the lock in one statement, such as UPDATE … WHERE it is free, and go on only if that succeeds'

/** For a lock that is a committed row. */
const ROW_FIXES: { readonly [Way in WayName]?: string } = {
  // A client that sets a flag which is set already changes nothing, so it seems to have no grant.
  'never-had-it': `${ONE_STATEMENT}: count an error or a timeout as a refusal`,
  'taken-early': `${ONE_STATEMENT}; a row is free only if it has no owner or its lease is over`,
  'no-lease':
    'let acquire take over a row whose expiry date has passed (add such a column if there is none), or use an advisory lock',
  'still-counted':
    'wait for the statement that frees the row, check its result, and repeat it until it succeeds',
}

/** For a free lock that is refused again and again. */
const LEFT_ROW =
  'look for a row that an earlier attempt has left; if clients create the row of the lock, give it a unique key, so that two cannot both insert it'

/** Writes on the connection that has the lock end with it. The store of a run is always another server. */
export const OWN_CONNECTION_OR_TOKENS = `write on the connection that has the lock; for data elsewhere, ${TOKENS.text}`

/** Clients that wait for a notification need other advice than those that keep asking. */
const isStillRefused = (target: CheckTarget, plan: Plan): boolean =>
  observe(target, plan).facts.findLast(({ kind }) => kind === 'denied' || kind === 'released')
    ?.kind === 'denied'

/** The same repair for this lock: in the terms of SQL if it is such code, and otherwise unchanged. */
export const fitRepair = (
  target: CheckTarget,
  plan: Plan,
  { way }: Ending,
  repair: Repair,
): Repair => {
  const { algorithm } = target
  if (!isLock(algorithm) || !runsRealCode(algorithm) || !isInDatabase(algorithm)) return repair
  const named = (text: string | undefined): Repair =>
    text === undefined ? repair : { text, brief: text }
  if (way === 'nobody-gets-it') return isStillRefused(target, plan) ? named(LEFT_ROW) : repair
  if (measureNature(algorithm, plan.parameters).carrier !== 'connection')
    return named(ROW_FIXES[way])
  return repair.text === TOKENS.text ? { ...repair, text: OWN_CONNECTION_OR_TOKENS } : repair
}
