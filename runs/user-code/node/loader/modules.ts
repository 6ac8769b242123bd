/** Loads the modules of simulated processes: each process has its own copies, in any language and module system. */

import { statSync } from 'node:fs'
import { builtinModules, isBuiltin } from 'node:module'
import { dirname, isAbsolute, join, sep } from 'node:path'
import { Script } from 'node:vm'
import type { Context } from 'node:vm'
import { readCode } from '../../../files/read-text.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { refuse } from '../../traps/traps.ts'
import type { Inside } from '../outside.ts'
import type { ClientLibraries } from '../patches/library-patch.ts'
import { compile } from './compile.ts'
import type { Compiled } from './compile.ts'
import { readEarlySettings } from './early-settings.ts'
import type { EarlySettings } from './early-settings.ts'
import { Evaluations, NEEDS_IMPORT } from './evaluations.ts'
import type { Evaluation } from './evaluations.ts'
import { FailedImports } from './failed-imports.ts'
import type { FailedImport } from './failed-imports.ts'
import { forwardCalls } from './forward-calls.ts'
import { Mocks } from './mocks.ts'
import { isPackageFile } from './package-file.ts'
import { ProjectView, shownPathOf, shownUrl } from './project-view.ts'
import { LazyFrameworks } from './lazy-frameworks.ts'
import { withOwnRegistry } from './metadata-registry.ts'
import { isPath, packageOf, resolveImport } from './resolve-import.ts'
import { NO_SHARING, sharingOf } from './shared-libraries.ts'
import type { Sharing } from './shared-libraries.ts'
import { awaitErrors } from './top-level-await.ts'
import { secretsOf } from '../secrets.ts'
import type { Secrets } from '../secrets.ts'
import { importsIn } from './imports-in.ts'

type Require = (id: string) => unknown

/** The object `module` in the code of a module. */
interface Module {
  exports: unknown
  readonly id: string
  readonly filename: string
  readonly path: string
  readonly parent: Module | null
  readonly children: Module[]
  loaded: boolean
  require?: Require
}

/** The exports of packages that a process gets without loading them, by name. */
export type Provided = ReadonlyMap<string, object>

/** The modules that a process has loaded, by the path that it sees; in its code this is `require.cache`. */
interface Loaded {
  /** Undefined for the libraries that all processes share: they keep their real paths, which they do not use. */
  view: ProjectView | undefined
  readonly cache: Record<string, Module | undefined>
  /** The results of importing CommonJS modules. */
  readonly namespaces: Map<Module, object>
  main?: Module
  secrets?: Secrets
  frameworks?: LazyFrameworks
  /** Which files all processes share; undefined for the shared libraries themselves. */
  readonly sharing: Sharing | undefined
  readonly provided?: Provided | undefined
  /** Only in a program with top-level `await`. */
  evaluations?: Evaluations
  /** Evaluates all settings of the module, if some were needed before its imports. */
  settings?: () => object
  mocks?: Mocks
}

/** The modules of one process. */
export interface Loader {
  load(file: string): object
  /** The files that it has loaded, without the shared libraries. */
  files(): readonly string[]
  mocks(): Mocks | undefined
  evaluations(): Evaluations | undefined
  /** The settings of a module that has not run to its end. It throws if they need the rest. */
  settings(): object | undefined
  /** The imports that led to the last error, the innermost first. */
  importsBehind(error: unknown): readonly FailedImport[]
}

/** The environment of the code in a process. */
export interface ModuleEnvironment {
  readonly context: Context
  /** A built-in module of Node. */
  builtin(id: string): unknown
  inside(): Inside
  /** Evaluates a module for all processes. */
  alone<Result>(body: () => Result): Result
  /** Called with the exports of such a module before a program gets them, because it may patch them. */
  beforeUse(exports: unknown): void
  /** How often processes have used clocks, timers, randomness, the network or their output. Absent for Node's own modules. */
  readonly effects?: () => number
  /** What the running process remembers. */
  memory(): Map<symbol, unknown>
  /** Names of globals that are passed to each module, because looking them up is slow. */
  readonly globals: readonly string[]
  valuesOfGlobals(): readonly unknown[]
  readonly libraries: readonly ClientLibraries[]
  /** Called with each module after it was evaluated. */
  evaluated(file: string, module: { exports: unknown }): void
  /** Called with each file that a process loaded directly, after all its imports were loaded. */
  loaded(file: string): void
  /** Called with a file that may have changed. */
  forgotten?(file: string): void
}

const addon = (file: string): Error =>
  Object.assign(
    new Error(
      `${file} is a native addon, which cannot run in a simulated process; use a package written in JavaScript`,
    ),
    { code: 'ERR_DLOPEN_FAILED' },
  )

