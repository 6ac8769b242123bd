/** Loads one entry of a NestJS module in a simulated process, and reads its metadata. */

import { InputError } from '../../../engine/plan/errors.ts'
import { exportsOf } from '../../adapter/module.ts'
import type { ModuleDraft } from '../draft/draft.ts'
import { ModuleBuilder } from '../draft/module-builder.ts'
import { paragraphs, settingsLines } from '../draft/module-text.ts'
import type { Workbench } from '../search/workbench.ts'
import { copyOf } from '../draft/copy-expression.ts'
import { offerOfModules, offerOfProviders } from './metadata.ts'
import type { GetMetadata, TokenOffer } from './metadata.ts'
import type { ModuleEntry } from './module-entries.ts'
import { VALIDATION } from './write-wiring.ts'

/** Undefined if the entry does not load. It replaces the text of the module. */
export const probeEntry = (
  bench: Workbench,
  draft: ModuleDraft,
  { at, list }: ModuleEntry,
): TokenOffer | undefined => {
  const built = new ModuleBuilder(bench.target, draft)
  const copy = copyOf(built, at, VALIDATION)
  const around = bench.around(built)
  if (around.problem !== undefined) return undefined
  bench.save(
    paragraphs(
      [...around.imports, `import '@nestjs/common'`, ...built.importLines()],
      settingsLines(around.settings),
      built.statements,
      [
        `export const loaded = ${list === 'imports' ? `await Promise.all([${copy}])` : `[${copy}]`}`,
        'export const read = Reflect.getMetadata',
      ],
    ),
  )
  try {
    const { loaded, read } = exportsOf(bench.target.what, bench.target.module)
    const offerOf = list === 'imports' ? offerOfModules : offerOfProviders
    return offerOf(read as GetMetadata, loaded as readonly unknown[])
  } catch (error) {
    if (error instanceof InputError) return undefined
    throw error
  }
}
