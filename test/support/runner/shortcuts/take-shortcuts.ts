/** Lets each long file remember results, and those with tables of real code sample their quiet runs. */

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { env, pid } from 'node:process'
import { expect, inject } from 'vitest'
import { SAMPLED_FILES } from './sampled-files.ts'
import { setShortcuts } from './shortcuts.ts'

const results = join(inject('temporaryFolder'), 'remembered')
mkdirSync(results, { recursive: true })

const file = (expect.getState().testPath ?? '').replaceAll('\\', '/')
setShortcuts({
  results,
  testPid: pid,
  isSampled: SAMPLED_FILES.some((name) => file.endsWith(`/${name}.test.ts`)),
  quietLog: env['LOCKSIM_QUIET_LOG'],
})

const preload = `--require ${JSON.stringify(join(import.meta.dirname, 'preload.cjs'))}`
const options = env['NODE_OPTIONS'] ?? ''
if (!options.includes(preload)) env['NODE_OPTIONS'] = `${options} ${preload}`
