/** Writes drafts into the file of the module and runs them, with the surroundings and tables that they need. */

import { writeWhole } from '../../../files/text-file.ts'
import { importsOf } from '../../../user-code/load/imports.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { theRealm } from '../../adapter/backends/index.ts'
import { exportsOf } from '../../adapter/module.ts'
import { heartbeat, ownWork } from '../../../engine/run/heartbeat.ts'
import type { ModuleDraft, Target } from '../draft/draft.ts'
import { ModuleBuilder } from '../draft/module-builder.ts'
import { importingText, moduleText } from '../draft/module-text.ts'
import { writeCalls } from '../draft/write-calls.ts'
import type { WrittenCalls } from '../draft/write-calls.ts'
import { WiringSearch } from '../nest/find-wiring.ts'
import { LockTables } from '../source/lock-tables.ts'
import { MemberReader } from '../source/member-reader.ts'
import { skipOwnSync } from '../source/own-sync.ts'
import { findSurroundings } from '../surroundings/find-surroundings.ts'
import type { Surroundings } from '../surroundings/find-surroundings.ts'
import { inLanguage, stringLiteral } from '../text.ts'
import { candidatesIn, reachOf } from './candidates.ts'
import { tryModule } from './trial-run.ts'
import type { Trial, TrialOptions } from './trial-run.ts'

/** A draft as text. */
export interface WrittenDraft {
  readonly text: string
  readonly built: ModuleBuilder
  readonly calls: WrittenCalls
  readonly around: Surroundings
}

/** Whether the work of a draft writes through the lock's transaction. */
export const usesTransaction = ({ opensTransaction, workGets }: ModuleDraft): boolean =>
  opensTransaction === true || workGets === 'transaction'

export class Workbench {
  readonly target: Target
  readonly tables: LockTables
  /** The number of runs so far. */
  runs = 0
  private readonly wirings = new WiringSearch(this)
  private readonly trials = new Map<string, Trial>()
  private readonly surroundings = new Map<string, Surroundings>()

  constructor(target: Target) {
    this.target = target
    this.tables = new LockTables(target)
  }

  /** The surroundings for the lock's file and those that a draft uses. */
  around(built?: ModuleBuilder, further: readonly string[] = []): Surroundings {
    const { file, module, isJob, chosen } = this.target
    const files = [...new Set([file, ...(built?.files ?? [])])]
    const variables = [...further, ...(built?.environment ?? [])]
    const copied = [...new Set(built?.copied.flatMap((one) => one.file ?? []))]
    const key = [files, variables, copied].join(';')
    const job = isJob ? chosen : undefined
    const found =
      this.surroundings.get(key) ?? findSurroundings({ files, module, job, variables, copied })
    this.surroundings.set(key, found)
    return found
  }

  /** Loads the file, whose surroundings must have no problem, and lists its functions. */
  load() {
    const { what, file, module } = this.target
    this.save(`${importingText(this.target, this.around())}export const loaded = { ...code }`)
    const exports = exportsOf(what, module)['loaded'] as Readonly<Record<string, unknown>>
    const reader = new MemberReader(isPackageFile(file) ? [] : ownWork(() => importsOf(file).files))
    return { exports, reader, candidates: candidatesIn(exports, reader) }
  }

  /** It may load parts of the application, which replaces the text of the module. */
  builderFor(draft: ModuleDraft): ModuleBuilder {
    return new ModuleBuilder(this.target, draft, this.wirings.wiringFor(draft))
  }

  write(draft: ModuleDraft): WrittenDraft {
    const { candidate, release, gaps } = draft
    const built = this.builderFor(draft)
    const calls = ownWork(() => writeCalls(built))
    const around = this.around(built)
    ownWork(() => skipOwnSync(built))
    const stays =
      draft.form === 'pair' &&
      draft.release === 'none' &&
      !usesTransaction(draft) &&
      draft.handle === undefined
    const conditions = [...(draft.conditions ?? []), ...built.conditions].map(stringLiteral)
    const settings = [
      ...(conditions.length === 0
        ? []
        : [
            `// Each answer names these assumptions. Remove one when you have checked or changed it.\nonlyIf: [${conditions.join(', ')}]`,
          ]),
      ...(draft.key === undefined ? [] : [`key: ${stringLiteral(draft.key)}`]),
      ...(usesTransaction(draft) && draft.release !== undefined
        ? ['worksInTransaction: true']
        : []),
      ...(stays ? ['staysAfterRelease: true'] : []),
      ...ownWork(() =>
        this.tables.settingFor([...reachOf(candidate)], !release || !!gaps, gaps?.lacksRow),
      ),
    ]
    return { built, calls, around, text: moduleText(built, calls, around, settings) }
  }

  /** Replaces the module. The next load reads the file again. */
  save(text: string): void {
    const { module, typescript } = this.target
    writeWhole(module, inLanguage(text, typescript))
    theRealm().modules.forget(module)
    heartbeat()
  }

  /** Runs a draft; again if the database lacked a table. The file then has this draft. */
  run(draft: ModuleDraft, options: TrialOptions = {}): Trial {
    const { text } = this.write(draft)
    const all = { ...options, skipsFirstLock: draft.skipsFirstLock === true }
    const key = JSON.stringify([text, all])
    this.save(text)
    if (!this.trials.has(key)) this.runs++
    const trial = this.trials.get(key) ?? tryModule(this.target.module, all)
    this.trials.set(key, trial)
    const lacksTable = this.tables.addMissing(trial.serverErrors, trial.failure?.message)
    return lacksTable ? this.run(draft, options) : trial
  }
}
