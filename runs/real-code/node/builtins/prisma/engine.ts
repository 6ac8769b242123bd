/** Takes the place of the native engine of Prisma 5 and 6: the same engine as WebAssembly, on a driver like the native one. */

import { currentProcess, host } from '../environment.ts'
import { Adapter, isBefore, ownTask } from './adapter.ts'
import { datasourceAt } from './datasource.ts'
import { EngineError } from './errors.ts'
import { engineIn } from './wasm-engine.ts'
import type { WasmEngine } from './wasm-engine.ts'

/** The settings of a client, from its generated code and its constructor. */
interface ClientConfig {
  readonly clientVersion: string
  readonly activeProvider: string
  readonly inlineDatasources?: Readonly<
    Record<
      string,
      { readonly url: { readonly fromEnvVar: string | null; readonly value: string | null } }
    >
  >
}

interface EngineOptions {
  readonly datasourceOverrides?: Readonly<Record<string, string>>
}

interface Request {
  readonly action?: string
  readonly query?: { readonly arguments?: { readonly query?: string } }
  readonly batch?: readonly Request[]
}

/** A simulated process has only the variables that its module states, and every host leads to the database. */
const DEFAULT_URL = 'postgres://app@postgres/app'

const urlOf = ({ inlineDatasources = {} }: ClientConfig, options: EngineOptions): string => {
  const [override] = Object.values(options.datasourceOverrides ?? {})
  const { fromEnvVar, value } = Object.values(inlineDatasources)[0]?.url ?? {}
  return override ?? value ?? currentProcess().env[fromEnvVar ?? ''] ?? DEFAULT_URL
}

const rawSqlIn = ({ action = '', query, batch = [] }: Request): readonly string[] =>
  action.endsWith('Raw') ? [query?.arguments?.query ?? ''] : batch.flatMap(rawSqlIn)

const engineFor = ({ activeProvider, clientVersion }: ClientConfig, runtime: string) => {
  const refuse = (why: string): never =>
    host.refusePackage(
      runtime,
      `needs its native engine, which cannot run in a simulated process. ${why}`,
    )
  if (activeProvider !== 'postgresql')
    refuse(`locksim replaces it only for PostgreSQL, and the schema has "${activeProvider}"`)
  if (isBefore(clientVersion, '5.11'))
    refuse(
      `locksim replaces it from Prisma 5.11 on, and this is ${clientVersion}; run \`npm install prisma@5.22 @prisma/client@5.22 && npx prisma generate\``,
    )
  return (
    engineIn(host.builtin('path').dirname(runtime)) ??
    refuse('Its engine in WebAssembly is missing from the folder `runtime`; install it again')
  )
}

/** It does nothing before `connect`, so a client that the lock does not use costs nothing. */
class NativeEngine {
  private readonly create: (adapter: object) => WasmEngine
  private readonly config: ClientConfig
  private readonly options: EngineOptions
  private readonly runtime: string
  /** The adapter of the user, if the client has one. */
  private readonly given: object | undefined
  private adapter: Adapter | undefined
  private engine: WasmEngine | undefined

  constructor(
    config: ClientConfig,
    runtime: string,
    options: EngineOptions,
    log: unknown,
    given?: object,
  ) {
    this.config = config
    this.runtime = runtime
    this.options = options
    this.given = given
    this.create = (adapter) => new (engineFor(config, runtime))(options, log, adapter)
  }

  async connect(...given: readonly unknown[]): Promise<void> {
    const { config, options } = this
    engineFor(config, this.runtime)
    try {
      if (this.given === undefined)
        this.adapter = new Adapter(datasourceAt(urlOf(config, options)), config.clientVersion)
      await this.adapter?.connect()
    } catch (error) {
      throw error instanceof EngineError ? new Error(JSON.stringify(error)) : error
    }
    this.engine = this.create(this.adapter?.forEngine() ?? this.given ?? {})
    await this.call('connect', given)
  }

  async disconnect(...given: readonly unknown[]): Promise<void> {
    await this.call('disconnect', given)
    this.adapter?.close()
  }

  query(request: string, ...rest: readonly unknown[]): Promise<string> {
    for (const sql of rawSqlIn(JSON.parse(request) as Request)) this.adapter?.rawSql.add(sql)
    return this.call('query', [request, ...rest])
  }

  startTransaction(options: string, ...rest: readonly unknown[]): Promise<string> {
    const { max_wait } = JSON.parse(options) as { readonly max_wait?: number }
    return this.call('startTransaction', [options, ...rest], max_wait)
  }

  commitTransaction(...given: readonly unknown[]): Promise<string> {
    return this.call('commitTransaction', given)
  }

  rollbackTransaction(...given: readonly unknown[]): Promise<string> {
    return this.call('rollbackTransaction', given)
  }

  /** It has no spans for OpenTelemetry. */
  async trace(): Promise<null> {
    return null
  }

  private async call(
    method: string,
    given: readonly unknown[],
    maxWaitMs = Infinity,
  ): Promise<string> {
    await ownTask()
    const { adapter, engine } = this
    if (adapter !== undefined) adapter.maxWaitMs = maxWaitMs
    const response = (await engine?.[method]?.(...given)) ?? ''
    return adapter?.withErrors(response) ?? response
  }
}

/** What the runtime in this file gets in place of its loader of the native library. */
export const loaderFor = (config: ClientConfig, file: string): object => {
  const runtime = host.view().real(file)
  return {
    loadLibrary: async () => ({
      QueryEngine: NativeEngine.bind(undefined, config, runtime),
      version: () => ({ commit: 'unknown', version: config.clientVersion }),
    }),
  }
}
