/** Measures the row of a lock: each plan gets the least remedy that keeps its data safe, and each cell shows its worst plan. */

import type { AnyAlgorithm } from '#algorithms'
import { isLiveness } from '#checkers'
import { SimulationError } from '#sim'
import { given } from '../../engine/plan/defaults.ts'
import type { Plan, Skip } from '../../engine/plan/plan.ts'
import { statedFor } from '../../engine/plan/service-options.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { remembered } from '../../engine/runner/shortcuts.ts'
import { plansOfColumn, plansWithoutFault } from './column.ts'
import type { TableColumn } from './column.ts'
import { columns } from './columns.ts'
import { observeHarm } from './observe-harm.ts'
import type { Harm } from './observe-harm.ts'
import { measureForTable } from './table-lock.ts'
import type { TableLock, TableSettings } from './table-lock.ts'
import { OUTCOMES } from './table-row.ts'
import type { CellOutcome, LockRow, CellWithPlan, TableCell } from './table-row.ts'

/** An outcome, with the run that shows why no smaller remedy is enough. */
interface Judged {
  readonly outcome: CellOutcome
  readonly plan: Plan
  readonly harm?: Harm
  readonly note?: string
}

const isHarmful = ({ isDamaged, isUnwarned }: Harm): boolean => isDamaged || isUnwarned

type Remedies = Pick<TableColumn, 'defeatsWarnings'>

const judgeRuns = ({ algorithm, hasTokens }: TableLock, column: Remedies, plain: Plan): Judged => {
  const observed = (plan: Plan) => ({ plan, harm: observeHarm(new Runner(algorithm), plan) })
  let last = observed(plain)
  if (!isHarmful(last.harm)) {
    const { isStuck, isTested } = last.harm
    return { ...last, outcome: isStuck ? 'stuck' : isTested ? 'ok' : 'untested' }
  }
  if (column.defeatsWarnings !== true) {
    const careful = observed({ ...plain, workload: { ...plain.workload, careful: true } })
    if (!isHarmful(careful.harm)) return { ...last, outcome: 'warned' }
    if (careful.harm.isDamaged) last = careful
  }
  if (!hasTokens) return { ...last, outcome: 'UNSAFE' }
  const fenced = observed({ ...plain, store: { fencing: 'all' } })
  return fenced.harm.isDamaged ? { ...fenced, outcome: 'UNSAFE' } : { ...last, outcome: 'fenced' }
}

/** The outcome of one plan, whose clients ignore warnings and whose store checks nothing. */
const judgePlan = (lock: TableLock, column: Remedies, plan: Plan): Judged => {
  try {
    return judgeRuns(lock, column, plan)
  } catch (error) {
    if (!(error instanceof SimulationError)) throw error
    return { outcome: 'error', plan, note: error.message }
  }
}

/** Whether its run shows the outcome in full, by an overwritten update or a violation of liveness. */
const isEvident = ({ harm }: Judged): boolean =>
  harm !== undefined && (harm.isDamaged || (harm.isStuck && harm.violated.some(isLiveness)))

const ORDER = Object.keys(OUTCOMES)

const rankOf = (one: Judged): number => 2 * ORDER.indexOf(one.outcome) + Number(isEvident(one))

const waitOf = ({ harm }: Judged): number => harm?.waitMs ?? 0

/** The first of the worst plans. It stops at one that nothing can beat. */
const findWorst = (lock: TableLock, column: Remedies, plans: readonly Plan[]): Judged => {
  const all: Judged[] = []
  for (const plan of plans) {
    const one = judgePlan(lock, column, plan)
    all.push(one)
    if (one.outcome === 'error' || (one.outcome === 'UNSAFE' && isEvident(one))) break
  }
  const longer = (one: Judged, other: Judged): number =>
    one.outcome === 'ok' ? waitOf(other) - waitOf(one) : 0
  return all.toSorted(
    (one, other) => rankOf(other) - rankOf(one) || longer(one, other),
  )[0] as Judged
}

/** No cell is better than what the lock does without any fault. */
const findFloor = (lock: TableLock): Judged => ({
  note: 'even without a fault',
  ...findWorst(lock, {}, plansWithoutFault(lock)),
})

const measureCell = (lock: TableLock, column: TableColumn, floor: Judged): TableCell => {
  const { name, title, summary, showsWait = false } = column
  const head = { name, title, summary }
  const plans = plansOfColumn(lock, column)
  if ('skip' in plans) return { column: head, outcome: undefined, note: plans.skip }
  const own = findWorst(lock, column, plans)
  const isOwn = ORDER.indexOf(own.outcome) >= ORDER.indexOf(floor.outcome)
  const { outcome, plan, note } = isOwn ? own : floor
  const waitMs = showsWait && outcome === 'ok' ? waitOf(own) + (lock.skippedWaitMs ?? 0) : undefined
  return { column: head, outcome, plan, ...given({ note, waitMs }) }
}

/** A lock with the settings of the table: a store that checks nothing, and the servers that its module states. */
export const tableLockOf = (algorithm: AnyAlgorithm, settings: TableSettings = {}) => {
  const stated = statedFor(algorithm, settings.statedOptions)
  return measureForTable(new Runner(algorithm), {
    ...settings,
    store: { fencing: 'off' },
    statedOptions: Object.keys(stated).length === 0 ? undefined : stated,
  })
}

/** The row of a lock, or the reason why it has none. It takes some hundred runs. */
export const measureRow = (algorithm: AnyAlgorithm, settings?: TableSettings): LockRow | Skip =>
  remembered(new Runner(algorithm), ['row', settings], () => {
    const lock = tableLockOf(algorithm, settings)
    if ('skip' in lock) return lock
    const floor = findFloor(lock)
    const cells = columns.map((column) => measureCell(lock, column, floor))
    return { lock: lock.base.algorithm, cells }
  })

/** One cell with its plan, or the reason why the lock has no such cell. */
export const measureOneCell = (
  algorithm: AnyAlgorithm,
  column: TableColumn,
  settings?: TableSettings,
): CellWithPlan | Skip => {
  const lock = tableLockOf(algorithm, settings)
  if ('skip' in lock) return lock
  const { plan, ...cell } = measureCell(lock, column, findFloor(lock))
  return plan === undefined ? { skip: cell.note ?? '' } : { ...cell, plan }
}
