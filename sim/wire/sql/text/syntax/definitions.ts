/** Reads the statements that create, drop and comment on objects. */

import { alteration } from './alterations.ts'
import {
  behaviour,
  ifExists,
  ifNotExists,
  option,
  optionsField,
  path,
  role,
  sequenceOption,
  tableName,
  withStorage,
  word,
} from './clauses.ts'
import type { Definitions, ObjectName, ObjectType, Option } from './definition-tree.ts'
import { enumAlteration, enumCreation } from './enums.ts'
import { field, relation, wordsOf } from './nodes.ts'
import { indexColumn } from './queries.ts'
import type { SqlReader } from './reader.ts'
import { constrainedType, nullsNotDistinct, storedTerm, tableElement } from './table-elements.ts'
import type { Tree } from './tree.ts'
import { functionCreation, triggerCreation } from './triggers.ts'
import { typeName } from './type-names.ts'

const table = (reader: SqlReader, relpersistence: 'p' | 'u'): Tree => {
  const head = { ...ifNotExists(reader), relation: { ...relation(reader), relpersistence } }
  if (reader.sees('as')) reader.refuse('CREATE TABLE AS')
  return {
    CreateStmt: {
      ...head,
      ...field('tableElts', !reader.take('(', ')') && reader.listInParentheses(tableElement)),
      ...field('partspec', reader.sees('partition', 'by') && reader.orUnread(() => reader.fail())),
      ...withStorage(reader),
      oncommit: 'ONCOMMIT_NOOP',
    },
  }
}

const index = (reader: SqlReader, isUnique: boolean): Tree => {
  const head = { ...field('concurrent', reader.take('concurrently')), ...ifNotExists(reader) }
  const idxname = (head.if_not_exists ?? !reader.sees('on')) && reader.name()
  reader.expect('on')
  return {
    IndexStmt: {
      ...head,
      ...field('unique', isUnique),
      ...field('idxname', idxname),
      relation: tableName(reader),
      accessMethod: reader.take('using') ? reader.name() : 'btree',
      indexParams: reader.listInParentheses(indexColumn),
      ...field(
        'indexIncludingParams',
        reader.take('include') && reader.listInParentheses(indexColumn),
      ),
      ...nullsNotDistinct(reader),
      ...withStorage(reader),
      ...field('whereClause', reader.take('where') && storedTerm(reader)),
    },
  }
}

const nameOrText = (reader: SqlReader) =>
  word(reader.seesName() ? reader.name() : reader.text('string'))

const extensionOption = (reader: SqlReader): Option | false => {
  if (reader.take('schema')) return option('schema', word(reader.name()))
  if (reader.take('version')) return option('new_version', nameOrText(reader))
  return reader.take('cascade') && option('cascade', { Boolean: { boolval: true } })
}

const objectType = (reader: SqlReader): ObjectType | undefined => {
  const type = reader.choose({
    table: 'TABLE',
    index: 'INDEX',
    sequence: 'SEQUENCE',
    schema: 'SCHEMA',
    extension: 'EXTENSION',
    type: 'TYPE',
  })
  return type && `OBJECT_${type}`
}

const objectName = (reader: SqlReader, type: ObjectType): ObjectName => {
  if (type === 'OBJECT_SCHEMA' || type === 'OBJECT_EXTENSION') return word(reader.name())
  return type === 'OBJECT_TYPE'
    ? { TypeName: typeName(reader) }
    : { List: { items: wordsOf(...reader.qualifiedName()) } }
}

const commented = (reader: SqlReader): Definitions['CommentStmt'] => {
  if (reader.take('column'))
    return { objtype: 'OBJECT_COLUMN', object: { List: { items: path(reader) } } }
  if (reader.take('constraint')) {
    const name = word(reader.name())
    reader.expect('on')
    return { objtype: 'OBJECT_TABCONSTRAINT', object: { List: { items: [...path(reader), name] } } }
  }
  const objtype = objectType(reader) ?? reader.fail()
  return { objtype, object: objectName(reader, objtype) }
}

