/** Reads CREATE TYPE and ALTER TYPE for enums. */

import { field, wordsOf } from './nodes.ts'
import type { SqlReader } from './reader.ts'
import type { Tree } from './tree.ts'

/** The JSON would leave out an empty one. */
const label = (reader: SqlReader): string =>
  reader.text('string') || reader.refuse('an empty label in ALTER TYPE')

export const enumCreation = (reader: SqlReader): Tree => {
  const typeName = wordsOf(...reader.qualifiedName())
  if (!reader.take('as', 'enum')) reader.refuse('CREATE TYPE for another type than an enum')
  const labels = !reader.take('(', ')') && reader.listInParentheses(() => reader.text('string'))
  return { CreateEnumStmt: { typeName, ...field('vals', labels && wordsOf(...labels)) } }
}

export const enumAlteration = (reader: SqlReader): Tree => {
  const typeName = wordsOf(...reader.qualifiedName())
  const object = { List: { items: typeName } }
  if (reader.take('set', 'schema'))
    return {
      AlterObjectSchemaStmt: { objectType: 'OBJECT_TYPE', object, newschema: reader.name() },
    }
  if (reader.take('rename', 'to')) {
    return {
      RenameStmt: {
        renameType: 'OBJECT_TYPE',
        relationType: 'OBJECT_ACCESS_METHOD',
        object,
        newname: reader.name(),
        behavior: 'DROP_RESTRICT',
      },
    }
  }
  if (reader.take('rename', 'value')) {
    const oldVal = label(reader)
    reader.expect('to')
    return { AlterEnumStmt: { typeName, oldVal, newVal: label(reader) } }
  }
  if (!reader.take('add', 'value')) reader.refuse('this form of ALTER TYPE')
  return {
    AlterEnumStmt: {
      typeName,
      ...field('skipIfNewValExists', reader.take('if', 'not', 'exists')),
      newVal: label(reader),
      ...field('newValIsAfter', !reader.sees('before')),
      ...field('newValNeighbor', (reader.take('before') || reader.take('after')) && label(reader)),
    },
  }
}
