/** Keeps the globals of each process separate in the shared realm: `process`, and everything that its code changes. */

import { watchProperties } from './watch-properties.ts'

/** A property that code has set, changed or, without a descriptor, deleted. */
interface Change {
  readonly owner: object
  readonly key: PropertyKey
  readonly descriptor: PropertyDescriptor | undefined
}

interface Own {
  readonly globals: Record<string, unknown>
  changes: readonly Change[]
  /** For each object with such changes, whether it is still as it was when they were recorded. */
  checks: ReadonlyMap<object, () => boolean>
  /** How errors show their stack. Libraries change it, and not all of them restore it. */
  stacks: { readonly stackTraceLimit: number; readonly prepareStackTrace: unknown }
}

// The format comes first, because setting it may change the limit.
const UNCHANGED: Own['stacks'] = { prepareStackTrace: undefined, stackTraceLimit: 0 }

const OWN = Symbol('own globals')

/** A process with its own globals. */
export interface Owner {
  [OWN]?: Own
}

type Properties = Map<PropertyKey, PropertyDescriptor>

/** An object that all processes share, as it was before any program could change it. */
interface Original {
  readonly owner: object
  readonly properties: Properties
  /** The values of its enumerable properties, if it has very many: looking each one up would be slower. */
  readonly listed: readonly unknown[] | undefined
  /** Its other properties that a program can set, and their values. */
  readonly keys: readonly PropertyKey[]
  readonly values: readonly unknown[]
  /** Number of its enumerable properties: a new one is enumerable, unless it is defined while a module is loaded. */
  readonly count: number
}

const propertiesOf = (owner: object): Properties =>
  new Map(
    Reflect.ownKeys(owner).map((key) => [
      key,
      Reflect.getOwnPropertyDescriptor(owner, key) as PropertyDescriptor,
    ]),
  )

const isSame = (one: PropertyDescriptor | undefined, other: PropertyDescriptor | undefined) =>
  one === other ||
  (one !== undefined &&
    other !== undefined &&
    Object.is(one.value, other.value) &&
    one.get === other.get &&
    one.set === other.set)

/** Returns whether the property allows it. */
const put = ({ owner, key, descriptor }: Change): boolean =>
  descriptor === undefined
    ? Reflect.deleteProperty(owner, key)
    : Reflect.defineProperty(owner, key, descriptor)

const differOnlyInValues = (some: readonly Change[], others: readonly Change[]): boolean =>
  some.length === others.length &&
  some.every(({ owner, key, descriptor }, index) => {
    const other = others[index] as Change
    return (
      owner === other.owner &&
      key === other.key &&
      descriptor?.writable === true &&
      other.descriptor?.writable === true &&
      descriptor.enumerable === other.descriptor.enumerable
    )
  })

const isObject = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null)

const isClass = (value: unknown): value is Function =>
  typeof value === 'function' && /^[A-Z]/.test(value.name)

const withPrototype = (value: unknown): readonly object[] =>
  (isClass(value) ? [value, value.prototype as unknown] : [value]).filter(isObject)

/** A module of Node and its classes, which programs may patch. */
const patchableIn = (root: object): readonly object[] => {
  const classes = [...propertiesOf(root).values()].map(({ value }) => value as unknown)
  return [root, ...classes.filter(isClass)].flatMap(withPrototype)
}

/** What a program can get from an object without calling a method. `isRoot`: it is the exports of a module. */
const heldBy = (owner: object, isRoot: boolean): readonly object[] => {
  const held: unknown[] = [Object.getPrototypeOf(owner)]
  for (const [key, { value, get, set, enumerable }] of propertiesOf(owner)) {
    // TypeScript exports the classes of other files as getters. Any other getter may do more than return a value.
    const isExport = isRoot && get !== undefined && set === undefined && enumerable === true
    const found = (isExport ? Reflect.get(owner, key) : value) as unknown
    // Methods have no state, but functions that a module exports may have.
    const isMethod = typeof found === 'function' && !isRoot && !isClass(found)
    if (key !== 'constructor' && !isMethod) held.push(found)
  }
  return held.filter(isObject).filter((each) => !ArrayBuffer.isView(each))
}

