/** `locksim play` with locks that hang, throw or change while it runs. */

import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setTimeout } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { makeFolder, moduleOf } from '../../support/helpers/planted.ts'

describe('locksim play with a lock of the user', () => {
  const folder = makeFolder()
  const path = folder.write('my-lock', moduleOf('mine', {}))
  let program: ChildProcess
  let address: URL

  beforeAll(async () => {
    program = spawn(
      process.execPath,
      ['bin/locksim.js', 'play', path, '--no-open', '--seed', '4'],
      {
        stdio: ['ignore', 'pipe', 'inherit'],
      },
    )
    const [line] = (await once(createInterface({ input: program.stdout as never }), 'line')) as [
      string,
    ]
    address = new URL(line)
  })
  afterAll(() => {
    program.kill('SIGKILL')
    folder.clear()
  })

  const simulate = async (lock: string): Promise<unknown> => {
    const response = await fetch(new URL('api/simulate', address), {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ request: { lock } }),
    })
    return response.json()
  }
  const named = (): string => new URLSearchParams(address.hash.slice(1)).get('lock') ?? ''

  it('prints the address of the first run', () => {
    expect(address.hostname).toBe('127.0.0.1')
    expect(address.hash).toContain('scenario=gc-pause&seed=4')
    expect(named()).toMatch(/my-lock\.mjs$/)
  })

  it('reports a lock that throws or hangs, and runs it again once it is repaired', async () => {
    const fine = { hash: expect.stringMatching(/^\w{16}$/) as string }
    expect(await simulate(named())).toMatchObject(fine)
    for (const [acquire, message] of [
      ["throw new Error('boom')", 'threw Error: boom'],
      ['for (;;);', 'did not end one of its steps'],
      ['this is not code', 'my-lock.mjs'],
    ] as const) {
      writeFileSync(path, moduleOf('mine', { acquire }))
      expect(await simulate(named())).toEqual({ error: expect.stringContaining(message) as string })
    }
    writeFileSync(path, moduleOf('mine', {}))
    expect(await simulate(named())).toMatchObject(fine)
  })

  it('tells the page about each change', async () => {
    const response = await fetch(new URL('api/changes', address))
    const reader = response.body?.getReader()
    writeFileSync(path, moduleOf('mine', { nap: '3' }))
    const { value } = (await reader?.read()) ?? {}
    expect(Buffer.from(value ?? []).toString()).toBe('data: changed\n\n')
    await reader?.cancel()
  })

  it('runs a lock again after an edit of a file that it imports', async () => {
    folder.write('nap', 'export const nap = 1')
    writeFileSync(path, moduleOf('mine', { top: `import { nap } from './nap.mjs'`, nap: 'nap' }))
    const before = await simulate(named())
    expect(before).toHaveProperty('hash')
    expect(await simulate(named())).toEqual(before)
    folder.write('nap', 'export const nap = 500')
    const after = await simulate(named())
    expect(after).toHaveProperty('hash')
    expect(after).not.toEqual(before)
  })

  it('ends a run that hangs as soon as the lock is repaired', async () => {
    writeFileSync(path, moduleOf('mine', { acquire: 'for (;;);' }))
    const hanging = simulate(named())
    const page = await fetch(new URL('api/changes', address))
    // Only the page looks at the file while the run hangs.
    await setTimeout(1_000)
    writeFileSync(path, moduleOf('mine', {}))
    expect(await hanging).toHaveProperty('hash')
    await page.body?.cancel()
  })

  it('ends with Ctrl+C', async () => {
    program.kill('SIGINT')
    expect(await once(program, 'exit')).toEqual([0, null])
  })
})
