/** Loads the modules of simulated processes: each process has its own copies, in any language and module system. */

import { statSync } from 'node:fs'
import { builtinModules, isBuiltin } from 'node:module'
import { dirname, isAbsolute, join } from 'node:path'
import { Script } from 'node:vm'
import type { Context } from 'node:vm'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { refuse } from '../../../user-code/traps/traps.ts'
import type { FileUse, Inside } from '../outside.ts'
import type { ClientLibraries } from '../patches/library-patch.ts'
import { compile } from './compile.ts'
import type { Compiled } from './compile.ts'
import { readEarlySettings } from './early-settings.ts'
import type { EarlySettings } from './early-settings.ts'
import { Evaluations, NEEDS_IMPORT } from './evaluations.ts'
import type { Evaluation } from './evaluations.ts'
import { FailedImports } from '../../../user-code/modules/failed-imports.ts'
import type { FailedImport } from '../../../user-code/modules/failed-imports.ts'
import { forwardCalls } from './forward-calls.ts'
import type { LoadTimes } from './load-times.ts'
import { Mocks } from './mocks.ts'
import { ProjectView, shownPathOf, shownUrl } from './project-view.ts'
import { mayPoolRandomness } from './kept-modules.ts'
import type { KeptImport, KeptModules } from './kept-modules.ts'
import { separateGenerators } from './kept-generators.ts'
import { separateStatics } from './kept-statics.ts'
import { ModuleFiles } from './module-files.ts'
import type { ModuleFile } from './module-files.ts'
import type { PackageSurvey } from './package-survey.ts'
import { withOriginalRuntime } from '../../../user-code/modules/prisma-runtime.ts'
import { isPath, packageOf } from '../../../user-code/modules/resolve-import.ts'
import { awaitErrors } from './top-level-await.ts'
import { secretsOf } from '../secrets.ts'
import type { Secrets } from '../secrets.ts'
import { importsIn } from '../../../user-code/modules/imports-in.ts'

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
  /** Whether they belong to one process, to all processes of a program, or to all programs. */
  readonly kind: 'own' | 'kept' | 'shared'
  /** Undefined for the libraries that all processes share: they keep their real paths, which they do not use. */
  view: ProjectView | undefined
  readonly cache: Record<string, Module | undefined>
  /** The results of importing CommonJS modules. */
  readonly namespaces: Map<Module, object>
  main?: Module
  secrets?: Secrets
  readonly keptImports: Set<KeptImport>
  readonly provided?: Provided | undefined
  /** Only in a program with top-level `await`. */
  evaluations?: Evaluations
  /** Evaluates all settings of the module, if some were needed before its imports. */
  settings?: () => object
  mocks?: Mocks
}

const noModules = (kind: Loaded['kind'], view?: ProjectView): Loaded => ({
  kind,
  view,
  cache: {},
  namespaces: new Map(),
  keptImports: new Set(),
})

