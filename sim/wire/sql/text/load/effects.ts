/** Finds what a statement without a model can change: in all its branches, and in the functions and triggers that it calls. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { allTables } from '../define/entries.ts'
import { SqlError, unmodelled } from '../errors.ts'
import type { Gap } from '../storage/gaps.ts'
import { givesNoRows } from './empty-results.ts'
import { Marks } from './marks.ts'
import { applyRules, bodyOf, CREATIONS, hasNoEffect } from './other-objects.ts'
import {
  HOLE,
  itemsIn,
  objectsIn,
  outlineOf,
  stringsIn,
  tablesIn,
  textOf,
  topLevelOf,
  withBody,
} from './outline.ts'

/** What comes before a statement in PL/pgSQL. */
const AT_START = '(?<=^| begin| then| else| loop)'
const COMMAND = new RegExp(
  `${AT_START} (?:create|alter|drop|grant|revoke|comment on|execute) .*|(?<= in| query| for) execute .*`,
)
const BLOCK = new RegExp(`${AT_START} do (?:language |').*`)
/** The body of a procedure in such a language cannot be read. */
const OTHER_LANGUAGE = / language '?(pl(?:v8|perl|python|tcl|java|lua|rust)\w*)/
const WRITE =
  /(?<! for| key| on| do) (insert into|merge into|delete from|update|copy|truncate(?: table)?) (\S+(?: , \S+)*)/g

