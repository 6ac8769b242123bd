/** Collectors of logs, metrics and traces: they accept everything at once, outside of the simulated network. */

import type { NodeProcess } from './node-process.ts'
import type { HttpRequest, Pipe, SocketEvent } from './outside.ts'

/** Syslog, Graphite, OTLP, Logstash, StatsD, Datadog, Zipkin, Graylog, Jaeger and Fluentd. */
const PORTS = new Set([514, 2003, 4317, 4318, 5044, 8125, 8126, 9411, 12_201, 14_268, 24_224])
const HOSTS =
  /(?:^|\.)(?:sentry\.io|datadoghq\.(?:com|eu)|newrelic\.com|honeycomb\.io|axiom\.co|logtail\.com|betterstackdata\.com|bugsnag\.com|rollbar\.com|loggly\.com|logz\.io)$/
/** OTLP, Sentry, Loki and Prometheus on any host. */
const PATHS =
  /\/v1\/(?:traces|metrics|logs)$|^\/api\/\d+\/(?:envelope|store)\/|\/loki\/api\/v1\/push$|^\/metrics\/job\//

export const isCollector = (host: string, port: number): boolean =>
  PORTS.has(port) || HOSTS.test(host)

/** Whether a request to another host is meant for a collector. */
export const isExport = ({ method, path }: HttpRequest): boolean =>
  method !== 'GET' && PATHS.test(path)

/** The answer to each request. */
export const accepted = (): SocketEvent => ({
  kind: 'response',
  response: { status: 200, headers: {}, body: Buffer.from('{}') },
})

/** Opens a connection that drops what is sent. */
export const connectToCollector = (
  nodeProcess: NodeProcess,
  onEvent: (event: SocketEvent) => void,
): Pipe => {
  let isClosed = false
  const soon = (event: SocketEvent): void =>
    void nodeProcess.setImmediate(() => {
      if (!isClosed) onEvent(event)
    })
  soon({ kind: 'connect' })
  return {
    write: () => undefined,
    request: () => soon(accepted()),
    end: () => soon({ kind: 'end' }),
    close() {
      isClosed = true
    },
  }
}
