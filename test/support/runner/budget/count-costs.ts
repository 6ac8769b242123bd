/** Counts what each test file costs, with all threads and Node processes that it starts. */

import { readFileSync, truncateSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { env, pid } from 'node:process'
import { afterAll, inject } from 'vitest'
import { COUNTER, totalOf } from './costs.ts'

const { countIn, flush } = createRequire(import.meta.url)(COUNTER)
const log = join(inject('temporaryFolder'), `${pid}.costs`)

if (env['LOCKSIM_COSTS'] !== log) {
  countIn(log)
  env['LOCKSIM_COSTS'] = log
  env['NODE_OPTIONS'] = `${env['NODE_OPTIONS'] ?? ''} --require ${JSON.stringify(COUNTER)}`
}

// oxlint-disable-next-line no-empty-pattern -- vitest requires a pattern here
afterAll(({}, file) => {
  flush()
  const lines = readFileSync(log, 'utf8').trimEnd().split('\n')
  file.meta.cost = totalOf(lines.map((line) => JSON.parse(line)))
  truncateSync(log)
})
