/** Plans the function of a row trigger. Only assignments, IF, RAISE and RETURN are executed (manual, plpgsql-trigger). */

import type { Columns } from '../../../../services/sql/values.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { warn } from '../backend.ts'
import { raise, SqlError, Unmodelled, unmodelled } from '../errors.ts'
import type { Column, TableDefinition, Trigger, TriggerEvent } from '../storage/catalog.ts'
import { refuseTable, unknownValues } from '../storage/gaps.ts'
import { gapOfTrigger } from '../storage/triggers.ts'
import { parseFunction } from '../syntax/do-blocks.ts'
import type { Raise, Step } from '../syntax/do-blocks.ts'
import { wordsOf } from '../syntax/nodes.ts'
import type { Term, Terms } from '../syntax/tree.ts'
import { contextOf } from '../value-context.ts'
import { textOf } from '../values/types.ts'
import { argumentOf, assigned, typed, writtenType } from './coerce.ts'
import { planIn } from './expressions.ts'
import { columnsOf, NO_ROW, Scope, valuesOf } from './scope.ts'
import type { Evaluation, Planned, Planner, Range } from './scope.ts'
import { hasPart, namesIn } from './terms.ts'

/** What RETURN has given; `row` is undefined for NULL. */
type Returned = { readonly row: Columns | undefined } | undefined

type Action = (evaluation: Evaluation) => Execution<Returned>

export class TriggerProgram {
  /** Whether it has no part that ends the run. */
  isComplete = true
  private readonly scope: Scope
  private readonly table: TableDefinition
  private readonly trigger: Trigger
  private readonly event: TriggerEvent
  /** OLD, NEW, and the variables that can hold a row. */
  private readonly records = new Map<string, Range>()
  private variables: Range | undefined

  constructor(planner: Planner, table: TableDefinition, trigger: Trigger, event: TriggerEvent) {
    this.scope = new Scope(planner)
    this.table = table
    this.trigger = trigger
    this.event = event
    for (const name of ['old', 'new']) this.addRecord(name)
  }

  /** Gives OLD and NEW their rows, and makes all variables NULL. */
  begin({ rows }: Evaluation, old: Columns | undefined, row: Columns | undefined): void {
    for (const [name, { slot }] of this.records) {
      const columns = name === 'old' ? old : name === 'new' ? row : undefined
      rows[slot] = columns === undefined ? NO_ROW : { columns }
    }
    if (this.variables) rows[this.variables.slot] = { columns: this.given() }
  }

  condition(term: Term): Planned['get'] {
    return this.orRefusal(() => {
      const test = argumentOf('IF', this.value(term), 'bool')
      return (evaluation) => test.get(evaluation)
    })
  }

  /** Undefined stands for a function that is not known. */
  body(source: string | undefined): (evaluation: Evaluation) => Execution<Columns | undefined> {
    const run = this.orRefusal(() => {
      const { variables, steps } = parseFunction(source ?? unmodelled('its function'))
      const columns = Object.keys(this.given()).map((name) => ({ name, type: 'text' }) as const)
      const declared = variables.flatMap(({ name, type }) => {
        if (type.names.at(-1)?.String.sval !== 'record')
          return { name, ...writtenType(this.scope.planner, type) }
        this.addRecord(name)
        return []
      })
      this.variables = this.scope.addRange({ name: '', columns: [...columns, ...declared] })
      return this.steps(steps)
    })
    return function* (evaluation) {
      const returned = yield* run(evaluation)
      return (returned ?? raise('2F005', 'control reached end of trigger procedure without RETURN'))
        .row
    }
  }

  private given(): Columns {
    const { table, trigger, event } = this
    return {
      tg_op: event.toUpperCase(),
      tg_name: trigger.name,
      tg_when: 'BEFORE',
      tg_level: 'ROW',
      tg_table_name: table.name,
      tg_table_schema: table.schema,
    }
  }

  private addRecord(name: string): void {
    const range = this.scope.addRange({ name, columns: this.table.columns })
    this.scope.qualifiedOnly.push(...columnsOf(range))
    this.records.set(name, range)
  }

  /** PL/pgSQL plans a step when it first reaches it, so one that cannot be planned only ends a run that does. */
  private orRefusal<Result>(plan: () => (evaluation: Evaluation) => Execution<Result>) {
    try {
      return plan()
    } catch (error) {
      if (!(error instanceof Unmodelled || error instanceof SqlError)) throw error
      this.isComplete = false
      const { table, trigger } = this
      return (): never => refuseTable(table, gapOfTrigger(trigger))
    }
  }

