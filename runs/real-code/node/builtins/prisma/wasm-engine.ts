/** Loads the query engine that `@prisma/client` ships as WebAssembly. Prisma builds it from the same source as the native one. */

import { eachOwn, host } from '../environment.ts'

const fs = host.builtin('fs')
const { join } = host.builtin('path')

/** An instance of the engine. Requests and responses are JSON. */
export type WasmEngine = Readonly<Record<string, (...given: readonly unknown[]) => Promise<string>>>

export type EngineClass = new (options: object, log: unknown, adapter: object) => WasmEngine

interface Bindings {
  readonly QueryEngine: EngineClass
  __wbg_set_wasm(exports: object): void
}

interface Assembly {
  Module: new (bytes: Uint8Array) => object
  Instance: new (
    module: object,
    imports: object,
  ) => { readonly exports: { __wbindgen_start?(): void } }
}

const { Module, Instance } = Reflect.get(globalThis, 'WebAssembly') as Assembly

const NAME = 'query_engine_bg.postgresql'

const exportsOf = (file: string): (() => unknown) => {
  // oxlint-disable-next-line no-implied-eval -- These files import nothing, and each process needs its own copy.
  const evaluate = new Function('module', fs.readFileSync(file, 'utf8')) as (module: object) => void
  return () => {
    const module = { exports: {} }
    evaluate(module)
    return module.exports
  }
}

/** Newer versions have the binary only as text. */
const binaryIn = (folder: string): Uint8Array => {
  const file = join(folder, `${NAME}.wasm`)
  if (fs.existsSync(file)) return fs.readFileSync(file)
  const { wasm } = exportsOf(`${file}-base64.js`)() as { readonly wasm: string }
  return host.global.Buffer.from(wasm, 'base64')
}

const compile = (folder: string): (() => EngineClass) | undefined => {
  const file = join(folder, `${NAME}.js`)
  if (!fs.existsSync(file)) return undefined
  const [module, newBindings] = [new Module(binaryIn(folder)), exportsOf(file)]
  return eachOwn(() => {
    const bindings = newBindings() as Bindings
    const { exports } = new Instance(module, { './query_engine_bg.js': bindings })
    bindings.__wbg_set_wasm(exports)
    exports.__wbindgen_start?.()
    return bindings.QueryEngine
  })
}

const compiled = new Map<string, ReturnType<typeof compile>>()

/** The running process's copy of the engine in this real folder; undefined if the folder has none. */
export const engineIn = (folder: string): EngineClass | undefined => {
  if (!compiled.has(folder)) compiled.set(folder, compile(folder))
  return compiled.get(folder)?.()
}
