/** Joins the entries of FROM in nested loops. Each condition is evaluated as soon as its rows are known. */

import type { Execution } from '../../../../services/sql/waits.ts'
import { noteDifference } from '../request-notes.ts'
import type { Datum } from '../values/types.ts'
import type { Cursor } from './cursors.ts'
import { passes } from './filters.ts'
import type { Filter, JoinPartner } from './filters.ts'
import { lookupIn } from './lookups.ts'
import { columnsFrom, NO_ROW, restoreRows } from './scope.ts'
import type { Evaluation, QueryPlan, Range, ReadRows, RowCheck } from './scope.ts'
import { isVolatile, takesAdvisoryLock } from './terms.ts'

/** A table, query or function in FROM. */
export interface RowSource {
  readonly range: Range
  /** The entries beside it whose rows it uses, as LATERAL allows. */
  readonly needs: readonly Range[]
  readonly read: ReadRows
  /** What computes its rows, unless it is a table. */
  readonly query?: QueryPlan
  /** Set for a subquery. Unlike a WITH that locks, it is a part of the join for PostgreSQL's optimizer. */
  readonly partner?: JoinPartner
  /** Replaces `read` for a query that takes locks. */
  readonly cursor?: ((evaluation: Evaluation, admits: RowCheck) => Cursor) | undefined
}

/** A join as a part of another is the nullable side of an outer join. */
export type JoinPart = RowSource | Join

/** Called for each match, which is in the current rows. Returns whether more are wanted. */
export type Visit = () => Execution<boolean>

interface Loop {
  readonly part: JoinPart
  readonly filters: readonly Filter[]
}

export const rangesOf = (part: JoinPart): readonly Range[] =>
  part instanceof Join ? part.ranges : [part.range]

/** Whether something needs no row of these parts. */
const isIndependentOf =
  (parts: readonly JoinPart[]) =>
  ({ needs }: { readonly needs: readonly Range[] }): boolean =>
    !parts.flatMap(rangesOf).some((range) => needs.includes(range))

/** The next part: the first that needs no scan of a table, because it may give the keys of others. Or else the first. */
const nextOf = (
  open: readonly JoinPart[],
  filters: readonly Filter[],
): readonly [written: JoinPart, executed: JoinPart] => {
  const demands = filters.flatMap((filter) => filter.demands).filter(isIndependentOf(open))
  const possible = open.filter(isIndependentOf(open))
  for (const part of possible) {
    if (part instanceof Join) continue
    const read = part.range.table === undefined ? part.read : lookupIn(part.range, demands)
    if (read !== undefined) return [part, { ...part, read }]
  }
  const next = possible[0] as JoinPart
  return [next, next]
}

/** Visits the rows of a query that takes locks. The conditions that PostgreSQL moves into it are evaluated before a row is locked. */
function* eachLocked(
  evaluation: Evaluation,
  { range, partner }: RowSource,
  open: NonNullable<RowSource['cursor']>,
  filters: readonly Filter[],
  visit: Visit,
): Execution<boolean> {
  const isOpen = partner?.query.locking?.isFenced === false
  const moved = filters.filter(
    ({ isMovable, needs }) => isOpen && isMovable && needs.every((each) => each === range),
  )
  const select = (values: readonly Datum[]): void => {
    evaluation.rows[range.slot] = { columns: columnsFrom(range.columns, values) }
  }
  const cursor = open(evaluation, (values) => {
    if (moved.length > 0) select(values)
    return passes(evaluation, moved)
  })
  for (let position = 0; ; position++) {
    const values = yield* cursor.rowAt(position)
    if (values === undefined) return true
    select(values)
    if (!(yield* visit())) return false
  }
}

/** Not a closure, because V8 makes a prototype for each new generator function. */
function* visitMatch(
  evaluation: Evaluation,
  filters: readonly Filter[],
  visit: Visit,
): Execution<boolean> {
  if (!(yield* passes(evaluation, filters))) return true
  // The visit replaces the rows that it locks or changes, but the loops go on with those of the snapshot.
  const seen = [...evaluation.rows]
  const goesOn = yield* visit()
  restoreRows(evaluation, seen)
  return goesOn
}

