/** Counts what each test and each file costs, with all threads and Node processes that they start. */

import { readFileSync, truncateSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { env, pid } from 'node:process'
import { afterAll, afterEach, inject } from 'vitest'
import { costOf, COUNTER, mergedWork } from './costs.ts'
import type { Work } from './costs.ts'

const { countIn, flush } = createRequire(import.meta.url)(COUNTER)
const log = join(inject('temporaryFolder'), `${pid}.costs`)

if (env['LOCKSIM_COSTS'] !== log) {
  countIn(log)
  env['LOCKSIM_COSTS'] = log
  env['NODE_OPTIONS'] = `${env['NODE_OPTIONS'] ?? ''} --require ${JSON.stringify(COUNTER)}`
}

const parts: Work[] = []

/** The work since the last call. */
const takeWork = (): Work => {
  flush()
  const lines = readFileSync(log, 'utf8').trimEnd().split('\n')
  truncateSync(log)
  const work = mergedWork(
    lines.map((line) => {
      const { shared = {}, ...own } = JSON.parse(line)
      return { own, shared }
    }),
  )
  parts.push(work)
  return work
}

// What a file does before its tests counts for the first of them.
afterEach(({ task }) => void (task.meta.cost = costOf(takeWork()).cost))

// oxlint-disable-next-line no-empty-pattern -- vitest requires a pattern here
afterAll(({}, file) => {
  takeWork()
  file.meta.work = mergedWork(parts)
})