/** Such a function of an extension may change the table that its text names, as `create_hypertable('t')` does. */
const CALL_ON_TABLE =
  / (?:select|perform|call|from) (?!to_reg|pg_|has_|format |count |coalesce |exists |unnest )[\w.]+ \( (?:\w+ (?:=>|:=) )?('\S+)/g

/** The names of the objects that a statement is about. */
const TARGETS =
  /(?:^| (?:table|into|update|delete from|truncate|on|references|type|sequence|(?:drop|alter) index)) (?=(\S+(?: , \S+)*))/g
/** Dynamic SQL that can do anything, because its command or its function is computed. */
const COMPUTED_COMMAND = new RegExp(String.raw`^ ${HOLE}| (?:select|call|from) \S*${HOLE}\S* \(`)
const HARMLESS = /^ (?:comment|create index|select count|create table \S+ partition of) /

/** The outline of the text after EXECUTE. */
const dynamicOutline = (argument: string): string => {
  if (/^ ?format .*\|\|/.test(topLevelOf(argument))) return outlineOf(HOLE)
  const [, template] = /^(?:\( )?format \( ((?:'\S* (?:\|\| )?)+)[,)]/.exec(argument) ?? []
  const parts = (template ?? argument.replace(/ (?:using|into) .*/, ''))
    .split('||')
    .map((part) =>
      /^ ?(?:'\S* ?)+$/.test(part) ? part.trim().split(' ').map(textOf).join('') : HOLE,
    )
  return outlineOf(
    template === undefined ? parts.join('') : parts.join('').replace(/%(?:\d\$)?[IsL]/g, HOLE),
  )
}

class Effects {
  private readonly running: Running
  private readonly marks: Marks
  /** The outlines that it has followed. */
  private readonly seen = new Set<string>()

  constructor(running: Running, marks: Marks) {
    this.running = running
    this.marks = marks
  }

  *follow(outline: string): Execution<void> {
    if (this.seen.has(outline)) return
    this.seen.add(outline)
    const [, language] = OTHER_LANGUAGE.exec(outline) ?? []
    if (language !== undefined) unmodelled(`a procedure in the language ${language}`)
    if (outline.includes('search_path')) yield* this.inOtherSchemas(outline)
    // How deep it is within a loop over no rows.
    let idle = 0
    for (const piece of outline.split(/;|(?<= loop)(?= )/).map((each) => `${each.trimEnd()} `)) {
      if (idle > 0) {
        if (piece.endsWith(' loop ')) idle += piece.endsWith(' end loop ') ? -1 : 1
        continue
      }
      yield* this.statement(piece)
      const query = / for \S+ in(?: \()?( (?:select|with) .* )loop $/.exec(piece)?.[1]
      if (query !== undefined && givesNoRows(this.running, query)) idle = 1
    }
  }

  /** With a `search_path` of its own, a name may stand for a table of any schema. */
  private *inOtherSchemas(outline: string): Execution<void> {
    const names = new Set(outline.split(' ').map(textOf))
    const usual = new Set(tablesIn(this.running, outline).map(({ id }) => id))
    for (const table of allTables(this.running))
      if (names.has(table.name) && !usual.has(table.id)) yield* this.marks.shape(table)
  }

  private *statement(piece: string): Execution<void> {
    const [block] = BLOCK.exec(piece) ?? []
    if (block !== undefined) yield* this.follow(withBody(block))
    const [command = ''] = COMMAND.exec(piece) ?? []
    const isStored = CREATIONS.some(([pattern]) => pattern.test(command))
    const executed = isStored || hasNoEffect(command) ? piece.slice(0, -command.length) : piece
    yield* this.writes(executed)
    yield* this.calls(executed)
    if (command.startsWith(' execute '))
      yield* this.dynamic(dynamicOutline(command.slice(' execute '.length)))
    else if (command !== '') yield* this.definition(command)
  }

  private *definition(command: string): Execution<void> {
    try {
      if (yield* applyRules(this.running, CREATIONS, command)) return
      if (!hasNoEffect(command) && !command.startsWith(' comment '))
        yield* this.marks.definition(command)
    } catch (error) {
      // Its table or schema is missing, so the real server does not take this branch.
      if (!(error instanceof SqlError)) throw error
    }
  }

  private *writes(piece: string): Execution<void> {
    const { running, marks } = this
    for (const { 1: words = '', 2: list = '', index } of piece.matchAll(WRITE)) {
      if (/^"?pg_(?!temp)/.test(list) && tablesIn(running, list).length === 0)
        unmodelled(`a change of the catalog ${textOf(list)}`)
      const [verb = ''] = words.split(' ')
      const rest = piece.slice(index)
      const commands =
        { merge: ['insert', 'update', 'delete'], copy: ['insert'] }[verb] ??
        (rest.includes(' do update ') ? [verb, 'update'] : [verb])
      const findsRows = verb !== 'insert' || !givesNoRows(running, rest, piece)
      for (const table of tablesIn(running, list))
        for (const command of commands)
          for (const fired of yield* marks.rows(table, command, rest, findsRows))
            yield* this.follow(fired)
    }
  }

  private *calls(piece: string): Execution<void> {
    const { running, marks } = this
    for (const item of itemsIn(piece, / (\S+)(?= \()/g))
      yield* this.follow(bodyOf(running, item) ?? '')
    const named = /[ .]setval \(/.test(piece) ? stringsIn(piece) : itemsIn(piece, CALL_ON_TABLE)
    for (const object of objectsIn(running, named.join(' '))) yield* marks.object(object)
  }

  private *dynamic(outline: string): Execution<void> {
    for (const piece of outline.split(';')) {
      if (COMPUTED_COMMAND.test(piece)) yield* this.everyTable(piece, 'insert')
      else if (!itemsIn(piece, TARGETS).some((item) => item.includes(HOLE)))
        yield* this.follow(piece)
      else if (!hasNoEffect(piece) && !HARMLESS.test(piece))
        yield* this.everyTable(piece, /^ (insert|update|delete|truncate) /.exec(piece)?.[1])
    }
  }

  /** A computed name can be that of any table, also of one that the procedure never mentions. */
  private *everyTable(piece: string, verb: string | undefined): Execution<void> {
    const { running, marks } = this
    for (const table of allTables(running)) {
      if (verb !== undefined)
        for (const fired of yield* marks.rows(table, verb, piece)) yield* this.follow(fired)
      if (!piece.startsWith(` ${verb} `)) yield* marks.shape(table)
    }
  }
}

/** Marks the tables. A loop may read a table that a later statement fills, so it repeats until nothing changes. */
export function* markEffects(running: Running, outline: string, gap: Gap): Execution<void> {
  const marks = new Marks(running, gap)
  const [, temporary = '', created] =
    /^ (?:with .* )?select .*? into (temp |temporary |unlogged )?(?:table )?(\S+)/.exec(
      topLevelOf(outline),
    ) ?? []
  if (created !== undefined)
    yield* marks.definition(` create ${temporary}table ${created} as${outline}`)
  for (let before = -1; marks.count > before;) {
    before = marks.count
    yield* new Effects(running, marks).follow(outline)
  }
}
