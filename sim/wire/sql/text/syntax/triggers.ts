/** Reads CREATE TRIGGER, and CREATE FUNCTION for the function of a trigger. */

import { option, word } from './clauses.ts'
import type { CreateTrigger, Option, OptionValue } from './definition-tree.ts'
import { field, relation, textConstant, whole, wordsOf } from './nodes.ts'
import type { SqlReader } from './reader.ts'
import { storedTerm, timing } from './table-elements.ts'
import type { Tree } from './tree.ts'
import { namedType } from './type-names.ts'

/** The bits of `pg_trigger.tgtype`. */
export const TRIGGER_EVENTS = { insert: 4, delete: 8, update: 16, truncate: 32 } as const
export const BEFORE = 2

const events = (reader: SqlReader): Pick<CreateTrigger, 'events' | 'columns'> => {
  let found: ReturnType<typeof events> = { events: 0 }
  do {
    const bit = reader.choose(TRIGGER_EVENTS) ?? reader.fail()
    if (found.events & bit) reader.fail()
    const names =
      bit === TRIGGER_EVENTS.update && reader.take('of') && reader.list(() => reader.name())
    found = {
      ...found,
      events: found.events | bit,
      ...field('columns', names && wordsOf(...names)),
    }
  } while (reader.take('or'))
  return found
}

const transition = (reader: SqlReader) => {
  const isNew = reader.choose({ 'new table': true, 'old table': false })
  if (isNew === undefined) return undefined
  reader.take('as')
  return { TriggerTransition: { name: reader.name(), ...field('isNew', isNew), isTable: true } }
}

const argument = (reader: SqlReader): string => {
  const { kind } = reader.peek()
  if (kind === 'number') return String(whole(reader))
  return kind === 'string' ? reader.text(kind) : reader.name('label')
}

const functionName = (reader: SqlReader) =>
  wordsOf(...reader.qualifiedName(reader.key(1) === '.' ? 'column' : 'function'))

const forRows = (reader: SqlReader): boolean => {
  if (!reader.take('for')) return false
  reader.take('each')
  return reader.choose({ row: true, statement: false }) ?? reader.fail()
}

export const triggerCreation = (
  reader: SqlReader,
  kind: Pick<CreateTrigger, 'replace' | 'isconstraint'>,
): Tree => {
  const trigname = reader.name()
  const when = reader.choose({ before: BEFORE, after: 0, 'instead of': 64 }) ?? reader.fail()
  if (kind.isconstraint && when !== 0) reader.fail()
  const head = { ...kind, trigname, ...field('timing', when || undefined), ...events(reader) }
  reader.expect('on')
  const clauses = {
    relation: relation(reader),
    ...(kind.isconstraint && timing(reader)),
    ...field(
      'transitionRels',
      !kind.isconstraint &&
        reader.take('referencing') && [
          transition(reader) ?? reader.fail(),
          ...reader.repeat(transition),
        ],
    ),
    ...field(
      'row',
      kind.isconstraint ? reader.take('for', 'each', 'row') || reader.fail() : forRows(reader),
    ),
    ...field('whenClause', reader.take('when') && reader.inParentheses(storedTerm)),
  }
  if (!reader.take('execute', 'function')) reader.expect('execute', 'procedure')
  const funcname = functionName(reader)
  const args = !reader.take('(', ')') && wordsOf(...reader.listInParentheses(argument))
  return { CreateTrigStmt: { ...head, ...clauses, funcname, ...field('args', args) } }
}

const flag = (boolval: boolean): OptionValue => ({ Boolean: { boolval } })

const nameOrText = (reader: SqlReader): string =>
  reader.peek().kind === 'string' ? reader.text('string') : reader.name()

/** Any other setting could change the values of the function. */
const searchPath = (reader: SqlReader): Option => {
  reader.expect('set')
  reader.name()
  if (!reader.take('to')) reader.expect('=')
  const args = reader.list(() => textConstant(nameOrText(reader)))
  return option('set', { VariableSetStmt: { kind: 'VAR_SET_VALUE', name: 'search_path', args } })
}

const functionOption = (reader: SqlReader): Option | undefined => {
  if (reader.take('as')) return option('as', { List: { items: wordsOf(reader.text('string')) } })
  if (reader.take('language')) return option('language', word(nameOrText(reader)))
  if (reader.take('cost'))
    return option('cost', { Integer: field('ival', whole(reader) || undefined) })
  if (reader.take('parallel')) return option('parallel', word(reader.name()))
  if (reader.sees('set') && reader.peek(1).text === 'search_path') return searchPath(reader)
  return reader.choose({
    volatile: option('volatility', word('volatile')),
    stable: option('volatility', word('stable')),
    immutable: option('volatility', word('immutable')),
    'called on null input': option('strict', flag(false)),
    strict: option('strict', flag(true)),
    'security definer': option('security', flag(true)),
    'security invoker': option('security', flag(false)),
    'not leakproof': option('leakproof', flag(false)),
  })
}

export const functionCreation = (reader: SqlReader, replace: boolean): Tree => {
  const refuse = (): never => reader.refuse(`CREATE ${replace ? 'OR REPLACE ' : ''}FUNCTION`)
  const name = reader.key(1) === '.' ? 3 : 1
  if (!['(', ')', 'returns'].every((key, at) => reader.key(name + at) === key)) refuse()
  const funcname = functionName(reader)
  reader.expect('(', ')', 'returns')
  if (!reader.seesName() || reader.name() !== 'trigger') refuse()
  const options = reader.repeat(functionOption)
  const isPlain = options.some(({ DefElem: { arg } }) => arg?.String?.sval === 'plpgsql')
  if (!isPlain || !(reader.sees(';') || reader.peek().kind === 'end')) refuse()
  const returnType = namedType(['trigger'])
  return { CreateFunctionStmt: { ...field('replace', replace), funcname, returnType, options } }
}