  /** The record that a term stands for: `NEW`, `NEW.*` or `ROW(NEW.*)`. */
  private recordIn(term: Term | undefined): Range | undefined {
    if (term === undefined) return undefined
    if ('RowExpr' in term && term.RowExpr.args.length === 1) {
      const [only] = term.RowExpr.args as [Term]
      return namesIn(only).at(-1) === '*' ? this.recordIn(only) : undefined
    }
    const [name = '', field = '*'] = namesIn(term)
    return field === '*' ? this.records.get(name) : undefined
  }

  /** Writes a comparison of two records as one of their fields. */
  private withFields(test: Terms['A_Expr']): Terms['A_Expr'] {
    if (test.kind !== 'AEXPR_DISTINCT' && test.kind !== 'AEXPR_NOT_DISTINCT') return test
    const [lexpr, rexpr] = [test.lexpr, test.rexpr].map((side): Term | undefined => {
      const range = this.recordIn(side)
      const args = range?.columns.map(({ name }) => ({
        ColumnRef: { fields: wordsOf(range.name, name) },
      }))
      return args && { RowExpr: { args, row_format: 'COERCE_IMPLICIT_CAST' } }
    })
    return lexpr && rexpr ? { ...test, lexpr, rexpr } : test
  }

  private value(term: Term): Planned {
    // A query in a function has its own snapshot.
    if (hasPart(term, (part) => 'SubLink' in part || 'ParamRef' in part)) unmodelled('a subquery')
    const written = JSON.parse(JSON.stringify(term), (key, node: Terms['A_Expr']) =>
      key === 'A_Expr' ? this.withFields(node) : node,
    ) as Term
    return planIn(this.scope, 'triggers', written)
  }

  private steps(steps: readonly Step[]): Action {
    const actions = steps.map((step) => this.orRefusal(() => this.step(step)))
    return function* (evaluation) {
      let returned: Returned
      for (const action of actions) returned ??= yield* action(evaluation)
      return returned
    }
  }

  private step(step: Step): Action {
    if (step.kind === 'null') return this.steps([])
    if (step.kind === 'block' && step.handlers.length === 0) return this.steps(step.steps)
    if (step.kind === 'assign') return this.assignment(step.names, step.value)
    if (step.kind === 'raise') return this.raising(step)
    if (step.kind === 'return') return this.returning(step.value)
    if (step.kind !== 'if') return unmodelled('a statement')
    const test = this.condition(step.condition)
    const [met, otherwise] = [this.steps(step.steps), this.steps(step.otherwise)]
    return function* (evaluation) {
      return yield* ((yield* test(evaluation)) === 1 ? met : otherwise)(evaluation)
    }
  }

  private assignment([first = '', field]: readonly string[], term: Term): Action {
    const record = this.records.get(first)
    if (record !== undefined && field === undefined) {
      const source = this.recordIn(term) ?? unmodelled('a row')
      return function* ({ rows }) {
        rows[record.slot] = rows[source.slot] ?? NO_ROW
        return undefined
      }
    }
    const { slot, columns } = (field === undefined ? this.variables : record) ?? unmodelled(first)
    const name = field ?? first
    const column = (columns.find((each) => each.name === name) ?? unmodelled(name)) as Column
    if (column.gap ?? unknownValues(column)) unmodelled(name)
    const planned = assigned(this.value(term), { ...column, sizes: column.sizes ?? [] })
    const isDeclared = first !== 'old' && first !== 'new'
    return function* (evaluation) {
      if (isDeclared && evaluation.rows[slot] === NO_ROW)
        raise('55000', `record "${first}" is not assigned yet`)
      const value = yield* planned.get(evaluation)
      const { [name]: _, ...others } = evaluation.rows[slot]?.columns ?? {}
      evaluation.rows[slot] = { columns: value === null ? others : { ...others, [name]: value } }
      return undefined
    }
  }

  private raising({ isError, code, texts, values }: Raise): Action {
    const planned = values.map((term) => typed(this.value(term)))
    return function* (evaluation) {
      const { running } = evaluation
      const shown = (yield* valuesOf(evaluation, planned)).map((value, at) =>
        value === null
          ? '<NULL>'
          : textOf((planned[at] as Planned).type, value, contextOf(running)),
      )
      const text = String.raw({ raw: texts }, ...shown)
      if (isError) raise(code, text)
      warn(running, code, text)
      return undefined
    }
  }

  private returning(term: Term | undefined): Action {
    const isNull = term !== undefined && 'A_Const' in term && term.A_Const.isnull === true
    const record = isNull ? undefined : (this.recordIn(term) ?? unmodelled('this RETURN'))
    return function* ({ rows }) {
      const row = record && rows[record.slot]
      return { row: row === NO_ROW ? undefined : row?.columns }
    }
  }
}