/** Only the prototypes with the commands of client libraries have so many properties. */
const LISTED_MIN = 200

const originalOf = (owner: object): Original => {
  const properties = propertiesOf(owner)
  const names = Object.keys(owner)
  const isListed =
    names.length >= LISTED_MIN && names.every((name) => properties.get(name)?.writable === true)
  const settable = [...properties]
    .filter(([key, { writable }]) => writable === true && key !== 'constructor')
    .filter(([key, { enumerable }]) => !isListed || enumerable !== true || typeof key === 'symbol')
  return {
    owner,
    properties,
    listed: isListed ? Object.values(owner) : undefined,
    keys: settable.map(([key]) => key),
    values: settable.map(([, { value }]) => value as unknown),
    count: names.length,
  }
}

/** Whether an object has a new property, or lacks one. */
const hasOthers = ({ owner, count }: Original): boolean => Object.keys(owner).length !== count

/** Whether an object differs from its original. This runs in each run, and is much faster than comparing descriptors. */
const hasChanged = (original: Original): boolean => {
  const { listed, keys, values } = original
  const now = original.owner as Readonly<Record<PropertyKey, unknown>>
  for (let index = 0; index < keys.length; index++) {
    if (now[keys[index] as string] !== values[index]) return true
  }
  if (listed === undefined) return hasOthers(original)
  const found = Object.values(now)
  return found.length !== listed.length || found.some((value, index) => value !== listed[index])
}

const forwarding = (current: () => object): object =>
  new Proxy(
    {},
    {
      get: (_, key) => Reflect.get(current(), key),
      set: (_, key, value) => Reflect.set(current(), key, value),
      has: (_, key) => key in current(),
      ownKeys: () => Reflect.ownKeys(current()),
      getOwnPropertyDescriptor: (_, key) => Reflect.getOwnPropertyDescriptor(current(), key),
      getPrototypeOf: () => Reflect.getPrototypeOf(current()),
    },
  )

/** Undoes the changes of a process while another one is running. */
export class OwnGlobals {
  /** Whether a process has ever changed a shared object after it was loaded, so that only a search of all of them found it. */
  hasStrayed = false
  /** Leaves out these searches within a run. The caller repeats the run if the search after it finds something. */
  searchesOnlyBetweenRuns = false
  private readonly global: object
  /** The object behind the global one, on which the engine stores new globals. */
  private readonly settings: Record<string, unknown>
  private readonly errors: ErrorConstructor
  private readonly make: () => Record<string, unknown>
  /** Names of the globals that each process has separately from the start. */
  private readonly ownKeys: readonly PropertyKey[]
  private readonly initial: Readonly<Record<string, unknown>>
  private readonly initialCount: number
  /** The global object before any program ran. */
  private readonly language: Properties
  /** The globals of Node, and those of the language that a program has ever deleted. */
  private readonly deletable: Set<PropertyKey>
  /** The original properties of all shared objects. */
  private readonly original = new Map<object, Properties>()
  /** The same objects without the global one. */
  private readonly shared: Original[] = []
  /** The objects that a file changed when it was first loaded. */
  private readonly changedBy = new Map<string, readonly object[]>()
  /** Whether no process has started since the last run. */
  private isNewRun = true
  private current: Own | undefined
  private running: Owner | undefined

  constructor(global: object, settings: object, make: () => Record<string, unknown>) {
    this.global = global
    this.settings = settings as Record<string, unknown>
    this.make = make
    this.initial = { ...this.settings }
    const first = make()
    this.ownKeys = Object.keys(first)
    Object.assign(settings, first)
    this.initialCount = Object.keys(settings).length
    this.language = propertiesOf(global)
    this.deletable = new Set(Reflect.ownKeys(settings))
    this.errors = this.language.get('Error')?.value as ErrorConstructor
    this.original.set(global, this.language)
    this.add([...this.language.values()].flatMap(({ value }) => withPrototype(value)))
  }

