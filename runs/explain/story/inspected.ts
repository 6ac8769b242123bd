/** Runs a plan again for what a diagram shows besides its trace: the data of its servers, and its source. */

import type { AnyAlgorithm } from '#algorithms'
import type { TraceEvent } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import type { PictureInput } from './picture/picture.ts'
import { readExcerpts } from './sequence/excerpts.ts'
import { serverChangeRecorder } from './sequence/server-changes.ts'

const placesIn = (event: TraceEvent): readonly (string | undefined)[] => [
  'source' in event ? event.source : undefined,
  ...(event.kind === 'peer-stepped' ? event.sent.map(({ source }) => source) : []),
]

/** A run whose events name the lines of the lock, also if it is built-in. Only files that this run names are read. */
export const runInspected = (algorithm: AnyAlgorithm, plan: Plan) => {
  const events: TraceEvent[] = []
  const servers = serverChangeRecorder(() => events.length, algorithm.realCode?.hooks.mask)
  // These are reported right before their event.
  const connections = new Map<number, number>()
  const furtherLines = new Map<number, Set<string>>()
  const ranAt = (line: string): void =>
    void furtherLines.set(
      events.length,
      (furtherLines.get(events.length) ?? new Set<string>()).add(line),
    )
  const result = new Runner(algorithm).run(plan, 'result', {
    lines: true,
    record: (event) => events.push(event),
    inspect: {
      server: servers.inspect,
      ranAt,
      sends: ({ number }) => connections.set(events.length, number),
    },
  })
  const places = [
    ...events.flatMap(placesIn),
    ...[...furtherLines.values()].flatMap((lines) => [...lines]),
  ]
  const excerpts = readExcerpts(algorithm, places)
  return {
    result,
    shown: { events, serverChanges: servers.changes(), furtherLines, connections, excerpts },
  }
}

/** Runs with more events than this are not repeated. */
const EVENTS_MAX = 100_000

/** The same run with its state and its source. It stays as it is if it is a saved trace, or if its plan does not repeat it. */
export const inspected = <Run extends PictureInput>(run: Run): Run => {
  const { plan, algorithm, hash } = run
  if (algorithm === undefined || run.events.length >= EVENTS_MAX || 'serverChanges' in run)
    return run
  const { result, shown } = runInspected(algorithm, plan)
  return result.hash === hash ? { ...run, ...shown } : run
}
