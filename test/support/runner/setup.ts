/** Gives the servers Lua and SQL text, seeds random cases, keeps temporary files apart, and makes child processes cheaper. */

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { env } from 'node:process'
import fc from 'fast-check'
import { inject } from 'vitest'
import '../../../sim/wire/redis-wire.ts'
import '../../../sim/wire/sql-wire.ts'

fc.configureGlobal({ seed: inject('seed') })

// One for each worker: a test can list its temporary folder while another one uses its own. Child processes inherit it.
const folder = join(inject('temporaryFolder'), env['VITEST_POOL_ID'] ?? '0')
mkdirSync(folder, { recursive: true })
for (const name of ['TMPDIR', 'TEMP', 'TMP']) env[name] = folder

// Node has this cache from version 22 on.
env['NODE_COMPILE_CACHE'] ??= join(inject('temporaryFolder'), 'compiled')

const preload = `--require ${JSON.stringify(join(import.meta.dirname, 'late-optimizer.cjs'))}`
const options = env['NODE_OPTIONS'] ?? ''
if (!options.includes(preload)) env['NODE_OPTIONS'] = `${options} ${preload}`
