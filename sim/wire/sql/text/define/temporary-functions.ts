/** Functions in `pg_temp` with OUT parameters. Only their session sees them, and here they must not outlive its transaction. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running, TemporaryFunction } from '../backend.ts'
import { raise, unmodelled } from '../errors.ts'
import { isTable, lookUp } from '../storage/catalog.ts'
import { nameFrom, typeNamed } from '../storage/named-types.ts'
import { parseFunction } from '../syntax/do-blocks.ts'
import type {
  CreateTemporary,
  DropTemporary,
  TemporaryFunctionTree,
} from '../syntax/temporary-functions.ts'
import type { Term, Tree, TypeName } from '../syntax/tree.ts'
import { namesIn } from '../plan/terms.ts'
import { rowType } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { runSteps } from './do-block.ts'
import type { RunCommand } from './do-block.ts'
import { beginDefining } from './entries.ts'
import { reportMissing } from './names.ts'
import { givenIn } from './sequences.ts'

export const isAboutTemporaryFunction = (tree: Tree): tree is TemporaryFunctionTree =>
  'CreateFunctionStmt' in tree
    ? 'parameters' in tree.CreateFunctionStmt
    : 'DropStmt' in tree && tree.DropStmt.removeType === 'OBJECT_FUNCTION'

/** The name of a table stands for its rows. */
const typeOf = (running: Running, name: TypeName): Type => {
  const table = name.arrayBounds ? undefined : lookUp(running, nameFrom(name.names))
  return table && isTable(table) ? rowType(table.columns) : typeNamed(running, name).type
}

const usesAny = (node: unknown, names: readonly string[]): boolean =>
  typeof node === 'object' &&
  node !== null &&
  (names.includes(namesIn(node as Term)[0] ?? '') ||
    Object.values(node).some((part) => usesAny(part, names)))

const put = ({ backend }: Running, name: string, defined: TemporaryFunction | undefined): void => {
  const functions = new Map(backend.revocable.functions)
  if (defined === undefined) functions.delete(name)
  else functions.set(name, defined)
  backend.revocable = {
    ...backend.revocable,
    functions: functions.size > 0 ? functions : undefined,
  }
}

const create = (running: Running, tree: CreateTemporary, runCommand: RunCommand): string => {
  const tag = beginDefining(running, 'CREATE FUNCTION')
  const given = givenIn(tree.options)
  const name = nameFrom(tree.funcname).relname
  const columns = tree.parameters.map(({ FunctionParameter: each }) => ({
    name: each.name,
    type: typeOf(running, each.argType),
  }))
  const names = columns.map((each) => each.name)
  const body = given.get('as')?.List?.items[0]?.String.sval
  const isPlain = names.length > 1 && new Set(names).size === names.length
  if (given.get('language')?.String?.sval !== 'plpgsql' || body === undefined || !isPlain)
    return unmodelled('this form of CREATE FUNCTION')
  const { variables, steps } = parseFunction(body)
  if (variables.length > 0 || usesAny(steps, [...names, 'found', 'sqlerrm', 'sqlstate']))
    unmodelled('a function that reads its variables')
  const former = running.backend.revocable.functions?.get(name)
  if (former && !tree.replace)
    raise('42723', `function "${name}" already exists with same argument types`)
  if (former && JSON.stringify(former.columns) !== JSON.stringify(columns))
    raise('42P13', 'cannot change return type of existing function')
  put(running, name, {
    columns,
    *call(caller) {
      const outputs = columns.map((column) => ({ ...column, value: null as Datum }))
      yield* runSteps(caller, steps, { runCommand, variables: outputs })
      return outputs.map(({ value }) => value)
    },
  })
  return tag
}

const drop = (running: Running, { objects, missing_ok: mayLack }: DropTemporary): string => {
  const tag = beginDefining(running, 'DROP FUNCTION')
  const name = nameFrom(objects[0].ObjectWithArgs.objname).relname
  if (running.backend.revocable.functions?.has(name)) put(running, name, undefined)
  else reportMissing(running, mayLack, '42883', `function pg_temp.${name}()`)
  return tag
}

export function* changeTemporaryFunction(
  running: Running,
  tree: TemporaryFunctionTree,
  runCommand: RunCommand,
): Execution<string> {
  // Migrations have their own rules for functions.
  if (running.backend.loading !== undefined) unmodelled('a temporary function')
  return 'DropStmt' in tree
    ? drop(running, tree.DropStmt)
    : create(running, tree.CreateFunctionStmt, runCommand)
}
