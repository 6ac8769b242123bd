/** Decides through which imports a job may write its data, so that no stub may replace them. */

import { exportedBy } from '../source/declarations.ts'
import { exportsIn } from '../source/nearby-exports.ts'
import { originsOf } from '../source/type-shape.ts'
import { lockPartTest } from './lock-parts.ts'
import type { SourceGraph } from './source-graph.ts'

/** Names of logging and monitoring. */
export const HAS_NO_DATA =
  /metric|telemetry|trac(?:er|ing)|logg(?:er|ing)|(?<!-)\blog\b|pino|winston|sentry|prometheus|prom-client|statsd/i

const DECLARATIONS_MAX = 400

/**
 * Returns the test for an import: it leads to any store, or the code of the job refers to it.
 *
 * @param files those that the module imports, that of the job first
 */
export const jobPartTest = (graph: SourceGraph, files: readonly string[], job: string) => {
  const [entry = ''] = files
  const own = exportedBy(entry, job.replace(/\..*/, ''))?.at
  const used = new Set(
    (own === undefined ? exportsIn(entry).map(({ at }) => at) : [own])
      .map((at) => originsOf(at, DECLARATIONS_MAX))
      .flatMap((origins) => [...origins.files, ...origins.exports.map(({ from }) => from)]),
  )
  const isOfStore = lockPartTest(graph, files, true)
  return (id: string, from: string): boolean => {
    const file = graph.fileOf(id, from)
    const behind = file === undefined ? [id] : [id, ...graph.reach([file])]
    return isOfStore(id, from) || (!HAS_NO_DATA.test(id) && behind.some((one) => used.has(one)))
  }
}
