/** Reads the small clauses and the options that several definitions have. */

import type { Behaviour, DefinedRelation, Option, OptionValue, Role } from './definition-tree.ts'
import { field, negated, numberConstant, relation, wordsOf } from './nodes.ts'
import type { SqlReader } from './reader.ts'
import type { Word } from './tree.ts'
import { typeName } from './type-names.ts'

export const ifNotExists = (reader: SqlReader): { if_not_exists?: true } =>
  field('if_not_exists', reader.take('if', 'not', 'exists'))

export const ifExists = (reader: SqlReader): { missing_ok?: true } =>
  field('missing_ok', reader.take('if', 'exists'))

export const behaviour = (reader: SqlReader): Behaviour =>
  `DROP_${reader.choose({ cascade: 'CASCADE', restrict: 'RESTRICT' }) ?? 'RESTRICT'}`

export const word = (sval: string): Word => ({ String: { sval } })

export const columnNames = (reader: SqlReader): Word[] =>
  wordsOf(...reader.listInParentheses(() => reader.name()))

/** Any number of names with dots between them. */
export const path = (reader: SqlReader): Word[] =>
  wordsOf(reader.name(), ...reader.repeat(() => reader.take('.') && reader.name('label')))

/** The name of a table, perhaps after ONLY. */
export const tableName = (reader: SqlReader): DefinedRelation => {
  const isOnly = reader.take('only')
  const { inh, ...name } = relation(reader)
  return isOnly ? name : { ...name, inh }
}

export const role = (reader: SqlReader): Role => {
  if (reader.take('current_user')) return { roletype: 'ROLESPEC_CURRENT_USER' }
  if (/^(?:public|none)$/.test(reader.peek().text)) reader.fail()
  return { roletype: 'ROLESPEC_CSTRING', rolename: reader.name() }
}

export const option = (defname: string, arg?: OptionValue | false): Option => ({
  DefElem: { defname, ...field('arg', arg), defaction: 'DEFELEM_UNSPEC' },
})

export const optionsField = (options: readonly Option[] | false): { options?: readonly Option[] } =>
  field('options', options && options.length > 0 && options)

const seesNumber = (reader: SqlReader): boolean =>
  reader.peek().kind === 'number' || reader.sees('-')

const signedNumber = (reader: SqlReader): OptionValue => {
  const isNegative = reader.take('-')
  const number = numberConstant(reader)
  const { ival = {}, fval } = ((isNegative && negated(number.A_Const)) || number).A_Const
  return fval === undefined ? { Integer: ival } : { Float: fval }
}

const parameterValue = (reader: SqlReader): OptionValue => {
  const { kind } = reader.peek()
  if (kind === 'string' || /^(?:true|false|on)$/.test(reader.key())) return word(reader.text(kind))
  return seesNumber(reader) ? signedNumber(reader) : { TypeName: typeName(reader) }
}

/** `(fillfactor = 70, toast.autovacuum_enabled)`. */
export const storageParameters = (reader: SqlReader): Option[] =>
  reader.listInParentheses(() => {
    const [first, second] = reader.qualifiedName()
    const { DefElem } = option(second ?? first, reader.take('=') && parameterValue(reader))
    return { DefElem: { ...DefElem, ...field('defnamespace', second !== undefined && first) } }
  })

export const withStorage = (reader: SqlReader): { options?: readonly Option[] } =>
  optionsField(reader.take('with') && storageParameters(reader))

const NUMBER_OPTIONS = {
  'increment by': 'increment',
  increment: 'increment',
  'start with': 'start',
  start: 'start',
  'restart with': 'restart',
  minvalue: 'minvalue',
  maxvalue: 'maxvalue',
  cache: 'cache',
}

/** Reads an option of a sequence, if one comes next. */
export const sequenceOption = (reader: SqlReader): Option | undefined => {
  const ofNumber = reader.choose(NUMBER_OPTIONS)
  if (ofNumber) return option(ofNumber, signedNumber(reader))
  const ofName = reader.choose({ 'owned by': 'owned_by', 'sequence name': 'sequence_name' })
  if (ofName) return option(ofName, { List: { items: path(reader) } })
  if (reader.take('restart')) return option('restart', seesNumber(reader) && signedNumber(reader))
  if (reader.take('as')) return option('as', { TypeName: typeName(reader) })
  return reader.choose({
    'no minvalue': option('minvalue'),
    'no maxvalue': option('maxvalue'),
    'no cycle': option('cycle', { Boolean: { boolval: false } }),
    cycle: option('cycle', { Boolean: { boolval: true } }),
  })
}

/** At least one. */
export const sequenceOptions = (reader: SqlReader): Option[] => [
  sequenceOption(reader) ?? reader.fail(),
  ...reader.repeat(sequenceOption),
]