const language = (reader: SqlReader): Option[] =>
  reader.take('language') ? [option('language', nameOrText(reader))] : []

/** By its first words, what reads the rest of a statement. */
export const DEFINITIONS: Readonly<Record<string, (reader: SqlReader) => Tree>> = {
  'create table': (reader) => table(reader, 'p'),
  'create unlogged table': (reader) => table(reader, 'u'),
  'create index': (reader) => index(reader, false),
  'create unique index': (reader) => index(reader, true),
  'create schema': (reader) => ({
    CreateSchemaStmt: {
      ...ifNotExists(reader),
      schemaname: reader.name(),
      ...field('authrole', reader.take('authorization') && role(reader)),
    },
  }),
  'create extension'(reader) {
    const head = { ...ifNotExists(reader), extname: reader.name() }
    reader.take('with')
    return { CreateExtensionStmt: { ...head, ...optionsField(reader.repeat(extensionOption)) } }
  },
  'create sequence': (reader) => ({
    CreateSeqStmt: {
      ...ifNotExists(reader),
      sequence: relation(reader),
      ...optionsField(reader.repeat(sequenceOption)),
    },
  }),
  'create domain'(reader) {
    const domainname = wordsOf(...reader.qualifiedName())
    reader.take('as')
    return { CreateDomainStmt: { domainname, ...constrainedType(reader) } }
  },
  'create type': enumCreation,
  'alter type': enumAlteration,
  'create function': (reader) => functionCreation(reader, false),
  'create or replace function': (reader) => functionCreation(reader, true),
  'create trigger': (reader) => triggerCreation(reader, {}),
  'create or replace trigger': (reader) => triggerCreation(reader, { replace: true }),
  'create constraint trigger': (reader) => triggerCreation(reader, { isconstraint: true }),
  create: (reader) => reader.fail(),
  'alter table': (reader) => alteration(reader, 'OBJECT_TABLE'),
  'alter index': (reader) => alteration(reader, 'OBJECT_INDEX'),
  'alter sequence': (reader) => alteration(reader, 'OBJECT_SEQUENCE'),
  'alter trigger'(reader) {
    const subname = reader.name()
    reader.expect('on')
    const head = { renameType: 'OBJECT_TRIGGER', subname, relation: relation(reader) } as const
    reader.expect('rename', 'to')
    const rest = { relationType: 'OBJECT_ACCESS_METHOD', behavior: 'DROP_RESTRICT' } as const
    return { RenameStmt: { ...head, ...rest, newname: reader.name() } }
  },
  'drop trigger'(reader) {
    const head = { removeType: 'OBJECT_TRIGGER', ...ifExists(reader) } as const
    const name = reader.name()
    reader.expect('on')
    const objects = [{ List: { items: wordsOf(...reader.qualifiedName(), name) } }]
    return { DropStmt: { ...head, objects, behavior: behaviour(reader) } }
  },
  drop(reader) {
    const removeType = objectType(reader) ?? reader.fail()
    return {
      DropStmt: {
        removeType,
        ...field('concurrent', removeType === 'OBJECT_INDEX' && reader.take('concurrently')),
        ...ifExists(reader),
        objects: reader.list(() => objectName(reader, removeType)),
        behavior: behaviour(reader),
      },
    }
  },
  truncate(reader) {
    reader.take('table')
    return {
      TruncateStmt: {
        relations: reader.list(() => ({ RangeVar: tableName(reader) })),
        ...field(
          'restart_seqs',
          reader.choose({ 'restart identity': true, 'continue identity': false }),
        ),
        behavior: behaviour(reader),
      },
    }
  },
  'comment on'(reader) {
    const head = commented(reader)
    reader.expect('is')
    return {
      CommentStmt: {
        ...head,
        ...field('comment', !reader.take('null') && (reader.text('string') || undefined)),
      },
    }
  },
  do: (reader) => ({
    DoStmt: {
      args: [...language(reader), option('as', word(reader.text('string'))), ...language(reader)],
    },
  }),
}
