/** Reads the statements that create and drop a function in `pg_temp`, as Sequelize's `findOrCreate` does for each insert. */

import { behaviour, ifExists, option, word } from './clauses.ts'
import type { Behaviour, Option } from './definition-tree.ts'
import { field, wordsOf } from './nodes.ts'
import type { SqlReader } from './reader.ts'
import type { TypeName, Word } from './tree.ts'
import { namedType, typeName } from './type-names.ts'

/** It takes no arguments, and returns a record. */
export interface CreateTemporary {
  readonly replace?: true
  readonly funcname: readonly Word[]
  readonly parameters: readonly {
    readonly FunctionParameter: {
      readonly name: string
      readonly argType: TypeName
      readonly mode: 'FUNC_PARAM_OUT'
    }
  }[]
  readonly returnType?: TypeName
  readonly options: readonly Option[]
}

export interface DropTemporary {
  readonly objects: readonly [{ readonly ObjectWithArgs: { readonly objname: readonly Word[] } }]
  readonly removeType: 'OBJECT_FUNCTION'
  readonly behavior: Behaviour
  readonly missing_ok?: true
}

export type TemporaryFunctionTree =
  | { readonly CreateFunctionStmt: CreateTemporary }
  | { readonly DropStmt: DropTemporary }

const parameter = (reader: SqlReader): CreateTemporary['parameters'][number] => {
  if (!reader.take('out')) reader.refuse('CREATE FUNCTION')
  const name = reader.name('function')
  return { FunctionParameter: { name, argType: typeName(reader), mode: 'FUNC_PARAM_OUT' } }
}

const functionOption = (reader: SqlReader): Option | false =>
  reader.take('as')
    ? option('as', { List: { items: wordsOf(reader.text('string')) } })
    : reader.take('language') && option('language', word(reader.name()))

const creation = (reader: SqlReader, replaces: boolean): TemporaryFunctionTree => ({
  CreateFunctionStmt: {
    ...field('replace', replaces),
    funcname: wordsOf('pg_temp', reader.name('label')),
    parameters: reader.listInParentheses(parameter),
    ...field('returnType', reader.take('returns', 'record') && namedType(['record'])),
    options: [functionOption(reader) || reader.fail(), ...reader.repeat(functionOption)],
  },
})

const removal = (reader: SqlReader): TemporaryFunctionTree => {
  reader.expect('drop', 'function')
  const head = ifExists(reader)
  reader.expect('pg_temp', '.')
  const objects = [
    { ObjectWithArgs: { objname: wordsOf('pg_temp', reader.name('label')) } },
  ] as const
  reader.expect('(', ')')
  return {
    DropStmt: { ...head, objects, removeType: 'OBJECT_FUNCTION', behavior: behaviour(reader) },
  }
}

/** Undefined if another statement comes next. */
export const temporaryFunction = (reader: SqlReader): TemporaryFunctionTree | undefined => {
  if (reader.take('create', 'function', 'pg_temp', '.')) return creation(reader, false)
  if (reader.take('create', 'or', 'replace', 'function', 'pg_temp', '.'))
    return creation(reader, true)
  const isRemoval =
    reader.sees('drop', 'function') && reader.key(reader.key(2) === 'if' ? 4 : 2) === 'pg_temp'
  return isRemoval ? removal(reader) : undefined
}
