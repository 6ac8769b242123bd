/** Executes a DO block, or a temporary function, that consists of statements, IF and EXCEPTION. */

import type { Execution } from '../../../../services/sql/waits.ts'
import { warn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { atomically, beginReading } from '../blocks.ts'
import { CANCELED, raise, SqlError, unmodelled } from '../errors.ts'
import { runPlan } from '../plan/foreign-keys.ts'
import { isAboutRows, planStatement } from '../plan/statement.ts'
import { noteInnerTag } from '../request-notes.ts'
import type { Definitions } from '../syntax/definition-tree.ts'
import { parseBlock } from '../syntax/do-blocks.ts'
import type { Block, Step } from '../syntax/do-blocks.ts'
import type { DataStatement, Select, Term, Tree } from '../syntax/tree.ts'
import { packed } from '../values/arrays.ts'
import { fieldsOf } from '../values/types.ts'
import type { Datum, Field, Type } from '../values/types.ts'
import { givenIn } from './sequences.ts'

export type RunCommand = (running: Running, tree: Tree) => Execution<string>

interface Variable extends Field {
  value: Datum
}

interface Frame {
  readonly runCommand: RunCommand
  readonly variables: readonly Variable[]
  /** Set within a handler. */
  readonly caught?: SqlError
}

function* isTrue(running: Running, whereClause: Term): Execution<boolean> {
  const SelectStmt: Select = { whereClause, limitOption: 'LIMIT_OPTION_DEFAULT', op: 'SETOP_NONE' }
  const plan = yield* planStatement(running, { SelectStmt }, undefined)
  return (yield* runPlan(running, plan, [])).rows.length > 0
}

function* runStatement(running: Running, tree: Tree, frame: Frame): Execution<unknown> {
  if ('VariableShowStmt' in tree) return unmodelled('DO with SHOW')
  if (!isAboutRows(tree)) return yield* frame.runCommand(running, tree)
  const plan = yield* planStatement(running, tree, undefined)
  if (plan.query.columns !== undefined) raise('42601', 'query has no destination for result data')
  return yield* runPlan(running, plan, [])
}

/** The model converts no value when it assigns one. */
const variableFor = ({ variables }: Frame, name: string, types: readonly Type[]): Variable => {
  const variable = variables.find((each) => each.name === name) ?? unmodelled('DO with variables')
  const wanted = (fieldsOf(variable.type) ?? [variable]).map(({ type }) => type)
  return String(wanted) === String(types)
    ? variable
    : unmodelled(`a value of another type for the variable ${name}`)
}

function* runInto(running: Running, tree: Tree, name: string, frame: Frame): Execution<void> {
  const plan = yield* planStatement(running, tree as DataStatement, undefined)
  const types = (plan.query.columns ?? []).map(({ type }) => type)
  const variable = variableFor(frame, name, types)
  noteInnerTag(running, `${plan.command} 0`)
  const { rows } = yield* runPlan(running, plan, [])
  if (rows.length > 1) raise('P0003', 'query returned more than one row')
  noteInnerTag(running, `${plan.command} ${rows.length}`)
  const [row = []] = rows
  variable.value = fieldsOf(variable.type)
    ? packed(types.map((_, at) => row[at] ?? null))
    : (row[0] ?? null)
}

function* runBlock(running: Running, { steps, handlers }: Block, frame: Frame): Execution<boolean> {
  const body = runSteps(running, steps, frame)
  try {
    return yield* handlers.length === 0 ? body : atomically(running, body)
  } catch (error) {
    if (!(error instanceof SqlError) || error.code === CANCELED.code) throw error
    const handler = handlers.find(
      ({ codes }) => codes.includes(error.code) || codes.includes('others'),
    )
    if (handler === undefined) throw error
    return yield* runSteps(running, handler.steps, { ...frame, caught: error })
  }
}

/** Returns whether a RETURN has ended them. */
export function* runSteps(
  running: Running,
  steps: readonly Step[],
  frame: Frame,
): Execution<boolean> {
  for (const step of steps) {
    if (yield* runStep(running, step, frame)) return true
  }
  return false
}

function* runStep(running: Running, step: Step, frame: Frame): Execution<boolean> {
  if (step.kind === 'block') return yield* runBlock(running, step, frame)
  if (step.kind === 'if')
    return yield* runSteps(
      running,
      (yield* isTrue(running, step.condition)) ? step.steps : step.otherwise,
      frame,
    )
  if (step.kind === 'sql') yield* runStatement(running, step.tree, frame)
  if (step.kind === 'into') yield* runInto(running, step.tree, step.name, frame)
  if (step.kind === 'detail')
    variableFor(frame, step.name, ['text']).value =
      frame.caught?.details.detail ?? unmodelled('the detail of this error')
  if (step.kind === 'assign' || (step.kind === 'return' && step.value))
    unmodelled('DO with variables')
  if (step.kind === 'raise') {
    if (step.values.length > 0) unmodelled('DO with this form of RAISE')
    if (step.isError) raise(step.code, step.texts.join())
    warn(running, step.code, step.texts.join())
  }
  return step.kind === 'return'
}

export function* doBlock(
  running: Running,
  { args }: Definitions['DoStmt'],
  runCommand: RunCommand,
): Execution<string> {
  const given = givenIn(args)
  const language = given.get('language')?.String?.sval ?? 'plpgsql'
  if (language !== 'plpgsql') unmodelled(`a procedure in ${language}`)
  beginReading(running)
  yield* runBlock(
    running,
    parseBlock(given.get('as')?.String?.sval ?? '', running.backend.loading !== undefined),
    { runCommand, variables: [] },
  )
  return 'DO'
}