/** `import()` of a module with top-level `await` works in Node. So it ends the run, even if the program catches the error. */
const refusingAwait =
  (load: Require): Require =>
  (id) => {
    try {
      return load(id)
    } catch (error) {
      const found = awaitErrors.get(error as object)
      if (found === undefined) throw error
      return refuse({ name: `import('${id}')`, ...found })
    }
  }

/** Loads modules into a context. */
export class Modules {
  /** Files that programs use: their modules, and the files of the project that they look for or read. */
  private used = new Set<string>()
  private readonly environment: ModuleEnvironment
  private readonly bodies = new Map<string, Compiled>()
  private readonly texts = new Map<string, string>()
  private readonly paths = new Map<string, string>()
  private readonly frameworks = new Map<string, LazyFrameworks>()
  private readonly folders = new Set<string>()
  private readonly kept: Loaded = {
    view: undefined,
    cache: {},
    namespaces: new Map(),
    sharing: undefined,
  }
  /** The programs that are known to have top-level `await`. */
  readonly awaiting = new Set<string>()
  private readonly failed = new FailedImports()
  private readonly views = new Map<string, ProjectView>()
  /** The paths of the program that was loaded last: all processes of a run have the same program. */
  view = this.viewOf(join(process.cwd(), 'index.js'))
  /** The secrets of that program. */
  secrets = secretsOf('')
  private readonly parseJson: (text: string) => unknown
  /** Makes a function return a promise of the realm. */
  private readonly promised: (load: (id: string) => unknown) => (id: string) => Promise<unknown>

  constructor(environment: ModuleEnvironment) {
    this.environment = environment
    const evaluate = (code: string): unknown => new Script(code).runInContext(environment.context)
    this.parseJson = evaluate('JSON.parse') as Modules['parseJson']
    this.promised = evaluate(
      '(load) => (id) => new Promise((resolve) => resolve(load(id)))',
    ) as Modules['promised']
  }

  /** A loader for one process. */
  loader(sharing = sharingOf(this.environment.libraries), provided?: Provided): Loader {
    const loaded: Loaded = { view: undefined, cache: {}, namespaces: new Map(), sharing, provided }
    return {
      load: (file) => {
        this.failed.clear()
        if (this.awaiting.has(file)) loaded.evaluations = new Evaluations(this.failed)
        this.view = loaded.view ??= this.viewOf(file)
        this.secrets = loaded.secrets ??= secretsOf(file)
        const { exports } = this.loadProgram(file, loaded)
        this.environment.loaded(file)
        return exports as object
      },
      files: () => Object.keys(loaded.cache).map((name) => loaded.view?.real(name) ?? name),
      evaluations: () => loaded.evaluations,
      settings: () => loaded.settings?.(),
      mocks: () => loaded.mocks,
      importsBehind: (error) => this.failed.behind(error),
    }
  }

  /** Reads this file again when it is loaded next. */
  forget(file: string): void {
    this.bodies.delete(file)
    this.texts.delete(file)
    this.frameworks.delete(file)
    this.environment.forgotten?.(file)
  }