  /** Switches to another process, or starts a new one. */
  enter(process: Owner): void {
    if (process === this.running) return
    const left = this.leave()
    // Processes of one program mostly patch the same properties, and replacing these is faster than removing them.
    const isAlike = differOnlyInValues(left, process[OWN]?.changes ?? [])
    if (!isAlike) this.restore(left)
    this.running = process
    this.current = process[OWN] ?? this.begin(process)
    Object.assign(this.settings, this.current.globals)
    for (const change of this.current.changes) {
      if (isAlike) Reflect.set(change.owner, change.key, change.descriptor?.value)
      else put(change)
    }
    Object.assign(this.errors, this.current.stacks)
  }

  /** The value of a global in the running process. Looking it up in its context is much slower. */
  valueNamed(name: string): unknown {
    return name in this.settings ? this.settings[name] : this.language.get(name)?.value
  }

  /** For a global such as `process`, an object that stands for that of whichever process is running. Any other value stays. */
  forwarded(value: unknown): unknown {
    const key = this.ownKeys.find((one) => this.settings[one as string] === value)
    return key === undefined ? value : forwarding(() => this.settings[key as string] as object)
  }

  /** Runs code, and returns a function that makes its changes in another process. */
  recordChanges(body: () => void): () => void {
    const before = this.changesOf(this.allOwners())
    body()
    const changes = this.changesOf(this.allOwners()).filter(
      ({ owner, key, descriptor }) =>
        !before.some(
          (one) => one.owner === owner && one.key === key && isSame(one.descriptor, descriptor),
        ),
    )
    return () => changes.forEach(put)
  }

  /** Lets a shared library, which keeps the current `process`, read the environment of whichever process calls it later. */
  forwardEnvironment(): void {
    const running = () => this.settings['process'] as { readonly env: unknown }
    const kept = running()
    const { env } = kept
    Object.defineProperty(kept, 'env', { get: () => (running() === kept ? env : running().env) })
  }

  /** Watches a module of Node, which all processes share and may change. */
  watch(module: unknown): void {
    // `process` and `console` are modules, too, but each process has its own.
    const isOwn = this.ownKeys.some((key) => this.settings[key as string] === module)
    if (isObject(module) && !isOwn && !this.original.has(module)) this.add(patchableIn(module))
  }

  /** Watches a library that all processes share, with everything that its exports hold, such as its default options. */
  watchLibrary(exports: unknown): void {
    if (!isObject(exports) || this.original.has(exports)) return
    const found = new Set([exports])
    for (const owner of found) {
      for (const held of heldBy(owner, owner === exports)) {
        if (!this.original.has(held)) found.add(held)
      }
    }
    this.add([...found])
  }

  /** Looks for all changes that this run has left behind when the next process starts. */
  runEnded(): void {
    this.isNewRun = true
  }

  /** Makes the current properties of the global object the original ones. */
  adopt(): void {
    this.original.set(this.global, propertiesOf(this.global))
  }

  private add(found: readonly object[]): void {
    for (const each of found) {
      if (this.original.has(each)) continue
      const original = originalOf(each)
      this.original.set(each, original.properties)
      this.shared.push(original)
    }
  }

  /** Records what the running process has changed while it loaded a file. Most files change nothing. */
  loaded(file: string): void {
    const { current } = this
    const known = this.changedBy.get(file)
    if (current === undefined || known?.length === 0) return
    if (known === undefined) {
      this.note()
      this.changedBy.set(file, [...current.checks.keys()])
    } else
      this.record(
        current,
        new Set([...known, ...current.checks.keys(), ...this.strayed(hasChanged)]),
      )
  }

  /** Looks for all changes when this file is loaded next. */
  forget(file: string): void {
    this.changedBy.delete(file)
  }

  /** Records everything that the running process has changed so far. */
  note(): void {
    if (this.current !== undefined) this.record(this.current, this.allOwners())
  }

