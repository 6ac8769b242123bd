/** `npm run quiet-runs`: makes all runs of the sampled files, and saves those that violate nothing. */

import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { SAMPLED_FILES } from './sampled-files.ts'

const { SAVED } = createRequire(import.meta.url)('./quiet-runs.cjs') as { SAVED: string }

/** A line for each lock. A plan that was needed by any search is left out. */
const savedText = (log: string): string => {
  const locks = new Map<string, Map<string, boolean>>()
  for (const line of log.trimEnd().split('\n')) {
    const [lock, plan, isQuiet] = JSON.parse(line) as [string, string, boolean]
    const plans = locks.get(lock) ?? new Map<string, boolean>()
    locks.set(lock, plans.set(plan, isQuiet && plans.get(plan) !== false))
  }
  const lines = [...locks].flatMap(([lock, plans]) => {
    const quiet = [...plans].flatMap(([plan, isQuiet]) => (isQuiet ? plan : []))
    return quiet.length === 0 ? [] : `${lock} ${quiet.toSorted().join(' ')}\n`
  })
  return lines.toSorted().join('')
}

const folder = mkdtempSync(join(tmpdir(), 'locksim-quiet-'))
const log = join(folder, 'log')
const files = SAMPLED_FILES.map((name) => `${name}.test.ts`)
// The budget is that of the sample, so its reporter is left out.
const words = ['run', '--project', 'long', '--reporter', 'default', ...files]
const { status } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', ...words], {
  stdio: 'inherit',
  env: { ...process.env, LOCKSIM_QUIET_LOG: log },
})
if (status === 0) writeFileSync(SAVED, savedText(readFileSync(log, 'utf8')))
else console.error('Nothing was saved, because a test has failed.')
rmSync(folder, { recursive: true })
process.exitCode = status ?? 1
