/** Compiles modules with the project's own TypeScript, for syntax that only it supports. */

import { createRequire, SourceMap } from 'node:module'
import type { SourceMapPayload } from 'node:module'
import { withoutTraps } from '../../../user-code/traps/traps.ts'
import { configsFor } from '../../../user-code/modules/project-config.ts'
import type { Settings } from '../../../user-code/modules/project-config.ts'

/** The functions of the compiler that are used here. */
interface TypeScript {
  transpileModule(
    source: string,
    options: { readonly fileName: string; readonly compilerOptions: object },
  ): { readonly outputText: string }
  close?(): void
}

/** Finds a compiler for single files: version 7.0 has none, and later versions run it in a separate process. */
const typeScriptFor = (file: string): TypeScript | undefined => {
  const load = createRequire(file)
  for (const name of ['typescript', 'typescript/sync']) {
    try {
      const found = load(name) as Partial<TypeScript> & { readonly API?: new () => TypeScript }
      if (found.transpileModule !== undefined) return found as TypeScript
      if (found.API !== undefined) return new found.API()
    } catch {
      // It is not installed, or lacks this export.
    }
  }
  return undefined
}

/** The compiler options of the project to which a file belongs. */
export const settingsFor = (file: string): Settings => {
  const all = configsFor(file).map(({ settings }) => settings)
  return all.find(isLegacy) ?? all[0] ?? {}
}

/** Whether the project uses legacy decorators. */
export const isLegacy = (settings: Settings): boolean => settings.experimentalDecorators === true

/** Options that affect the arguments of decorators. */
const KEPT = /^(?:experimentalDecorators|emitDecoratorMetadata|strict|strictNullChecks)$/
/** Targets for which fields are defined, not set. */
const DEFINES = /^es(?:202[2-9]|next)$/i

/** Whether class fields are defined as in the language standard, and not assigned in the constructor. */
export const definesFields = ({ useDefineForClassFields, target = 'esnext' }: Settings): boolean =>
  useDefineForClassFields ?? DEFINES.test(target)

/** Numbers of the options, because version 7 does not accept names. */
const ES2022 = 9
const PRESERVE = 200

/** The project's own options, except that the transformer compiles module syntax. */
const optionsFrom = (settings: Settings): object => ({
  ...Object.fromEntries(Object.entries(settings).filter(([name]) => KEPT.test(name))),
  useDefineForClassFields: definesFields(settings),
  target: ES2022,
  module: PRESERVE,
  allowJs: true,
  inlineSourceMap: true,
})

const INLINE_MAP = /sourceMappingURL=data:[^,]*,(\S+)\s*$/

/** Compiled code with its source map. */
export interface MappedCode {
  readonly code: string
  readonly map: SourceMap
}

/** Compiles a module; undefined if there is no compiler. */
export const runTypeScript = (
  source: string,
  file: string,
  settings: Settings,
): MappedCode | undefined =>
  withoutTraps(() => {
    const compiler = typeScriptFor(file)
    if (compiler === undefined) return undefined
    const compilerOptions = optionsFrom(settings)
    const { outputText } = compiler.transpileModule(source, { fileName: file, compilerOptions })
    // This also ends its process.
    compiler.close?.()
    const [, map = ''] = INLINE_MAP.exec(outputText) ?? []
    const payload = JSON.parse(Buffer.from(map, 'base64').toString()) as SourceMapPayload
    return { code: outputText, map: new SourceMap(payload) }
  })
