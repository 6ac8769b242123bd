/** Makes the table of the lines of built-in locks from the source map of a bundle. */

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { eachMapping, TraceMap } from '@jridgewell/trace-mapping'
import type { EncodedSourceMap, SourceMapInput } from '@jridgewell/trace-mapping'
import type { LockLineTable } from '../../runs/engine/plan/lock-line-table.ts'

/** `redlock.ts` for `../algorithms/redis/redlock.ts`; undefined for a file in another folder. */
const lockFileOf = (source: string | null): string | undefined =>
  /algorithms\/(?:.+\/)?([^/]+\.ts)$/.exec(source ?? '')?.[1]

/** @public `rolldown.config.js` imports it from `dist`. */
export const lockLineTableOf = (map: SourceMapInput): LockLineTable => {
  const table: Record<number, [number, string][]> = {}
  eachMapping(new TraceMap(map), ({ generatedLine, generatedColumn, source, originalLine }) => {
    const file = lockFileOf(source)
    const place = file === undefined ? '' : `${file}:${originalLine}`
    if ((table[generatedLine]?.at(-1)?.[1] ?? '') !== place)
      (table[generatedLine] ??= []).push([generatedColumn, place])
  })
  return table
}

/** Replaces the source maps of a built site by one file for its worker: the table, and the sources of the locks. */
export const addLockSources = (site: string): void => {
  const assets = join(site, 'assets')
  for (const name of readdirSync(assets).filter((one) => one.endsWith('.map'))) {
    const path = join(assets, name)
    if (name.startsWith('worker')) {
      const map = JSON.parse(readFileSync(path, 'utf8')) as EncodedSourceMap
      const sources = map.sources.flatMap((source, index) => {
        const file = lockFileOf(source)
        return file === undefined ? [] : [[file, map.sourcesContent?.[index]] as const]
      })
      const text = JSON.stringify({
        table: lockLineTableOf(map),
        sources: Object.fromEntries(sources),
      })
      // Its name has the hash of the worker, so that a cache cannot mix two versions.
      writeFileSync(path.replace(/\.js\.map$/, '.json'), text)
    }
    rmSync(path)
  }
}
