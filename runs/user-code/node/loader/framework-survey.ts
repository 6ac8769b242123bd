/** Observes the first load of a program, to learn which files of its frameworks later processes need not evaluate. */

/**
 * Packages whose files change neither globals nor each other while they load, which cannot be observed. Most programs use
 * a few of their hundreds of files.
 */
const FRAMEWORK =
  /\/node_modules\/(?:@nestjs\/(?:common|config|core)|iterare|rxjs)\/(?!.*node_modules\/)/

/** NestJS takes ids from it while it loads. Each call changes the next id, but only the first draws random numbers. */
const UID = /[\\/]node_modules[\\/]uid[\\/]/

const isOfFramework = (file: string): boolean => FRAMEWORK.test(file.replaceAll('\\', '/'))

export type Exports = Readonly<Record<string, unknown>>

/** An export that an index file takes from another file. */
interface Reexport {
  readonly name: string
  readonly file: string
  readonly nameThere: string
  readonly configurable: boolean
}

/** A file that only passes on the exports of others. */
export interface IndexFile {
  readonly reexports: readonly Reexport[]
  /** The files behind it that must be evaluated at once, in the order of their imports. */
  readonly eager: readonly string[]
}

interface Observed {
  /** Without those that were still loading, so these form no cycle. */
  readonly imports: Set<string>
  /** Whether it matters when it is evaluated. */
  isEager: boolean
  state: 'loading' | 'loaded' | 'failed'
  /** Whether it was imported while it was loading. A cycle may work only if it is entered there. */
  beginsCycle?: boolean
  exports?: Exports
}

/** The process that loads the program. */
export interface SurveyedProcess {
  readonly process: object
  /** How often it has used clocks, timers, randomness, the network or its output. */
  effects(): number
}

/** What the files of a program do while they are loaded. */
export class FrameworkSurvey {
  private readonly files = new Map<string, Observed>()
  private readonly reexports = new Map<string, readonly Reexport[]>()
  private readonly surveyed: SurveyedProcess
  private current: Observed | undefined
  private effects = 0

  constructor(surveyed: SurveyedProcess) {
    this.surveyed = surveyed
  }

  /** Notes an import of the file that is being evaluated. */
  imported(file: string): void {
    const known = this.files.get(file)
    if (known?.state === 'loading') known.beginsCycle = true
    else this.current?.imports.add(file)
  }

  /** Evaluates a file with a function that returns its exports. */
  evaluate(file: string, body: () => unknown): void {
    const importer = this.current
    const isFramework = isOfFramework(file)
    const observed: Observed = { imports: new Set(), isEager: !isFramework, state: 'loading' }
    this.files.set(file, observed)
    this.switchTo(observed)
    try {
      observed.exports = Object(isFramework ? this.watchingEnvironment(body) : body()) as Exports
      observed.state = 'loaded'
    } catch (error) {
      observed.state = 'failed'
      // The importer may catch the error.
      if (importer !== undefined) importer.isEager = true
      throw error
    } finally {
      this.switchTo(importer)
    }
    if (UID.test(file)) this.watchCalls(observed.exports, 'uid')
    const reexports = observed.isEager ? undefined : this.reexportsOf(observed)
    if (reexports !== undefined) this.reexports.set(file, reexports)
    else if (observed.beginsCycle === true) observed.isEager = true
  }

  /** The index files of the frameworks, by path. */
  indexFiles(): ReadonlyMap<string, IndexFile> {
    return new Map(
      [...this.reexports].map(([file, reexports]) => [
        file,
        { reexports, eager: this.eagerBehind(file, new Set()) },
      ]),
    )
  }

  /** The files that a process may leave out. */
  deferredFiles(): readonly string[] {
    return [...this.files].flatMap(([file, { isEager }]) => (isEager ? [] : file))
  }

  private switchTo(next: Observed | undefined): void {
    const effects = this.surveyed.effects()
    if (effects !== this.effects) this.noteEffect()
    this.effects = effects
    this.current = next
  }

  private noteEffect(): void {
    if (this.current !== undefined) this.current.isEager = true
  }

  private watchCalls(exports: Exports, name: string): void {
    const original = exports[name] as (...given: readonly unknown[]) => unknown
    Reflect.set(exports, name, (...given: readonly unknown[]) => {
      this.noteEffect()
      return original(...given)
    })
  }

  /** A use of `process.env` counts as an effect, because the program may change it later. */
  private watchingEnvironment(body: () => unknown): unknown {
    const { process } = this.surveyed
    const env = Reflect.getOwnPropertyDescriptor(process, 'env')
    if (env?.writable !== true) return body()
    Reflect.defineProperty(process, 'env', {
      get: (): unknown => {
        this.noteEffect()
        return env.value
      },
      set: (value: unknown) => {
        this.noteEffect()
        env.value = value
      },
    })
    try {
      return body()
    } finally {
      Reflect.defineProperty(process, 'env', env)
    }
  }

  /** Undefined unless all exports are getters for those of its imports, as compilers write `export … from`. */
  private reexportsOf({ exports = {}, imports }: Observed): readonly Reexport[] | undefined {
    const { __esModule: mark, ...properties } = Object.getOwnPropertyDescriptors(exports)
    if (mark === undefined) return undefined
    const found: Reexport[] = []
    for (const [name, property] of Object.entries(properties)) {
      const isGetter = property.get !== undefined && property.set === undefined
      const origin = isGetter ? this.originOf(name, exports[name], imports) : undefined
      if (origin === undefined || property.enumerable !== true) return undefined
      found.push({ name, ...origin, configurable: property.configurable === true })
    }
    return found
  }

  private originOf(
    name: string,
    value: unknown,
    imports: ReadonlySet<string>,
  ): Pick<Reexport, 'file' | 'nameThere'> | undefined {
    for (const nameThere of typeof value === 'function' ? [name, 'default'] : [name]) {
      for (const file of imports) {
        const exports = this.files.get(file)?.exports ?? {}
        if (Object.hasOwn(exports, nameThere) && exports[nameThere] === value)
          return { file, nameThere }
      }
    }
    return undefined
  }

  private eagerBehind(file: string, seen: Set<string>): readonly string[] {
    return [...(this.files.get(file)?.imports ?? [])].flatMap((imported) => {
      if (seen.has(imported)) return []
      seen.add(imported)
      return this.files.get(imported)?.isEager === false
        ? this.eagerBehind(imported, seen)
        : imported
    })
  }
}