  /** Runs programs, and also returns the files that they use. */
  withFiles<Result>(body: () => Result): readonly [result: Result, files: readonly string[]] {
    this.used = new Set()
    const result = body()
    return [
      result,
      [...this.used].filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile()),
    ]
  }

  /** Records files that locksim has read for a program. */
  noteUsed(files: readonly string[]): void {
    for (const file of files) this.used.add(file)
  }

  /** Whether a file is a module of a program. */
  isLoaded(file: string): boolean {
    return this.bodies.has(file)
  }

  /** Whether a file that was loaded is an ES module. */
  isEsModule(file: string): boolean {
    return this.bodies.get(file)?.isModule === true
  }

  /** Whether a file belongs to the project or to a loaded package. If so, it is recorded as read. */
  isOfProject(file: string): boolean {
    const isOurs = [...this.folders].some(
      (folder) => file === folder || file.startsWith(folder + sep),
    )
    if (isOurs) this.used.add(file)
    return isOurs
  }

  private viewOf(file: string): ProjectView {
    const known = this.views.get(file) ?? ProjectView.of(file)
    this.views.set(file, known)
    return known
  }

  private loadProgram(file: string, loaded: Loaded): Module {
    const load = (): Module => this.load(file, loaded, null)
    const { effects } = this.environment
    if (effects === undefined || loaded.sharing === NO_SHARING || loaded.main !== undefined)
      return load()
    const frameworks = this.frameworks.get(file) ?? new LazyFrameworks()
    this.frameworks.set(file, frameworks)
    loaded.frameworks = frameworks
    for (const deferred of frameworks.deferred) this.used.add(deferred)
    return frameworks.loading(
      () => ({ effects, process: this.environment.builtin('process') as object }),
      load,
    )
  }

  private load(file: string, loaded: Loaded, parent: Module | null): Module {
    loaded.frameworks?.imported(file)
    const name = loaded.view?.shown(file) ?? file
    const known = loaded.cache[name]
    if (known !== undefined) return known
    // What a shared library loads belongs to it, whichever program was the first to need it.
    if (loaded !== this.kept) this.used.add(file)
    const sharing = loaded.sharing?.(file, parent?.filename)
    if (sharing !== undefined) {
      const known = this.kept.cache[file]
      const shared =
        known?.loaded === true
          ? known
          : this.environment.alone(() => this.load(file, this.kept, null))
      if (sharing === 'public') this.environment.beforeUse(shared.exports)
      return shared
    }
    const id = parent === null ? '.' : name
    const module: Module = {
      id,
      exports: {},
      filename: name,
      path: dirname(name),
      parent,
      children: [],
      loaded: false,
    }
    loaded.cache[name] = module
    loaded.main ??= module
    parent?.children.push(module)
    try {
      const evaluate = (): void => this.evaluate(file, module, loaded)
      const load = (other: string): unknown => this.load(other, loaded, module).exports
      if (loaded.frameworks === undefined) evaluate()
      else loaded.frameworks.evaluate({ file, module, evaluate, load })
    } catch (error) {
      // An incomplete module must not stay in the cache.
      delete loaded.cache[name]
      throw loaded.view?.shownError(error) ?? error
    }
    const isStateful = ({ statefulFiles }: ClientLibraries) => statefulFiles?.test(file)
    if (loaded === this.kept && this.environment.libraries.some(isStateful))
      this.separate(file, module)
    module.loaded = true
    this.environment.evaluated(file, module)
    return module
  }

  /** Lets the functions of a shared module work on a copy of it, which each process evaluates at its first call. */
  private separate(file: string, module: Module): void {
    const key = Symbol(file)
    module.exports = forwardCalls(module.exports, () => {
      const memory = this.environment.memory()
      if (!memory.has(key)) {
        const copy = { ...module, exports: {}, children: [] }
        this.evaluate(file, copy, this.kept)
        memory.set(key, copy.exports)
      }
      return memory.get(key)
    })
  }

  private evaluate(file: string, module: Module, loaded: Loaded): void {
    if (file.endsWith('.node')) throw addon(file)
    if (this.environment.effects !== undefined && !isPackageFile(file))
      loaded.secrets?.addSource(file, this.textOf(file))
    if (file.endsWith('.json')) {
      module.exports = this.parseJson(this.textOf(file))
      return
    }
    const { filename, path } = module
    const { evaluations } = loaded
    const mayAwait = evaluations !== undefined && !isPackageFile(file)
    const { bind, isModule, isNative, isTypeScript, isAsync } = this.bodyOf(
      file,
      filename,
      mayAwait,
    )
    const require = this.requireFor(module, loaded, false)
    module.require = require
    const imports = isModule || !isTypeScript ? this.requireFor(module, loaded, true) : require
    const body = bind(...this.environment.valuesOfGlobals())
    const importLater = (id: string): unknown => {
      const exports = refusingAwait(imports)(id)
      return (
        evaluations?.endOf(exports)?.then(this.environment.inside().callback(() => exports)) ??
        exports
      )
    }
    const run = (evaluation?: Evaluation): Promise<unknown> =>
      Reflect.apply(body, isNative ? undefined : module.exports, [
        module.exports,
        isModule ? imports : require,
        module,
        filename,
        path,
        (id: string) => this.promised(importLater)(id),
        (id: string) => shownUrl(imports.resolve(id)),
        (evaluate: () => EarlySettings) => this.setUp(file, loaded, evaluate),
        evaluation,
      ])
    if (isAsync) evaluations?.run(module, run)
    else void run()
  }

  /** Applies `env` and `mocks` of a module, unless another file has run without them. */
  private setUp(
    file: string,
    loaded: Loaded,
    evaluate: (early?: EarlySettings) => EarlySettings,
  ): EarlySettings {
    if (loaded.settings !== undefined || Object.values(loaded.cache).some((each) => each?.loaded))
      return evaluate()
    const settings = readEarlySettings(evaluate)
    loaded.settings = () => evaluate(settings)
    const { env, mocks } = settings
    const inside = this.environment.inside()
    if (env !== undefined) inside.setEnv(env)
    if (mocks !== undefined) loaded.mocks = new Mocks(file, mocks, inside.stub, this.failed)
    return settings
  }

  /** The `require` of a module, or the function behind its `import` statements. */
  private requireFor(
    module: Module,
    loaded: Loaded,
    isImport: boolean,
  ): Require & { resolve(id: string): string } {
    const { view } = loaded
    const from = view?.real(module.filename) ?? module.filename
    const find = (id: string): string => {
      if (view === undefined) return this.pathOf(id, from, isImport)
      try {
        const isFull = id.startsWith('file:') || isAbsolute(id)
        return this.pathOf(isFull ? view.real(shownPathOf(id)) : id, from, isImport)
      } catch (error) {
        throw view.shownError(error)
      }
    }
    const exportsOf = (id: string): unknown => {
      const key = loaded.mocks?.keyFor(id, from)
      if (key !== undefined) return loaded.mocks?.exportsOf(key)
      if (loaded.provided?.has(id) === true) return loaded.provided.get(id)
      // A bare import of the library only marks a file.
      if (id === 'locksim' && importsIn(from).every((one) => one.id !== id || one.isBare)) return {}
      if (/^(?:node:)?module$/.test(id)) return this.nodeModule(module, loaded)
      if (isBuiltin(id) || id.startsWith('node:')) return this.environment.builtin(id)
      const exporter = isPath(id) ? undefined : this.environment.inside().exporter(id)
      if (exporter !== undefined) return exporter
      const found = this.load(find(id), loaded, module)
      return isImport ? this.namespaceOf(found, loaded) : found.exports
    }
    const require = (id: string): unknown => {
      try {
        const { evaluations } = loaded
        if (evaluations !== undefined) evaluations.importing = { id, from }
        const exports = exportsOf(id)
        const waits = evaluations?.endOf(exports, module) !== undefined
        if (waits && !isImport && this.bodies.get(from)?.isAsync !== true)
          throw new Error(NEEDS_IMPORT)
        return exports
      } catch (error) {
        this.failed.add(error, { id, from })
        throw error
      }
    }
    return Object.assign(require, {
      resolve: (id: string) => (isBuiltin(id) ? id : (view?.shown(find(id)) ?? find(id))),
      cache: loaded.cache,
      main: loaded.main,
    })
  }

  /** The functions of `node:module` with which programs load other modules. */
  private nodeModule(parent: Module, loaded: Loaded): object {
    return {
      builtinModules,
      globalPaths: [],
      isBuiltin,
      createRequire: (from: string | URL) =>
        this.requireFor({ ...parent, filename: shownPathOf(from) }, loaded, false),
    }
  }

  /** The result of `import`. In Node the default import of a CommonJS module is its whole `module.exports`. */
  private namespaceOf(module: Module, { namespaces }: Loaded): unknown {
    const { exports, filename, loaded } = module
    const isMarked = exports instanceof Object && Reflect.get(exports, '__esModule') === true
    if (!isMarked || this.isEsModule(this.view.real(filename))) return exports
    const known = namespaces.get(module)
    if (known !== undefined) return known
    const made = {}
    for (const key of Object.keys(exports))
      Object.defineProperty(made, key, Object.getOwnPropertyDescriptor(exports, key) ?? {})
    Object.defineProperty(made, '__esModule', { value: true })
    Object.defineProperty(made, 'default', { value: exports, enumerable: true })
    if (loaded) namespaces.set(module, made)
    return made
  }

  private textOf(file: string): string {
    const known = this.texts.get(file)
    if (known !== undefined) return known
    const text = withOwnRegistry(file, readCode(file))
    this.texts.set(file, text)
    this.folders.add(packageOf(dirname(file)).folder)
    return text
  }

  /** @param name the path that the module sees, which `import.meta` contains */
  private bodyOf(file: string, name: string, mayAwait: boolean): Compiled {
    const known = this.bodies.get(file)
    if (known?.name === name && known.mayAwait === mayAwait) return known
    const { context, globals } = this.environment
    const { type } = packageOf(dirname(file))
    const text = this.textOf(file)
    const body = ownWork(() => compile({ text, file, name, type, globals, context, mayAwait }))
    this.bodies.set(file, body)
    return body
  }

  private pathOf(id: string, from: string, isImport: boolean): string {
    const key = `${dirname(from)}\n${id}\n${isImport}`
    const known = this.paths.get(key)
    if (known !== undefined) return known
    const path = resolveImport(id, from, isImport)
    this.paths.set(key, path)
    return path
  }
}
