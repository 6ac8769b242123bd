/** Collects the parts of a module while its calls are written: imports, statements, choices and guesses. */

import { dirname, isAbsolute } from 'node:path'
import type { Wiring } from '../nest/write-wiring.ts'
import type { ExportRef, Located } from '../source/declarations.ts'
import { specifierOf, stringLiteral } from '../text.ts'
import type { Handle, ModuleDraft, Slot, Target } from './draft.ts'
import type { PassedClient } from './passed-clients.ts'

/** Names that the module itself uses. */
const RESERVED =
  'acquire release withLock campaign resign isLeader locksim name work value held ready start tx elected deposed default'
const RESERVED_FOR_JOB =
  'setup job invariant services n assert query openRedis logging requestOf keyOf res next'

/** Code around a function body, which gets a transaction as `tx`. */
export type Enclosure = (body: string) => string

/** A parameter of the lock that takes a pool, a connection or a transaction. */
interface SqlParameter {
  readonly id: string
  readonly name: string
  readonly written: Handle
  /** The only one that its type allows. */
  readonly ofType: Handle | undefined
  readonly passed: readonly PassedClient[]
  /** The pool from which the module takes a connection or a transaction. */
  readonly pool: string | undefined
}

export class ModuleBuilder {
  readonly target: Target
  readonly draft: ModuleDraft
  /** The part of a NestJS application that builds the class of the draft. */
  readonly wiring: Wiring | undefined
  /** What each process does once. */
  readonly statements: string[] = []
  readonly variables = new Set<string>()
  readonly settings = new Set<string>()
  readonly guesses = new Set<string>()
  /** Guesses that are to blame if the lock sends a plain SET. */
  readonly doubts = new Set<string>()
  /** Guesses on which the verdict depends, for the setting `onlyIf`. */
  readonly conditions = new Set<string>()
  readonly slots: Slot[] = []
  /** Where the values of slots come from that are not made up, by the slot's id. */
  readonly sources = new Map<string, string>()
  /** The variables of the environment that the module's own statements read. */
  readonly environment = new Set<string>()
  /** The expressions of the application that these statements repeat. */
  readonly copied: Located[] = []
  /** The number of readings of each question that came up. */
  readonly questions = new Map<string, number>()
  /** The arguments of the calls, by the name of their parameter. */
  readonly passed = new Map<string, string>()
  /** The parameters that keep their defaults, and those that get a stub. */
  readonly omitted = new Set<string>()
  readonly stubbed = new Set<string>()
  /** Those of the latter that seem to lead to the servers. */
  readonly unbuilt = new Set<string>()
  /** The parameters of a job that get an example value. */
  readonly examples = new Set<string>()
  /** How to open a transaction, or to keep a connection, on the client that the lock takes. */
  enclosure: Enclosure | undefined
  client: SqlParameter | undefined
  private readonly imports = new Map<string, Map<string, string>>()
  private readonly taken = new Set(RESERVED.split(' '))
  private readonly made = new Map<unknown, string>()

  constructor(target: Target, draft: ModuleDraft, wiring?: Wiring) {
    this.wiring = wiring
    this.target = target
    this.draft = draft
    if (target.isJob) for (const name of RESERVED_FOR_JOB.split(' ')) this.taken.add(name)
  }

  /** One of several readings, the most likely first. The search tries the others if the lock does not run. */
  choose<Reading>(question: string, readings: readonly Reading[]): Reading {
    this.questions.set(question, readings.length)
    const chosen = this.draft.choices[question] ?? 0
    return readings[chosen < readings.length ? chosen : 0] as Reading
  }

  /** A name that the module does not use yet. */
  unique(wanted: string): string {
    const other = `own${wanted.charAt(0).toUpperCase()}${wanted.slice(1)}`
    if (this.taken.has(wanted)) return this.unique(other)
    this.taken.add(wanted)
    return wanted
  }

  /** Imports an export, and returns its local name. */
  import({ from, name }: ExportRef, wanted = name): string {
    const names = this.imports.get(from) ?? new Map<string, string>()
    const local = names.get(name) ?? this.unique(wanted)
    this.imports.set(from, names.set(name, local))
    return local
  }

  /** Adds a constant of the process, and returns its name. */
  declare(wanted: string, value: string): string {
    const name = this.unique(wanted)
    this.variables.add(name)
    this.statements.push(`const ${name} = ${value}`)
    return name
  }

  /** Writes something only once, however many parameters take it. */
  once(key: unknown, write: () => string): string {
    if (!this.made.has(key)) this.made.set(key, write())
    return this.made.get(key) as string
  }

  /** The imported files of the project. */
  get files(): readonly string[] {
    return [...this.imports.keys()].filter((from) => isAbsolute(from))
  }

  /** Packages come first. */
  importLines(): readonly string[] {
    const { file, module, from: own } = this.target
    return [...this.imports]
      .toSorted(([one], [other]) => Number(isAbsolute(one)) - Number(isAbsolute(other)))
      .flatMap(([from, names]) => {
        const named = [...names].flatMap(([name, local]) =>
          name === 'default' || name === '*' ? [] : name === local ? name : `${name} as ${local}`,
        )
        const parts = [
          names.get('default') ?? [],
          named.length > 0 ? `{ ${named.join(', ')} }` : [],
        ]
        const specifier = isAbsolute(from) ? specifierOf(from, dirname(module)) : from
        const whole = names.has('*') ? `* as ${names.get('*')}` : ''
        return [parts.flat().join(', '), whole]
          .filter((taken) => taken !== '')
          .map((taken) => `import ${taken} from ${stringLiteral(from === file ? own : specifier)}`)
      })
  }
}