export class Join {
  readonly ranges: readonly Range[]
  /** The ranges outside of it whose rows it uses. */
  readonly needs: readonly Range[]
  readonly sources: readonly RowSource[]
  readonly partners: readonly JoinPartner[]
  /** Whether a condition takes an advisory lock for each row of a scan. */
  private readonly locksInScan: boolean = false
  private readonly filters: readonly Filter[]
  /** The conditions that are the same for all rows. They are evaluated first, also if there is no row. */
  private readonly gates: readonly Filter[]
  private readonly loops: Loop[] = []

  constructor(parts: readonly JoinPart[], filters: readonly Filter[]) {
    this.ranges = parts.flatMap(rangesOf)
    this.needs = [...parts, ...filters]
      .flatMap(({ needs }) => needs)
      .filter((range) => !this.ranges.includes(range))
    this.sources = parts.flatMap((part) => (part instanceof Join ? part.sources : part))
    this.partners = [...this.sources, ...filters].flatMap(({ partner }) => partner ?? [])
    this.filters = filters.toSorted((one, other) => one.rank - other.rank)
    this.gates = this.filters.filter(({ needs, term }) => needs.length === 0 && !isVolatile(term))
    let waiting = this.filters.filter((each) => !this.gates.includes(each))
    for (let open = parts; open.length > 0;) {
      const [next, part] = nextOf(open, filters)
      open = open.filter((each) => each !== next)
      // A condition without columns, such as a lock with a constant key, belongs to the whole join.
      const due = waiting
        .filter(isIndependentOf(open))
        .filter(({ needs }) => needs.length > 0 || open.length === 0)
      waiting = waiting.filter((each) => !due.includes(each))
      const isScan = part === next && !(part instanceof Join) && part.range.table !== undefined
      this.locksInScan ||=
        isScan && due.some(({ term, needs }) => needs.length > 0 && takesAdvisoryLock(term))
      this.loops.push({ part, filters: due })
    }
  }

  /** Visits the matches one after the other, so a condition takes no more locks than a LIMIT needs. False if it was stopped. */
  *each(evaluation: Evaluation, visit: Visit): Execution<boolean> {
    if (this.locksInScan) noteDifference(evaluation.running, 'lock-in-condition')
    if (this.loops.length === 0)
      return !(yield* passes(evaluation, this.filters)) || (yield* visit())
    return !(yield* passes(evaluation, this.gates)) || (yield* this.loop(0, evaluation, visit))
  }

  /** Whether the current rows still match after one has changed. No other partner is searched for it (executor/README, EvalPlanQual). */
  *stillMatches(evaluation: Evaluation): Execution<boolean> {
    for (const { part } of this.loops)
      if (part instanceof Join && !(yield* part.stillMatches(evaluation))) part.clear(evaluation)
    return yield* passes(evaluation, this.filters)
  }

  private clear({ rows }: Evaluation): void {
    for (const { slot } of this.ranges) rows[slot] = NO_ROW
  }

  private *loop(depth: number, evaluation: Evaluation, visit: Visit): Execution<boolean> {
    const { part, filters } = this.loops[depth] as Loop
    const inner =
      depth === this.loops.length - 1 ? visit : () => this.loop(depth + 1, evaluation, visit)
    let isFound = false
    const found: Visit = () => {
      isFound = true
      return visitMatch(evaluation, filters, inner)
    }
    if (part instanceof Join) {
      const goesOn = yield* part.each(evaluation, found)
      if (isFound) return goesOn
      part.clear(evaluation)
      return yield* found()
    }
    if (part.cursor !== undefined)
      return yield* eachLocked(evaluation, part, part.cursor, filters, found)
    for (const row of yield* part.read(evaluation)) {
      evaluation.rows[part.range.slot] = row
      if (!(yield* found())) return false
    }
    return true
  }
}
