/** What `fuzz` shows while the user waits. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { fuzzEach } from '../../runs/commands/fuzz/fuzz-campaign.ts'
import type { FuzzRequest } from '../../runs/commands/fuzz/fuzz-request.ts'
import { algorithmNamed } from '../../runs/engine/plan/resolve.ts'
import { listenToHeartbeat } from '../../runs/engine/run/heartbeat.ts'
import { referenceIn } from '../answers/answer-of.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import { useRealThreads } from '../support/runner/warm-thread.ts'
import { fuzzActivity } from '../../bin/terminal/fuzz-activity.ts'
import type { Activity } from '../../bin/terminal/progress-text.ts'
import { noShortcutsInFile } from '../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

describe('a terminal', () => {
  /** Each activity of a campaign in this thread, which no timer can interrupt. */
  const activitiesOf = async (name: string, request: FuzzRequest): Promise<readonly Activity[]> => {
    const all: Activity[] = []
    onTestFinished(() => listenToHeartbeat(undefined))
    await fuzzEach([algorithmNamed(name)], request, {
      isBrief: true,
      begun: (lock, status) =>
        listenToHeartbeat(() => all.push(fuzzActivity(lock, status(), request, true))),
    })
    return all
  }

  it('has a line before the lock is loaded, and none at the end', async () => {
    const lines: string[] = []
    await locksim('fuzz redlock --runs 1 --faults pause', {
      progress: { columns: 80, show: (line) => lines.push(line) },
    })
    expect(lines[0]).toMatch(/ loading redlock$/)
    expect(lines.slice(-2)).toEqual([expect.stringMatching(/ writing the report$/), ''])
  })

  it('names each phase, and what has been seen', async () => {
    const all = await activitiesOf('redis-blind-delete', { runs: 60, seed: 0 })
    const phases = all.map(({ phase }) => phase.replace(/ \d+ of \d+/, '').replace(/ \d+$/, 's'))
    expect([...new Set(phases)]).toEqual(['systematic runs', 'run', 'shrinking', 'trying the fix'])
    // On a busy machine, the thread may have counted some runs before the first look.
    const first = expect.stringMatching(/^systematic run/)
    expect(all[0]).toMatchObject({ phase: first, seen: undefined, hint: undefined })
    const seen = 'client-1 removes the lock of client-2'
    expect(all).toContainEqual(
      expect.objectContaining({ phase: expect.stringMatching(/^systematic run/), seen }),
    )
    expect(all).toContainEqual(expect.objectContaining({ phase: 'run 60 of 60', seen }))
    expect(all.at(-1)).toMatchObject({ seen, hint: 'Ctrl-C shows it now' })
  })

  it('says nothing of violations that leave the exit code at 0', async () => {
    const all = await activitiesOf('db-for-update', { runs: 50, seed: 0, faults: ['pause'] })
    expect(all.at(-1)?.phase).toContain('shrinking')
    expect(all.flatMap(({ seen }) => seen ?? [])).toEqual([])
  })

  it.each([2, 1])(
    'gets what it has announced after Ctrl-C, with %i threads of real code',
    async (workers) => {
      useRealThreads()
      const controller = new AbortController()
      const show = (line: string) => /run \d.*two clients got in/.test(line) && controller.abort()
      const words = [
        'fuzz',
        referenceIn('renewing.sim.mjs'),
        '--workers',
        String(workers),
        '--runs',
        '100000',
      ]
      const { code, out } = await locksim(words, {
        progress: { columns: 80, show },
        interrupt: () => controller.signal,
      })
      expect(code).toBe(130)
      expect(out).toMatch(/^! renewing: [^]*runs?\s+until\s+interrupted/m)
      expect(out).not.toContain('Exit code 1')
    },
  )
})

describe.concurrent('a pipe', () => {
  /** The first line is due after 10 s. Where that is possible, the process spends most of them stopped, which costs nothing. */
  const start = (more = '', progress?: string) => {
    const canStop = process.platform !== 'win32'
    const child = spawn(
      `${canStop ? 'exec ' : ''}node bin/locksim.js fuzz redis-set-px --time 11s --workers 1 --faults pause --json ${more}`,
      { shell: true, env: { ...process.env, LOCKSIM_PROGRESS: progress } },
    )
    if (canStop) {
      setTimeout(() => child.kill('SIGSTOP'), 1_500)
      setTimeout(() => child.kill('SIGCONT'), 10_000)
    }
    return child
  }

  it('gets plain lines on standard error', async () => {
    const { stdout, stderr } = start()
    const [out, err] = await Promise.all([text(stdout), text(stderr)])
    expect(err).toMatch(/^(locksim: [\w :,-]+\n)+$/)
    expect(JSON.parse(out).exitCode).toBe(1)
  })

  it('gets none if they would be part of the JSON', async () => {
    expect(JSON.parse(await text(start('2>&1').stdout)).exitCode).toBe(1)
  })

  it('gets none with LOCKSIM_PROGRESS=off', async () => {
    const { stdout, stderr } = start('', 'off')
    stdout.resume()
    expect(await text(stderr)).toBe('')
  })

  it('that nobody reads does not change the exit code', async () => {
    const child = start()
    child.stdout.resume()
    child.stderr.destroy()
    expect(await once(child, 'exit')).toEqual([1, null])
  })
})
