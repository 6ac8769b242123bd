/** Chooses the environment of a module: what the sources ask for, then what each failed attempt to load them shows. */

import { stripVTControlCharacters } from 'node:util'
import { variablesIn } from '../../node/loader/load-advice.ts'
import type { LoadFailure } from '../../node/loader/load-advice.ts'
import { thrownText } from '../../../user-code/modules/module-error.ts'
import { isBetterUnset } from '../../node/loader/variable-values.ts'
import { addressIn, examplesFor, isSwitch } from './example-env.ts'
import { inventedValues } from './invented-values.ts'
import { usesIn } from './variable-uses.ts'
import type { VariableUse } from './variable-uses.ts'

/** The value of a variable, and where it comes from. */
export interface EnvChoice {
  readonly value: string
  readonly source: 'address' | 'switch' | 'example' | 'invented' | 'identity'
}

const OF_LOCK = /(?:^|_)(?:RED)?(?:LOCK|MUTEX|LEASE|LEADER)/
const OF_STORE = /REDIS|VALKEY|POSTGRES|DATABASE|^(?:PG|DB_)/
const CHOOSES_STORE = /(?:DRIVER|STORE|STORAGE|BACKEND|PROVIDER|TYPE|MODE|ADAPTER|ENGINE|STRATEGY)$/
/** Each process of an application has its own value. One for all would make them the same owner. */
const OF_PROCESS = /^HOSTNAME$|(?:POD|INSTANCE|WORKER|NODE|OWNER|MACHINE|SERVER)_(?:ID|NAME)$/

export class EnvChoices {
  readonly chosen = new Map<string, EnvChoice>()
  /** Variables that were set although no error named them. */
  readonly doubtful = new Set<string>()
  private readonly files: readonly string[]
  private readonly examples: ReadonlyMap<string, string>
  private readonly tried = new Set<string>()
  private readonly uses = new Set<VariableUse>()

  /** @param files those that the module imports, that of the lock first */
  constructor(files: readonly string[]) {
    this.files = files
    this.examples = new Map(files.toReversed().flatMap((file) => [...examplesFor(file)]))
  }

  /** Sets what the lock needs of the variables in these sources. */
  read(sources: readonly string[]): void {
    for (const use of sources.flatMap(usesIn)) this.uses.add(use)
    for (const use of this.uses) {
      const { name } = use
      if (!this.chosen.has(name) && !isBetterUnset(name) && this.isNeeded(use)) this.advance(name)
    }
  }

  /** Gives a variable its next value; false if all were tried. */
  advance(name: string, message = ''): boolean {
    const next = this.choicesFor(name, message).find(
      ({ value }) => !this.tried.has(`${name}=${value}`),
    )
    if (next === undefined || name === 'NODE_ENV') return false
    this.tried.add(`${name}=${next.value}`)
    this.chosen.set(name, next)
    return true
  }

  /**
   * Changes the variables that may have caused a failure; false if nothing is left to try.
   *
   * @param file the file of the user that was being loaded
   */
  repair({ error, printed, missing }: LoadFailure, file: string | undefined): boolean {
    const message = stripVTControlCharacters([thrownText(error), ...printed].join('\n'))
    const words = new Set(message.split(/\W+/))
    const here = [...this.uses].filter((use) => use.file === file && !this.hasDefault(use))
    const isVariable = (name: string): boolean =>
      missing.has(name) ||
      this.examples.has(name) ||
      this.usesOf(name).length > 0 ||
      (name.includes('_') && /\benv|required|missing|undefined/i.test(message))
    const direct = variablesIn(message).filter(isVariable)
    const named =
      direct.length > 0
        ? direct
        : here.filter(({ alias }) => alias && words.has(alias)).map(({ name }) => name)
    const isUnset = (name: string): boolean => !this.chosen.has(name)
    const advanceAll = (names: readonly string[]): boolean =>
      [...new Set(names)].filter((name) => this.advance(name, message)).length > 0
    const unset = named.filter(isUnset)
    // A message may also say which variable skips the check.
    if (advanceAll(unset.filter((name) => !isBetterUnset(name))) || advanceAll(unset)) return true
    if (advanceAll(named)) return true
    const blind = [...here.map(({ name }) => name), ...[...missing].slice(-1)].filter(
      (name) => isUnset(name) && !isBetterUnset(name),
    )
    for (const name of blind) this.doubtful.add(name)
    return named.length === 0 && advanceAll(blind)
  }

  private usesOf(name: string): readonly VariableUse[] {
    return [...this.uses].filter((use) => use.name === name)
  }

  /** The default may be where the variable is read, or in the object that passes it on under the same name. */
  private hasDefault({ name, hasDefault }: VariableUse): boolean {
    return (
      hasDefault ||
      this.usesOf(name).some((use) => use.hasDefault && (use.isRule === true || use.alias === name))
    )
  }

  /** The value with which a variable turns Redis or the lock on. */
  private switchFor(name: string): string | undefined {
    const literals = this.usesOf(name).flatMap((use) => use.literals.map(String))
    if (isSwitch(name)) return literals.find((each) => /^(?:true|1|yes|on)$/i.test(each)) ?? 'true'
    return CHOOSES_STORE.test(name) ? literals.find((each) => /^redis$/i.test(each)) : undefined
  }

  private isNeeded(use: VariableUse): boolean {
    const { name, file, isRule, isRequired } = use
    const isNear = this.files.includes(file) || OF_LOCK.test(name)
    // As in a container, each process has the pid 1 and a HOSTNAME. Its default would make all of them the same owner.
    if (isSwitch(name) || (name === 'HOSTNAME' && isNear)) return true
    if (this.switchFor(name) !== undefined) return isNear || /CACHE|KV/.test(name)
    if (isRule === true || this.hasDefault(use)) return false
    if (addressIn(name, this.examples.get(name)) !== undefined) return true
    if (OF_PROCESS.test(name)) return isNear
    if (isRequired === true) return isNear || OF_STORE.test(name)
    return isNear && this.examples.has(name)
  }

  private choicesFor(name: string, message: string): readonly EnvChoice[] {
    const example = this.examples.get(name)
    const address = addressIn(name, example)
    const from = (source: EnvChoice['source'], values: readonly (string | undefined)[]) =>
      values.flatMap((value) => (value === undefined ? [] : { value, source }))
    // Some validators want a password and a port.
    const complete = address
      ?.replace('@postgres', ':app@postgres:5432')
      .replace('//redis', '$&:6379')
    if (address?.startsWith('redis:') === true || address?.startsWith('postgres:') === true)
      return from('address', [address, complete, complete?.replace('postgres:', 'postgresql:')])
    return [
      ...from('address', [address]),
      ...from('identity', OF_PROCESS.test(name) ? [''] : []),
      ...from('switch', [this.switchFor(name)]),
      ...from('invented', isBetterUnset(name) ? ['false'] : []),
      ...from('example', [example]),
      ...from('invented', inventedValues(name, this.usesOf(name), message)),
    ]
  }
}
