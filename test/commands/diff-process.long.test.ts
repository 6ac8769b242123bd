/** `diff` in a process of its own: it leaves no files behind when it is interrupted, and if it was killed, the next one removes them. */

import { spawn } from 'node:child_process'
import { mkdirSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { afterAll, expect, it } from 'vitest'
import { definition, IMPORTS } from '../support/helpers/lock-source.ts'
import { openRepository } from '../support/helpers/repository.ts'
import { noShortcutsInFile } from '../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const repository = openRepository()
afterAll(() => repository.remove())

const source = `${IMPORTS}export const lock = ${definition()}\n`
repository.write({ 'lock.ts': source })
repository.commit()
const lock = repository.write({ 'lock.ts': `${source}\n` })

/** Starts a comparison that takes long, and waits until it has created its copy of the old version. */
const started = async (temporary: string) => {
  const before = readdirSync(temporary)
  const words = ['diff', 'main', lock, '--time', '1h', '--workers', '1']
  const child = spawn('node', [resolve('bin/locksim.js'), ...words], {
    cwd: repository.root,
    env: { ...process.env, TMPDIR: temporary, TEMP: temporary },
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  const ended = new Promise((done) => child.on('exit', (code, signal) => done(code ?? signal)))
  const copies = () => readdirSync(temporary).filter((name) => !before.includes(name))
  while (copies().length === 0) await setTimeout(50)
  return { child, ended, copy: copies()[0] ?? '' }
}

const folderNamed = (name: string): string => {
  const folder = join(repository.root, name)
  mkdirSync(folder)
  return folder
}

it.each([1, 2])('deletes the old version after %d × Ctrl-C', async (times) => {
  const temporary = folderNamed(`tmp-${times}`)
  const { child, ended } = await started(temporary)
  for (let sent = 0; sent < times; sent++) {
    await setTimeout(200)
    child.kill('SIGINT')
  }
  expect(await ended).toBe(130)
  expect(readdirSync(temporary)).toEqual([])
})

it('deletes the old version while Ctrl-C is held down', async () => {
  for (const attempt of [1, 2, 3, 4, 5]) {
    const temporary = folderNamed(`tmp-held-${attempt}`)
    const { child, ended } = await started(temporary)
    const held = setInterval(() => child.kill('SIGINT'), 1)
    await ended
    clearInterval(held)
    expect(readdirSync(temporary)).toEqual([])
  }
})

it('deletes what a killed one has left, and nothing of one that is still running', async () => {
  const temporary = folderNamed('tmp-killed')
  const running = await started(temporary)
  const killed = await started(temporary)
  killed.child.kill('SIGKILL')
  await killed.ended
  expect(readdirSync(temporary).sort()).toEqual([running.copy, killed.copy].sort())
  const next = await started(temporary)
  expect(readdirSync(temporary).sort()).toEqual([running.copy, next.copy].sort())
  for (const { child, ended } of [running, next]) {
    child.kill('SIGINT')
    expect(await ended).toBe(130)
  }
  expect(readdirSync(temporary)).toEqual([])
})