/** Key of its modules in the memory of a process. */
const OWN_MODULES = Symbol('modules')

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
  /** What kept modules get for a global or a built-in module of which each process has its own. */
  forwarded(value: unknown): unknown
  inside(): Inside
  /** Evaluates a module for all processes. */
  alone<Result>(body: () => Result): Result
  /** Called with the exports of such a module before a program gets them, because it may patch them. */
  beforeUse(exports: unknown): void
  /** Whether the modules are Node's own, and not those of programs. */
  readonly isBuiltIn?: boolean
  /** Makes a call that changes the running process. If a kept package makes it while it loads, each process repeats it. */
  readonly recorded: (call: () => unknown) => unknown
  /** Runs code that does not use up random numbers of the running process. */
  readonly withoutDraws: (body: () => void) => void
  /** What the running process remembers. */
  memory(): Map<symbol, unknown>
  /** Names of globals that are passed to each module, because looking them up is slow. */
  readonly globals: readonly string[]
  valueOfGlobal(name: string): unknown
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
  readonly files: ModuleFiles
  /** Without it, each process also evaluates its client libraries, as in Node. Tests compare the two. */
  sharesClients = true
  /** Only during a run with kept packages. */
  kept: KeptModules | undefined
  survey: PackageSurvey | undefined
  /** Only during the first runs of a program. */
  times: LoadTimes | undefined
  /** Only while stubs for these files are tried. */
  stubbed: readonly ModuleFile[] | undefined
  /** Only while a dump is built. */
  onUse: ((path: string, use: FileUse) => void) | undefined
  /** Files that programs use: their modules, and the files of the project that they look for or read. */
  private used: Set<string> | undefined
  /** By program: the paths that it has used besides its imports, whether they exist or not. */
  private readonly looked = new Map<string, Set<string>>()
  /** The program that was loaded last. */
  program = ''
  private readonly environment: ModuleEnvironment
  private readonly shared = noModules('shared')
  private readonly keptCopies = new WeakMap<KeptModules, Loaded>()
  /** The programs that are known to have top-level `await`. */
  readonly awaiting = new Set<string>()
  readonly failed = new FailedImports()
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
    this.files = new ModuleFiles(environment.libraries)
    const evaluate = (code: string): unknown => new Script(code).runInContext(environment.context)
    this.parseJson = evaluate('JSON.parse') as Modules['parseJson']
    this.promised = evaluate(
      '(load) => (id) => new Promise((resolve) => resolve(load(id)))',
    ) as Modules['promised']
  }

  /** A loader for one process. */
  loader(provided?: Provided): Loader {
    const loaded: Loaded = { ...noModules('own'), provided }
    return {
      load: (file) => {
        this.failed.clear()
        this.program = file
        if (this.awaiting.has(file)) loaded.evaluations = new Evaluations(this.failed)
        this.view = loaded.view ??= this.viewOf(file)
        this.secrets = loaded.secrets ??= secretsOf(file)
        if (this.kept !== undefined) this.environment.memory().set(OWN_MODULES, loaded)
        const { exports } = this.load(this.files.at(file), loaded, null)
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
    Object.assign(this.files.at(file), { text: undefined, compiled: undefined })
    this.environment.forgotten?.(file)
  }

  /** Runs programs, and also returns the files that they use. */
  withFiles<Result>(body: () => Result): readonly [result: Result, files: readonly string[]] {
    const used = (this.used = new Set<string>())
    try {
      return [
        body(),
        [...used].filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile()),
      ]
    } finally {
      this.used = undefined
    }
  }

  /** Records files that locksim has read for a program. */
  noteUsed(files: readonly string[]): void {
    for (const file of files) this.used?.add(file)
  }

  /** The paths on which a program depends besides its imports. Others may add to them. */
  pathsOf(program: string): Set<string> {
    const paths = this.looked.get(program) ?? new Set()
    this.looked.set(program, paths)
    return paths
  }

  /** Whether a file is a module of a program. */
  isLoaded(file: string): boolean {
    return this.files.known(file)?.compiled !== undefined
  }

  /** Whether a file that was loaded is an ES module. */
  isEsModule(file: string): boolean {
    return this.files.known(file)?.compiled?.isModule === true
  }

  /** Whether a file belongs to the project or to a loaded package. If so, it is recorded as read. */
  isOfProject(file: string): boolean {
    const isOurs = this.files.isInPackages(file)
    if (!isOurs) return false
    this.used?.add(file)
    this.pathsOf(this.program).add(file)
    return true
  }

  private viewOf(file: string): ProjectView {
    const known = this.views.get(file) ?? ProjectView.of(file)
    this.views.set(file, known)
    return known
  }

  /** The module that an importer with these modules gets. */
  private load(file: ModuleFile, loaded: Loaded, parent: Module | null): Module {
    // What a shared library loads belongs to it, whichever program was the first to need it.
    if (loaded.kind === 'shared') return this.loadInto(loaded, file, parent)
    this.used?.add(file.path)
    if (file.isShared && this.sharesClients) return this.loadShared(file)
    const own = this.ownModules(loaded)
    const { kept } = this
    if (kept?.has(file) !== true)
      return this.loadInto(own, file, own === loaded ? parent : (own.main ?? null))
    const copies = this.keptCopies.get(kept) ?? noModules('kept', own.view)
    this.keptCopies.set(kept, copies)
    if (own.main !== undefined) copies.main ??= { ...own.main, exports: {}, children: [] }
    const load = (): Module =>
      this.loadInto(copies, file, own === loaded ? (copies.main ?? null) : parent)
    kept.import(file, own.keptImports, load)
    return load()
  }

  /** A kept package imports for whichever process calls it. */
  private ownModules(loaded: Loaded): Loaded {
    return loaded.kind === 'kept' ? (this.environment.memory().get(OWN_MODULES) as Loaded) : loaded
  }

  private loadShared(file: ModuleFile): Module {
    const known = this.shared.cache[file.path]
    const module =
      known?.loaded === true
        ? known
        : this.environment.alone(() => this.loadInto(this.shared, file, null))
    this.environment.beforeUse(module.exports)
    return module
  }

  private loadInto(loaded: Loaded, file: ModuleFile, parent: Module | null): Module {
    const name = loaded.view?.shown(file.path) ?? file.path
    const known = loaded.cache[name]
    if (known !== undefined) return known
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
      if (this.times === undefined) this.evaluate(file, module, loaded)
      else this.times.measure(file, () => this.evaluate(file, module, loaded))
    } catch (error) {
      // An incomplete module must not stay in the cache.
      delete loaded.cache[name]
      throw loaded.view?.shownError(error) ?? error
    }
    if (loaded.kind !== 'own' && this.isStateful(file, module, loaded))
      this.separate(file, module, loaded)
    if (loaded.kind === 'kept') {
      separateStatics(file, module.exports, () => this.environment.memory())
      // The import has already drawn the random numbers that the file needs while it loads.
      const ownCopy = this.ownCopyOf(file, module, loaded, this.environment.withoutDraws)
      separateGenerators(module.exports, ownCopy)
    }
    module.loaded = true
    this.environment.evaluated(file.path, module)
    return module
  }

  private isStateful(file: ModuleFile, { exports }: Module, { kind }: Loaded): boolean {
    return kind === 'kept'
      ? mayPoolRandomness(file, exports)
      : this.environment.libraries.some(({ statefulFiles }) => statefulFiles?.test(file.path))
  }

  /** Lets the functions of a shared or kept module work on a copy of it, which each process evaluates at its first call. */
  private separate(file: ModuleFile, module: Module, loaded: Loaded): void {
    const ownCopy = this.ownCopyOf(file, module, loaded)
    module.exports = forwardCalls(module.exports, ownCopy, this.environment.recorded)
  }

  /** Returns a function for the exports of the running process's copy, which it evaluates when that is first needed. */
  private ownCopyOf(
    file: ModuleFile,
    module: Module,
    loaded: Loaded,
    around = (body: () => void): void => body(),
  ): () => unknown {
    const key = Symbol(file.path)
    return () => {
      const memory = this.environment.memory()
      if (!memory.has(key)) {
        const copy = { ...module, exports: {}, children: [] }
        around(() => this.evaluate(file, copy, loaded))
        memory.set(key, copy.exports)
      }
      return memory.get(key)
    }
  }

  private evaluate(file: ModuleFile, module: Module, loaded: Loaded): void {
    const { environment, files } = this
    const isOwnCode = file.packageFolder === undefined
    if (file.path.endsWith('.node')) throw addon(file.path)
    if (isOwnCode && environment.isBuiltIn !== true)
      loaded.secrets?.addSource(file.path, files.textOf(file))
    if (file.path.endsWith('.json')) {
      module.exports = this.parseJson(files.textOf(file))
      return
    }
    const { filename, path } = module
    const { evaluations } = loaded
    const compiled = this.compiled(file, filename, evaluations !== undefined && isOwnCode)
    const { isModule, isNative, isTypeScript, isAsync } = compiled
    const require = this.requireFor(file, module, loaded, false)
    module.require = require
    let made = isTypeScript && !isModule ? require : undefined
    const imports = () => (made ??= this.requireFor(file, module, loaded, true))
    const globals = compiled.globals.map((name) => environment.valueOfGlobal(name))
    const body =
      loaded.kind === 'kept'
        ? compiled.bindKept(...globals.map((value) => environment.forwarded(value)))
        : compiled.bind(...globals)
    const importLater = (id: string): unknown => {
      const exports = refusingAwait(imports())(id)
      return (
        evaluations?.endOf(exports)?.then(this.environment.inside().callback(() => exports)) ??
        exports
      )
    }
    const run = (evaluation?: Evaluation): Promise<unknown> =>
      Reflect.apply(body, isNative ? undefined : module.exports, [
        module.exports,
        isModule ? imports() : require,
        module,
        filename,
        path,
        (id: string) => this.promised(importLater)(id),
        (id: string) => shownUrl(imports().resolve(id)),
        (evaluate: () => EarlySettings) => this.setUp(file.path, loaded, evaluate),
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
    file: ModuleFile,
    module: Module,
    loaded: Loaded,
    isImport: boolean,
  ): Require & { resolve(id: string): string } {
    const from = file.path
    const targets = isImport ? file.imported : file.required
    const exportsOf = (id: string): unknown => {
      const { mocks, provided } = this.ownModules(loaded)
      const key = mocks?.keyFor(id, from)
      if (key !== undefined) {
        this.survey?.mocked(file)
        return mocks?.exportsOf(key)
      }
      if (provided?.has(id) === true) return provided.get(id)
      const known = id[0] === '.' ? targets.get(id) : undefined
      const simulated = known ? undefined : this.simulated(id, from, module, loaded)
      if (simulated !== undefined) return simulated
      const target = known ?? this.find(id, file, loaded, isImport)
      if (this.stubbed?.includes(target) === true) return this.environment.inside().stub(id)
      const found =
        this.survey === undefined || loaded.kind === 'shared'
          ? this.load(target, loaded, module)
          : this.survey.import(target, file, !module.loaded, () =>
              this.load(target, loaded, module),
            )
      return isImport ? this.namespaceOf(target, found, loaded) : found.exports
    }
    const require = (written: string): unknown => {
      const id = withOriginalRuntime(written, from)
      try {
        const { evaluations } = loaded
        if (evaluations !== undefined) evaluations.importing = { id, from }
        const exports = exportsOf(id)
        const waits = evaluations?.endOf(exports, module) !== undefined
        if (waits && !isImport && file.compiled?.isAsync !== true) throw new Error(NEEDS_IMPORT)
        return exports
      } catch (error) {
        this.failed.add(error, { id, from })
        throw error
      }
    }
    require.resolve = (id: string): string => {
      if (isBuiltin(id)) return id
      const found = this.find(id, file, loaded, isImport)
      // Packages look into others that they have only resolved, for example for an optional addon.
      if (found.packageFolder !== undefined) this.files.admit(found)
      return loaded.view?.shown(found.path) ?? found.path
    }
    require.cache = loaded.cache
    require.main = loaded.main
    return require
  }

  private find(id: string, from: ModuleFile, { view }: Loaded, isImport: boolean): ModuleFile {
    try {
      const isFull = view !== undefined && (id.startsWith('file:') || isAbsolute(id))
      return this.files.resolve(isFull ? view.real(shownPathOf(id)) : id, from, isImport)
    } catch (error) {
      throw view?.shownError(error) ?? error
    }
  }

  /** The exports of a module that is not loaded from a file; undefined for any other. */
  private simulated(id: string, from: string, parent: Module, loaded: Loaded): unknown {
    const { environment } = this
    // A bare import of the library only marks a file.
    if (id === 'locksim' && importsIn(from).every((one) => one.id !== id || one.isBare)) return {}
    if (/^(?:node:)?module$/.test(id)) return this.nodeModule(parent, loaded)
    if (!isBuiltin(id) && !id.startsWith('node:'))
      return isPath(id) ? undefined : environment.inside().exporter(id)
    const builtin = environment.builtin(id)
    return loaded.kind === 'kept' ? environment.forwarded(builtin) : builtin
  }

  /** The functions of `node:module` with which programs load other modules. */
  private nodeModule(parent: Module, loaded: Loaded): object {
    return {
      builtinModules,
      globalPaths: [],
      isBuiltin,
      createRequire: (from: string | URL) => {
        const filename = shownPathOf(from)
        const file = this.files.at(loaded.view?.real(filename) ?? filename)
        this.pathsOf(this.program).add(file.path)
        return this.requireFor(file, { ...parent, filename }, loaded, false)
      },
    }
  }

  /** The result of `import`. In Node the default import of a CommonJS module is its whole `module.exports`. */
  private namespaceOf(file: ModuleFile, module: Module, importer: Loaded): unknown {
    const { exports, loaded } = module
    if (file.compiled?.isModule === true) return exports
    if (!(exports instanceof Object) || Reflect.get(exports, '__esModule') !== true) return exports
    const copies = this.kept?.has(file) === true ? this.keptCopies.get(this.kept) : undefined
    const { namespaces } = copies ?? this.ownModules(importer)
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

  /** @param name the path that the module sees, which `import.meta` contains */
  private compiled(file: ModuleFile, name: string, mayAwait: boolean): Compiled {
    if (file.compiled?.name === name && file.compiled.mayAwait === mayAwait) return file.compiled
    const { context, globals } = this.environment
    const { type } = packageOf(dirname(file.path))
    const source = { text: this.files.textOf(file), file: file.path, name, type }
    return (file.compiled = ownWork(() => compile({ ...source, globals, context, mayAwait })))
  }
}
