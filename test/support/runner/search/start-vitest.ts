/** Runs vitest on generators, in a process that can be ended at any time. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const VITEST = join(import.meta.dirname, '../../../../node_modules/vitest/vitest.mjs')
const HAS_GROUPS = process.platform !== 'win32'

/** When the signal is aborted, it is killed with all that it has started. */
export const runVitest = async (
  words: readonly string[],
  variables: Readonly<Record<string, string>>,
  signal: AbortSignal,
) => {
  // A killed process cannot delete its temporary files.
  const folder = mkdtempSync(join(tmpdir(), 'turn-'))
  const child = spawn(process.execPath, [VITEST, 'run', ...words], {
    env: { ...process.env, ...variables, TMPDIR: folder, TEMP: folder, TMP: folder },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: HAS_GROUPS,
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => (output += text))
  const kill = (): void => {
    try {
      process.kill(Number(child.pid) * (HAS_GROUPS ? -1 : 1), 'SIGKILL')
    } catch {
      // It has ended meanwhile.
    }
  }
  signal.addEventListener('abort', kill)
  const [code] = await once(child, 'close')
  signal.removeEventListener('abort', kill)
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  return { hasPassed: code === 0, output }
}
