/** Finds the statements that create the tables of a lock: in its source, or in the migrations of its project. */

import { dirname } from 'node:path'
import type { Node } from '@babel/types'
import { itemsIn, nameOf, outlineOf, SqlError, statementsIn } from '#migrations'
import { readCode } from '../../../files/read-text.ts'
import { nameIn, nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import { importsOf } from '../../../user-code/load/imports.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { packageFolder, projectFolder } from '../../node/loader/project-view.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { sqlIn } from '../../adapter/migrations/migration-files.ts'
import type { Target } from '../draft/draft.ts'
import { dottedName } from './declarations.ts'
import { namedCodeIn } from './member-reader.ts'
import { migrationsIn, WholeMigrations } from './whole-migrations.ts'

const MISSING = /^relation "(?:\w+\.)?(\w+)" does not exist/

// These match outlines. The parser would refuse a statement that is not modelled, and the table would lack it in silence.
const USES =
  / (?:insert into|delete from|lock table|update(?= \S+ (?:(?:as )?\S+ )?set )|from(?= [^;]* for update )) (\S+)/g
const CREATES = /^ create (?:unlogged )?table (\S+)/g
const INDEXES = /^ create unique index (?:\S+ )?on (\S+)/g
const REFERS = / references (\S+)/g
/** In a migration, these belong to the table as well. */
const CHANGES = /^ (?:alter table|drop table|insert into) (\S+)/g

const lastName = (node: Node): string | undefined => dottedName(node)?.split(/[.#]/).at(-1)

/** The text that some code gives to a name, as a constant or as a default. */
const constantIn = (nodes: readonly Node[], name: string | undefined): string | undefined => {
  for (const node of name === undefined ? [] : nodes) {
    const [target, value] =
      node.type === 'VariableDeclarator'
        ? [node.id, node.init]
        : node.type === 'ClassProperty'
          ? [node.key, node.value]
          : 'left' in node
            ? [node.left, node.right]
            : []
    if (target !== undefined && value?.type === 'StringLiteral' && lastName(target) === name)
      return value.value
  }
  return undefined
}

/** The strings in some code, except in the `down` of a migration. `${table}` becomes the text of that constant. */
const stringsIn = (root: Node | undefined): readonly string[] => {
  const undoing = new Set(
    namedCodeIn(root).flatMap(([name, node]) => (name === 'down' ? nodesIn(node) : [])),
  )
  const nodes = nodesIn(root).filter((node) => !undoing.has(node))
  return nodes.flatMap((node) => {
    if (node.type !== 'TemplateLiteral')
      return (node.type === 'StringLiteral' && nameIn(node)) || []
    const inserted = node.expressions.map((one) => constantIn(nodes, lastName(one)) ?? '${}')
    return node.quasis.map(({ value }, index) => `${value.cooked}${inserted[index] ?? ''}`).join('')
  })
}

/** None if the text is no SQL. Commands of psql, such as `\connect`, are skipped. */
const statementsOf = (text: string): readonly string[] => {
  try {
    return statementsIn(text.replaceAll(/^\s*\\\w.*/gm, ''))
  } catch (error) {
    if (error instanceof SqlError) return []
    throw error
  }
}

const tablesAt = (pattern: RegExp, sql = ''): readonly string[] =>
  itemsIn(outlineOf(sql), pattern)
    .map((item) => nameOf(item).relname.toLowerCase())
    .filter((name) => /^\w+$/.test(name))

/** The statements about a table from the last one that creates it on; undefined if none does. */
const definitionIn = (
  statements: readonly string[],
  table: string,
  patterns: readonly RegExp[],
): readonly string[] | undefined => {
  const own = statements.filter(
    (sql) =>
      sql.toLowerCase().includes(table) && patterns.some((one) => tablesAt(one, sql)[0] === table),
  )
  const first = own.findLastIndex((sql) => tablesAt(CREATES, sql).length > 0)
  return first < 0 ? undefined : own.slice(first)
}

/** The statements in those of the files that name a table. */
const statementsAbout = (table: string, files: readonly string[]): readonly string[] =>
  files.flatMap((file) => {
    const text = readCode(file)
    if (!text.toLowerCase().includes(table)) return []
    return isScript(file)
      ? stringsIn(parseFile(file))
          .flatMap(statementsOf)
          .filter((statement) => !statement.includes('${'))
      : statementsOf(sqlIn(file).sql)
  })

/** The tables that the database has missed, according to its errors. */
export const missedIn = (errors: readonly string[]): readonly string[] =>
  errors.flatMap((error) => MISSING.exec(error)?.[1] ?? [])

/** The tables of a lock: those that its statements name, and those that the database has missed in a trial run. */
export class LockTables {
  readonly migrations: WholeMigrations
  /** As the database spells them, by their names in small letters. */
  readonly missed = new Map<string, string>()
  /** The absolute paths that any draft has had as its `migrations`. */
  readonly usedPaths = new Set<string>()
  readonly target: Target
  private readonly definitions = new Map<string, readonly string[] | undefined>()

  constructor(target: Target) {
    this.target = target
    this.migrations = new WholeMigrations(target)
  }

  /** Takes the errors of a run, and returns whether they name a new table. */
  addMissing(errors: readonly string[]): boolean {
    const { size } = this.missed
    for (const table of missedIn(errors))
      this.missed.set(table.toLowerCase(), /[A-Z]/.test(table) ? `"${table}"` : table)
    return this.missed.size > size
  }

  /**
   * The setting that creates the tables for this code; none if it has none.
   *
   * @param marksUnknown whether to leave a place for a missed table whose statement was not found
   */
  settingFor(code: readonly Node[], marksUnknown: boolean): readonly string[] {
    const named = code.flatMap(stringsIn).flatMap((text) => tablesAt(USES, text))
    const tables = this.withParents([...named, ...this.missed.keys()])
    const { migrations, target } = this
    const folder = target.dump ?? tables.map((table) => migrations.creating(table)).find(Boolean)
    if (folder !== undefined) this.usedPaths.add(folder)
    const lines = tables
      .filter((table) => folder === undefined || migrations.creating(table) !== folder)
      .flatMap(
        (table) =>
          this.definitionOf(table)?.map(
            (statement) =>
              `${statement.replace(/\s*\n\s*/g, '\n    ').replace(/\n +\)$/, '\n  )')};`,
          ) ??
          (marksUnknown && (this.missed.has(table) || !named.includes(table))
            ? `-- TODO: CREATE TABLE ${this.missed.get(table) ?? table} (…);`
            : []),
      )
    const sql = lines.map((line) => `  ${line.replace(/[\\`]|\$\{/g, String.raw`\$&`)}\n`).join('')
    return [
      ...(folder === undefined
        ? []
        : [`migrations: '${migrations.fromModule(folder).replace(/['\\]/g, String.raw`\$&`)}'`]),
      ...(sql === '' ? [] : [`tables: \`\n${sql}\``]),
    ]
  }

  /** Each table once, after those to which it refers. */
  private withParents(tables: readonly string[], seen = new Set<string>()): readonly string[] {
    return tables.flatMap((table) => {
      if (seen.has(table)) return []
      seen.add(table)
      const sql =
        this.migrations.creating(table) === undefined ? this.definitionOf(table)?.join() : undefined
      return [...this.withParents(tablesAt(REFERS, sql), seen), table]
    })
  }

  /** The statements that create a table, if its migrations cannot be used as a whole. */
  definitionOf(table: string): readonly string[] | undefined {
    const { definitions } = this
    const { file } = this.target
    if (!definitions.has(table)) {
      const own = packageFolder(dirname(file))
      const migrated = (folder: string) =>
        definitionIn(statementsAbout(table, migrationsIn(folder)), table, [
          CREATES,
          INDEXES,
          CHANGES,
        ])
      definitions.set(
        table,
        definitionIn(statementsAbout(table, importsOf(file).files), table, [CREATES, INDEXES]) ??
          migrated(own) ??
          (isPackageFile(file) ? undefined : migrated(projectFolder(own))),
      )
    }
    return definitions.get(table)
  }
}