  private record(own: Own, owners: Iterable<object>): void {
    own.changes = this.changesOf(owners)
    const changed = new Set(own.changes.map(({ owner }) => owner))
    own.checks = new Map(
      [...changed].map((owner) => [
        owner,
        watchProperties(owner === this.global ? this.settings : owner),
      ]),
    )
  }

  private begin(process: Owner): Own {
    // Undoes patches that an earlier process made in the middle of a run.
    const strayed = this.changesOf(this.strayed())
    this.hasStrayed ||= strayed.length > 0
    this.restore(strayed)
    this.isNewRun = false
    const own: Own = { globals: this.make(), changes: [], checks: new Map(), stacks: UNCHANGED }
    process[OWN] = own
    return own
  }

  /**
   * The objects that differ from their original. When a process starts within a run, only new properties are
   * looked for, because comparing all values for each process would take several per cent of the time of short runs.
   */
  private strayed(differs = this.isNewRun ? hasChanged : hasOthers): readonly object[] {
    if (this.searchesOnlyBetweenRuns && !this.isNewRun) return []
    const { initial, settings } = this
    const strayed = this.shared.filter(differs).map(({ owner }) => owner)
    const isGlobalSame = Object.keys(initial).every((key) => settings[key] === initial[key])
    return isGlobalSame ? strayed : [this.global, ...strayed]
  }

  /** Returns the changes of the process that was running. */
  private leave(): readonly Change[] {
    const { current, errors, settings } = this
    if (current === undefined) return []
    const { stackTraceLimit, prepareStackTrace } = errors
    current.stacks = { prepareStackTrace, stackTraceLimit }
    Object.assign(errors, UNCHANGED)
    for (const key of Object.keys(current.globals)) current.globals[key] = settings[key]
    const { checks } = current
    if (!checks.has(this.global) && Object.keys(settings).length !== this.initialCount)
      this.record(current, [...checks.keys(), this.global])
    else if (checks.size > 0 && ![...checks.values()].every((isUnchanged) => isUnchanged()))
      this.record(current, checks.keys())
    return current.changes
  }

  /** The differences from the original properties. */
  private changesOf(owners: Iterable<object>): readonly Change[] {
    return [...owners].flatMap((owner) => {
      const before = this.original.get(owner) as Properties
      const now = owner === this.global ? this.globalsNow(before) : propertiesOf(owner)
      return [...new Set([...before.keys(), ...now.keys()])]
        .filter((key) => !isSame(before.get(key), now.get(key)))
        .filter((key) => owner !== this.global || !this.ownKeys.includes(key))
        .map((key) => ({ owner, key, descriptor: now.get(key) }))
    })
  }

  /** Each read of the global object is slow. What a program sets there is on `settings`, too, so only deletions need one. */
  private globalsNow(before: Properties): Properties {
    const now = propertiesOf(this.settings)
    for (const [key, descriptor] of before) {
      if (!now.has(key) && (!this.deletable.has(key) || Object.hasOwn(this.global, key)))
        now.set(key, descriptor)
    }
    return now
  }

  /** All shared objects, for a search that misses no change. */
  private allOwners(): Iterable<object> {
    for (const key of this.language.keys())
      if (!Object.hasOwn(this.global, key)) this.deletable.add(key)
    return this.original.keys()
  }

  private restore(changes: readonly Change[]): void {
    for (const change of changes) {
      const { owner, key } = change
      const descriptor = this.original.get(owner)?.get(key)
      // What cannot be undone stays: the constant that `bluebird` adds to `Error` is the same for all programs.
      if (!put({ owner, key, descriptor }) && change.descriptor !== undefined) {
        this.original.get(owner)?.set(key, change.descriptor)
      }
      // Restores the property of the language itself, so that the next change is noticed.
      if (owner === this.global && descriptor !== undefined && !Object.hasOwn(this.initial, key)) {
        Reflect.deleteProperty(this.settings, key)
      }
    }
  }
}
