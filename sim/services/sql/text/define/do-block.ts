/** Executes a DO block that consists of statements, IF and EXCEPTION. */

import type { Execution } from '../../waits.ts'
import { warn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { atomically, beginReading } from '../blocks.ts'
import { CANCELED, raise, SqlError, unmodelled } from '../errors.ts'
import { runPlan } from '../plan/foreign-keys.ts'
import { isAboutRows, planStatement } from '../plan/statement.ts'
import type { Definitions } from '../syntax/definition-tree.ts'
import { parseBlock } from '../syntax/do-blocks.ts'
import type { Block, Step } from '../syntax/do-blocks.ts'
import type { Select, Term, Tree } from '../syntax/tree.ts'
import { givenIn } from './sequences.ts'

type RunCommand = (tree: Tree) => Execution<string>

function* isTrue(running: Running, whereClause: Term): Execution<boolean> {
  const SelectStmt: Select = { whereClause, limitOption: 'LIMIT_OPTION_DEFAULT', op: 'SETOP_NONE' }
  const plan = yield* planStatement(running, { SelectStmt }, undefined)
  return (yield* runPlan(running, plan, [])).rows.length > 0
}

function* runStatement(running: Running, tree: Tree, runCommand: RunCommand): Execution<unknown> {
  if ('VariableShowStmt' in tree) return unmodelled('DO with SHOW')
  if (!isAboutRows(tree)) return yield* runCommand(tree)
  const plan = yield* planStatement(running, tree, undefined)
  if (plan.query.columns !== undefined) raise('42601', 'query has no destination for result data')
  return yield* runPlan(running, plan, [])
}

function* runBlock(
  running: Running,
  { steps, handlers }: Block,
  runCommand: RunCommand,
): Execution<boolean> {
  const body = runSteps(running, steps, runCommand)
  try {
    return yield* handlers.length === 0 ? body : atomically(running, body)
  } catch (error) {
    if (!(error instanceof SqlError) || error.code === CANCELED.code) throw error
    const handler = handlers.find(
      ({ codes }) => codes.includes(error.code) || codes.includes('others'),
    )
    if (handler === undefined) throw error
    return yield* runSteps(running, handler.steps, runCommand)
  }
}

/** Returns whether a RETURN has ended them. */
function* runSteps(
  running: Running,
  steps: readonly Step[],
  runCommand: RunCommand,
): Execution<boolean> {
  for (const step of steps) {
    if (yield* runStep(running, step, runCommand)) return true
  }
  return false
}

function* runStep(running: Running, step: Step, runCommand: RunCommand): Execution<boolean> {
  if (step.kind === 'block') return yield* runBlock(running, step, runCommand)
  if (step.kind === 'if')
    return yield* runSteps(
      running,
      (yield* isTrue(running, step.condition)) ? step.steps : step.otherwise,
      runCommand,
    )
  if (step.kind === 'sql') yield* runStatement(running, step.tree, runCommand)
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
    runCommand,
  )
  return 'DO'
}
