/** Plans a call in FROM (manual, queries-table-expressions, "Table Functions"). */

import { unmodelled } from '../errors.ts'
import type { FunctionCall, FunctionSource, Term } from '../syntax/tree.ts'
import type { Datum } from '../values/types.ts'
import { assumed, writtenType } from './coerce.ts'
import { planIn } from './expressions.ts'
import { entriesFrom, recordsFrom } from './records.ts'
import type { Planned, Planner, Scope } from './scope.ts'
import { SET_FUNCTIONS } from './set-functions.ts'
import type { PlannedRows, PlannedSet } from './set-functions.ts'
import { calledName } from './terms.ts'

/** Side by side. The shorter ones are filled with NULL. */
const zipped = (sets: readonly PlannedSet[], unnamed?: string): PlannedRows => ({
  columns: sets.map(({ column = unnamed, type }) => ({ name: column, type })),
  *rows(evaluation) {
    const all: (readonly Datum[])[] = []
    for (const set of sets) all.push(yield* set.values(evaluation))
    const length = Math.max(...all.map((values) => values.length))
    return Array.from({ length }, (_, at) => all.map((values) => values[at] ?? null))
  },
})

const temporaryCall = (planner: Planner, name: string): PlannedRows | undefined => {
  const defined = assumed(planner, ({ backend }) => backend.revocable.functions?.get(name))
  return (
    defined && {
      columns: defined.columns,
      *rows({ running }) {
        if (planner.uses.length > 0) unmodelled('a temporary function in a statement with tables')
        return [yield* defined.call(running)]
      },
    }
  )
}

const single = (value: Planned): PlannedRows => ({
  columns: [{ type: value.type }],
  *rows(evaluation) {
    return [[yield* value.get(evaluation)]]
  },
})

export const planCall = (
  scope: Scope,
  call: FunctionCall,
  definitions: FunctionSource['coldeflist'],
): PlannedRows => {
  const name = calledName(call)
  const plan = (term: Term) => planIn(scope, 'functions in FROM', term)
  const given = (): readonly Planned[] =>
    (call.args ?? []).map((each) =>
      'NamedArgExpr' in each ? unmodelled(`a named argument of ${name}()`) : plan(each),
    )
  if (call.agg_order ?? call.agg_distinct ?? call.agg_star ?? call.agg_filter ?? call.over)
    return single(plan({ FuncCall: call }))
  if (definitions !== undefined) {
    const columns = definitions.map(({ ColumnDef: { colname, typeName } }) => ({
      name: colname,
      ...writtenType(scope.planner, typeName),
    }))
    return recordsFrom(name, given(), columns) ?? unmodelled(`a list of columns for ${name}()`)
  }
  const planSet = SET_FUNCTIONS.get(name)
  if (planSet !== undefined) {
    const values = given()
    return name === 'unnest' && values.length > 1
      ? zipped(
          values.map((each) => planSet([each])),
          name,
        )
      : zipped([planSet(values)])
  }
  const isTemporary = call.funcname[0]?.String.sval === 'pg_temp' && call.args === undefined
  return (
    (isTemporary ? temporaryCall(scope.planner, name) : entriesFrom(name, given)) ??
    single(plan({ FuncCall: call }))
  )
}
