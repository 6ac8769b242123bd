/** Finds what creates the tables of a lock: the migrations or the schema file of its project, or statements in its source. */

import type { Node } from '@babel/types'
import { itemsIn, nameOf, outlineOf, SqlError, statementsIn } from '#migrations'
import { readCode } from '../../../files/read-text.ts'
import { nameIn, nodesIn, parseFile } from '../../../files/syntax-tree.ts'
import { importsOf } from '../../../user-code/load/imports.ts'
import type { Target } from '../draft/draft.ts'
import { stringLiteral } from '../text.ts'
import { dottedName } from './declarations.ts'
import { WholeMigrations } from './whole-migrations.ts'

const MISSING = /\brelation "(?:\w+\.)?(\w+)" does not exist/

// These match outlines. The parser would refuse a statement that is not modelled, and the table would lack it in silence.
const USES =
  / (?:insert into|delete from|lock table|update(?= \S+ (?:(?:as )?\S+ )?set )|from(?= [^;]* for update )) (\S+)/g
const CREATES = /^ create (?:unlogged )?table (\S+)/g
const INDEXES = /^ create unique index (?:\S+ )?on (\S+)/g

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

/** The strings in some code. `${table}` becomes the text of that constant. */
const stringsIn = (root: Node | undefined): readonly string[] => {
  const nodes = nodesIn(root)
  return nodes.flatMap((node) => {
    if (node.type !== 'TemplateLiteral')
      return (node.type === 'StringLiteral' && nameIn(node)) || []
    const inserted = node.expressions.map((one) => constantIn(nodes, lastName(one)) ?? '${}')
    return node.quasis.map(({ value }, index) => `${value.cooked}${inserted[index] ?? ''}`).join('')
  })
}

/** None if the text is no SQL. */
const statementsOf = (text: string): readonly string[] => {
  try {
    return statementsIn(text)
  } catch (error) {
    if (error instanceof SqlError) return []
    throw error
  }
}

const tablesAt = (pattern: RegExp, sql: string): readonly string[] =>
  itemsIn(outlineOf(sql), pattern)
    .map((item) => nameOf(item).relname.toLowerCase())
    .filter((name) => /^\w+$/.test(name))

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

  /** Takes the errors of a run or of its `tables`, and returns whether they name a new table. */
  addMissing(errors: readonly string[], problem = ''): boolean {
    const { size } = this.missed
    for (const table of missedIn([...errors, problem]))
      this.missed.set(table.toLowerCase(), /[A-Z]/.test(table) ? `"${table}"` : table)
    return this.missed.size > size
  }

  /**
   * The setting that creates the tables for this code; none if it has none.
   *
   * @param marksUnknown whether to leave a place for a missed table whose statement was not found
   * @param lacksRow the table in which to leave a place for a row
   */
  settingFor(code: readonly Node[], marksUnknown: boolean, lacksRow?: string): readonly string[] {
    const named = code.flatMap(stringsIn).flatMap((text) => tablesAt(USES, text))
    // A table to which another one refers is missed later, and must be created first.
    const tables = [...new Set([...[...this.missed.keys()].toReversed(), ...named])]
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
          (marksUnknown && this.missed.has(table)
            ? `-- TODO: CREATE TABLE ${this.missed.get(table)} (…);`
            : []),
      )
      .concat(lacksRow === undefined ? [] : `-- TODO: INSERT INTO ${lacksRow} (…) VALUES (…);`)
    const sql = lines.map((line) => `  ${line.replace(/[\\`]|\$\{/g, String.raw`\$&`)}\n`).join('')
    return [
      ...(folder ? [`migrations: ${stringLiteral(migrations.fromModule(folder))}`] : []),
      ...(sql === '' ? [] : [`tables: \`\n${sql}\``]),
    ]
  }

  /** The statements with which the source creates a table and its unique indexes. */
  definitionOf(table: string): readonly string[] | undefined {
    if (this.definitions.has(table)) return this.definitions.get(table)
    const own = importsOf(this.target.file)
      .files.filter((file) => readCode(file).toLowerCase().includes(table))
      .flatMap((file) => stringsIn(parseFile(file)).flatMap(statementsOf))
      .filter((sql) => !sql.includes('${') && sql.toLowerCase().includes(table))
      .filter((sql) => [CREATES, INDEXES].some((one) => tablesAt(one, sql)[0] === table))
    const first = own.findLastIndex((sql) => tablesAt(CREATES, sql).length > 0)
    return this.definitions.set(table, first < 0 ? undefined : own.slice(first)).get(table)
  }
}
