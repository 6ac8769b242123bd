/** The modules of a program's large packages. The first process that imports one evaluates it, and later ones get that copy. */

// They are in the same realm as fresh processes, which never see them: each program has its own, and what they
// do to globals is undone with the process that imported them. A second realm would have to warm up again.

import type { ModuleFile } from './module-files.ts'

/** An import that evaluated files, with all the imports of these. */
export interface KeptImport {
  /** Earlier ones whose files it has imported. */
  readonly needs: Set<KeptImport>
  /** Does to the running process what it did to the first. */
  replay(): void
}

/** Runs code, and returns a function that draws as many random numbers and makes the same changes to globals. */
export type RecordEffects = (body: () => void) => () => void

const POOL_BYTES_MAX = 5_000
const DRAWS = /Math\.random|randomFillSync|randomBytes|getRandomValues/
const MAKES_OBJECTS = /\bclass \w|\bthis\.|\.prototype\.\w+ =/

/**
 * Whether a file may be a generator of ids that draws random numbers in advance, as `uuid`, `uid` and `nanoid` do. Each process
 * needs a copy of it, or else only some would draw.
 */
export const mayPoolRandomness = ({ text = '' }: ModuleFile, exports: unknown): boolean =>
  text.length < POOL_BYTES_MAX &&
  DRAWS.test(text) &&
  !MAKES_OBJECTS.test(text) &&
  Object.values(exports ?? {}).every((value) => typeof value !== 'object')

const replayOnce = (one: KeptImport, done: Set<KeptImport>): void => {
  if (done.has(one)) return
  done.add(one)
  for (const needed of one.needs) replayOnce(needed, done)
  one.replay()
}

export class KeptModules {
  private readonly folders: ReadonlySet<string | undefined>
  private readonly record: RecordEffects
  private readonly imports = new Map<ModuleFile, KeptImport>()
  private current: KeptImport | undefined

  constructor(folders: KeptModules['folders'], record: RecordEffects) {
    this.folders = folders
    this.record = record
  }

  has({ packageFolder }: ModuleFile): boolean {
    return this.folders.has(packageFolder)
  }

  /**
   * Evaluates a file if no process has done so, or else replays its effects.
   *
   * @param done the imports whose effects the running process has already
   */
  import(file: ModuleFile, done: Set<KeptImport>, evaluate: () => void): void {
    const known = this.imports.get(file)
    const { current } = this
    if (known !== undefined) {
      current?.needs.add(known)
      return replayOnce(known, done)
    }
    const made = (this.current ??= { needs: new Set(), replay: () => undefined })
    this.imports.set(file, made)
    done.add(made)
    try {
      if (current === undefined) made.replay = this.record(evaluate)
      else evaluate()
    } catch (error) {
      this.imports.delete(file)
      throw error
    } finally {
      this.current = current
    }
  }
}
