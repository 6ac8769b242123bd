/** Replacements for packages that export logs and traces with threads, gRPC or native code, and for the native engine of Prisma. */

import { deaf } from './dgram.ts'
import { eachOwn, host, outside } from './environment.ts'
import { EventEmitter } from './events.ts'
import { makeStub } from './stub.ts'

/** The stream to the worker thread of a transport of pino. */
const threadStream = (): unknown =>
  class extends EventEmitter {
    readonly ready = true
    readonly writable = true
    readonly ref = deaf
    readonly unref = deaf
    readonly flushSync = deaf

    constructor() {
      super()
      outside.nextTick(() => this.emit('ready'))
    }

    write(): boolean {
      return true
    }

    flush(done?: () => void): void {
      if (done !== undefined) outside.nextTick(done)
    }

    end(): void {
      outside.nextTick(() => this.emit('close'))
    }
  }

const grpcExporters = (): unknown => {
  class Exporter {
    readonly forceFlush = async (): Promise<void> => undefined
    readonly shutdown = this.forceFlush

    export(_: unknown, done: (result: { readonly code: number }) => void): void {
      done({ code: 0 })
    }
  }
  return { OTLPTraceExporter: Exporter, OTLPMetricExporter: Exporter, OTLPLogExporter: Exporter }
}

const AGENTS = ['dd-trace', 'dd-trace/init', 'newrelic', '@sentry/profiling-node']

const REPLACEMENTS = new Map<string, () => unknown>([
  ['locksim:prisma', () => host.part('prisma/engine')],
  ['thread-stream', eachOwn(threadStream)],
  ...['trace', 'metrics', 'logs'].map(
    (kind) => [`@opentelemetry/exporter-${kind}-otlp-grpc`, eachOwn(grpcExporters)] as const,
  ),
  ...AGENTS.map((name) => [name, eachOwn(() => makeStub(name))] as const),
])

/** The exports that replace such a package; undefined for any other. */
export const exporter = (id: string): unknown => REPLACEMENTS.get(id)?.()
