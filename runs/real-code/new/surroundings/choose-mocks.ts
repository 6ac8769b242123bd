/** Chooses the mocks of a module: the narrowest that let its imports load. */

import { dirname } from 'node:path'
import { relativeReference } from '../../../files/module-path.ts'
import { ownImportIn } from '../../../user-code/modules/failed-imports.ts'
import type { FailedImport } from '../../../user-code/modules/failed-imports.ts'
import { mockKeyOf } from '../../node/loader/load-advice.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { findImport } from '../../../user-code/modules/resolve-import.ts'
import { effectsOf, narrowIndexes } from './index-files.ts'
import type { Definition, NarrowIndex } from './index-files.ts'
import { jobPartTest } from './job-parts.ts'
import { lockPartTest } from './lock-parts.ts'
import { SourceGraph } from './source-graph.ts'
import type { Edge } from './source-graph.ts'
import { aliasNote } from '../../../user-code/modules/module-error.ts'

/** Why an import is a stub. */
type StubReason = 'monitoring' | 'migrations' | 'missing' | 'failing' | 'refused'

interface Stub {
  readonly kind: StubReason
  /** For a missing alias: where it was looked for. */
  readonly note?: string | undefined
}

/** What replaces an import. Files are named as the module imports them. */
export type ChosenMock =
  | Stub
  | { readonly kind: 'source'; readonly file: string }
  | {
      readonly kind: 'index'
      readonly exports: readonly (readonly [name: string, from: Definition])[]
      /** What the module imports in its place, so that clients connect as early as before. */
      readonly imports: readonly string[]
    }

/** Agents that patch Node and load hundreds of files in each process. */
const MONITORING =
  /^(?:@sentry\/|@opentelemetry\/(?:sdk-|auto-|instrumentation|exporter-|resource)|@bugsnag\/|@pyroscope\/|(?:dd-trace|newrelic|elastic-apm-node|applicationinsights|@vercel\/otel)(?:\/|$))/

/** They would build the whole schema in each process. */
const MIGRATIONS = /^drizzle-orm\/.*\/migrator$/

export class MockChoices {
  private readonly graph = new SourceGraph()
  private readonly files: readonly string[]
  private readonly module: string
  private readonly job: string | undefined
  private readonly stubs = new Map<string, Stub>()
  private readonly failed = new Set<string>()
  private isLockPart: ReturnType<typeof lockPartTest> | undefined
  /** The user's files that are still imported. */
  sources: readonly string[] = []
  chosen: ReadonlyMap<string, ChosenMock> = new Map()

  /** @param files those that the module imports, that of the lock first */
  constructor(files: readonly string[], module: string, job?: string) {
    this.job = job
    this.files = files
    this.module = module
    this.update()
  }

  /** The specifier by which the module imports a file. */
  specifierOf(file: string): string {
    return relativeReference(file, dirname(this.module)).replace(/\.([cm]?)tsx?$/i, '.$1js')
  }

  /** Leaves out an index file among these imports, if the lock does not need the rest of it. */
  skipIndex(imports: readonly FailedImport[]): boolean {
    const before = this.sources.length
    for (const { from } of imports) this.failed.add(from)
    this.update()
    return this.sources.length < before
  }

  /** Replaces the innermost of these imports that the user has written; false if the lock or the job may need it. */
  stub(imports: readonly FailedImport[], kind: 'failing' | 'refused' = 'failing'): boolean {
    const failed = ownImportIn(imports)
    if (failed === undefined) return false
    const { id, from } = failed
    const key = this.keyOf(failed)
    this.isLockPart ??=
      this.job === undefined
        ? lockPartTest(this.graph, this.files)
        : jobPartTest(this.graph, this.files, this.job)
    const isGiven = this.files.some((file) => this.specifierOf(file) === key)
    if (isGiven || this.stubs.has(key) || this.isLockPart(id, from)) return false
    const exists = (this.graph.fileOf(id, from) ?? findImport(id, from, true)) !== undefined
    this.stubs.set(key, exists ? { kind } : { kind: 'missing', note: aliasNote(id, from) })
    this.update()
    return this.chosen.has(key)
  }

  private keyOf({ id, from }: FailedImport): string {
    const file = this.graph.fileOf(id, from)
    return file === undefined || this.isUnbuilt({ id, from })
      ? mockKeyOf({ id, from }, this.module)
      : this.specifierOf(file)
  }

  private isUnbuilt({ id, from }: FailedImport): boolean {
    return this.graph.fileOf(id, from) !== undefined && findImport(id, from, false) === undefined
  }

  private reasonFor(edge: Edge): Stub | undefined {
    if (MIGRATIONS.test(edge.id)) return { kind: 'migrations' }
    return MONITORING.test(edge.id) ? { kind: 'monitoring' } : this.stubs.get(this.keyOf(edge))
  }

  private indexMock(index: string, exports: NarrowIndex): ChosenMock {
    const entries = [...exports].map(
      ([name, { file, name: own }]) => [name, { file: this.specifierOf(file), name: own }] as const,
    )
    const effects = effectsOf(index).flatMap((id) => {
      const file = this.graph.fileOf(id, index)
      if (file !== undefined) return this.specifierOf(file)
      return id.endsWith('-only') || findImport(id, this.module, true) === undefined ? [] : id
    })
    const imports = [...effects, ...entries.map(([, { file }]) => file)]
    return { kind: 'index', exports: entries, imports }
  }

  private update(): void {
    const { graph } = this
    const isStub = (edge: Edge): boolean =>
      this.reasonFor(edge) !== undefined || this.stubs.has(this.specifierOf(edge.from))
    const { indexes, files } = narrowIndexes(graph, this.files, this.failed, isStub)
    const mockFor = (edge: Edge): ChosenMock | undefined => {
      const { file } = edge
      const stub = this.reasonFor(edge)
      if (stub !== undefined || file === undefined) return stub
      const index = indexes.get(file)
      if (index !== undefined) return this.indexMock(file, index)
      return this.isUnbuilt(edge) ? { kind: 'source', file: this.specifierOf(file) } : undefined
    }
    const chosen = new Map<string, ChosenMock>()
    for (const edge of files.flatMap((file) =>
      this.stubs.has(this.specifierOf(file)) ? [] : graph.edgesOf(file),
    )) {
      const mock = mockFor(edge)
      if (mock !== undefined) chosen.set(this.keyOf(edge), mock)
    }
    // The files behind an index file are imported only by the module.
    for (const key of files.map((file) => this.specifierOf(file))) {
      const stub = this.stubs.get(key)
      if (stub !== undefined) chosen.set(key, stub)
    }
    // A package may be imported in a way that the sources do not show.
    for (const [key, stub] of this.stubs) if (stub.kind === 'refused') chosen.set(key, stub)
    this.chosen = chosen
    this.sources = files.filter((file) => !isPackageFile(file))
  }
}
