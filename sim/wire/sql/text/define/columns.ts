/** Makes a column from its definition (src/backend/parser/parse_utilcmd.c). */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise, unmodelled } from '../errors.ts'
import { newPlanner } from '../plan/statement.ts'
import { defaultOf } from '../plan/target.ts'
import { entryOf, lookUp, nameIn, noRelation } from '../storage/catalog.ts'
import type { Column, Named } from '../storage/catalog.ts'
import { typeNamed } from '../storage/named-types.ts'
import type { ColumnDefinition, ColumnType, Constraint } from '../syntax/definition-tree.ts'
import { wordsOf } from '../syntax/nodes.ts'
import type { Term } from '../syntax/tree.ts'
import type { Type } from '../values/types.ts'
import { baseTypeOf } from './domains.ts'
import { gapFrom, gapIn } from './find-gaps.ts'
import { namesOf, notNullName, unqualified } from './names.ts'
import { sequenceFor } from './sequences.ts'
import { mapColumns } from './stored-terms.ts'

const SERIALS = new Map<string, Type>([
  ['smallserial', 'int2'],
  ['serial2', 'int2'],
  ['serial', 'int4'],
  ['serial4', 'int4'],
  ['bigserial', 'int8'],
  ['serial8', 'int8'],
])

/** Whether a collation sorts as the model does. */
export const isPlainCollation = (name = 'default'): boolean =>
  /^(?:default|C|POSIX|ucs_basic)$/.test(name)

/** A column of an unknown type has a gap, and counts as text. */
export const typeFields = (
  running: Running,
  name: string,
  { typeName, collClause }: ColumnType,
): Pick<Column, 'type' | 'sizes' | 'gap' | 'writtenType' | 'mayBeDomain' | 'baseType'> => {
  const type = namesOf(typeName.names).at(-1) as string
  const mayBeDomain = entryOf(running, unqualified('other type', type).id) && true
  try {
    const collation = namesOf(collClause?.collname).at(-1)
    if (!isPlainCollation(collation)) unmodelled(`the collation ${collation}`)
    if (mayBeDomain) unmodelled(`the type ${type}`)
    return {
      ...typeNamed(running, typeName),
      gap: undefined,
      writtenType: undefined,
      mayBeDomain,
      baseType: undefined,
    }
  } catch (error) {
    return {
      type: 'text',
      sizes: [],
      writtenType: type,
      mayBeDomain,
      baseType: baseTypeOf(running, typeName),
      gap: gapFrom(running, error, `the column "${name}"`),
    }
  }
}

/** The name in `nextval('name')`. */
const sequenceIn = (term: Term | undefined): string | undefined => {
  if (!term || !('FuncCall' in term) || namesOf(term.FuncCall.funcname).at(-1) !== 'nextval')
    return undefined
  const [first] = term.FuncCall.args ?? []
  const text = first && 'TypeCast' in first ? first.TypeCast.arg : first
  return text && 'A_Const' in text ? text.A_Const.sval?.sval : undefined
}

/** A column with another default, or without one. Mistakes in it are reported now. */
export const withDefault = (running: Running, column: Column, term: Term | undefined): Column => {
  const bare = { ...column, sequence: undefined, byDefault: undefined, defaultGap: undefined }
  const name = sequenceIn(term)
  if (name !== undefined)
    return { ...bare, sequence: (lookUp(running, nameIn(name)) ?? noRelation(nameIn(name))).id }
  if (term === undefined || ('A_Const' in term && term.A_Const.isnull)) return bare
  const after = { ...bare, byDefault: term }
  const plan = () => defaultOf(newPlanner(running, term, undefined), after)
  return { ...after, defaultGap: gapIn(running, `the default of "${column.name}"`, plan) }
}

export const required = (table: Named, column: Column, constraint?: string): Column => ({
  ...column,
  isRequired: true,
  requiredBy: column.requiredBy ?? constraint ?? notNullName(table, column.name),
})

export function* withIdentity(
  running: Running,
  table: Named,
  column: Column,
  said: Constraint,
): Execution<Column> {
  const sequence = yield* sequenceFor(running, table, column, said.options)
  return {
    ...required(table, column),
    sequence,
    isIdentity: true,
    isGenerated: said.generated_when === 'a',
  }
}

/** Also creates its sequence. */
export function* columnFrom(
  running: Running,
  table: Named,
  tree: ColumnDefinition,
): Execution<Column> {
  const { colname: name, typeName, constraints = [] } = tree
  const own = (kind: Constraint['contype']) =>
    constraints.map((each) => each.Constraint).filter(({ contype }) => contype === kind)
  const serial = SERIALS.get(namesOf(typeName.names).join())
  const [[identity], [notNull], [byDefault, second]] = [
    own('CONSTR_IDENTITY'),
    own('CONSTR_NOTNULL'),
    own('CONSTR_DEFAULT'),
  ]
  const mistake = (text: string): never =>
    raise('42601', `${text} for column "${name}" of table "${table.name}"`)
  if (byDefault && (second ?? serial)) mistake('multiple default values specified')
  if (identity && (byDefault ?? serial)) mistake('both default and identity specified')
  if (notNull && own('CONSTR_NULL').length > 0) mistake('conflicting NULL/NOT NULL declarations')
  const plain: Column = {
    name,
    isRequired: false,
    ...(serial ? { type: serial, sizes: [] } : typeFields(running, name, tree)),
  }
  const column = notNull ? required(table, plain, notNull.conname) : plain
  if (identity) return yield* withIdentity(running, table, column, identity)
  if (serial)
    return { ...required(table, column), sequence: yield* sequenceFor(running, table, column) }
  const generatedAs = own('CONSTR_GENERATED')[0]?.raw_expr
  if (generatedAs) return { ...column, isGenerated: true, generatedAs: mapColumns(generatedAs) }
  return withDefault(running, column, byDefault?.raw_expr)
}

const TIMINGS: Partial<Record<Constraint['contype'], Partial<Constraint>>> = {
  CONSTR_ATTR_DEFERRABLE: { deferrable: true },
  CONSTR_ATTR_DEFERRED: { deferrable: true, initdeferred: true },
}

/** The keys and checks in the definition of a column, as constraints of its table. */
export const constraintsIn = ({
  colname,
  constraints = [],
}: ColumnDefinition): readonly Constraint[] => {
  const found: Constraint[] = []
  const keys = wordsOf(colname)
  for (const { Constraint: said } of constraints) {
    const timing = TIMINGS[said.contype]
    if (timing)
      found.push({ ...(found.pop() ?? raise('42601', 'misplaced DEFERRABLE clause')), ...timing })
    else if (/CHECK|PRIMARY|UNIQUE|FOREIGN/.test(said.contype))
      found.push({ ...said, keys, fk_attrs: keys })
  }
  return found
}
