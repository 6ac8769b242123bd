/** The cache gives back only what this user has written with the same key. */

import { chmodSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { cacheEntry, cacheFolder } from './cache.ts'

const KIND = `test-${process.pid}`
const hasModes = process.platform !== 'win32'

const newFolder = (): string | undefined => {
  const folder = cacheFolder(KIND)
  onTestFinished(() => void (folder && rmSync(folder, { recursive: true, force: true })))
  return folder
}

const written = () => {
  const folder = newFolder() as string
  const entry = cacheEntry(folder, 'name', 'key')
  entry.write(Buffer.from('data'))
  expect(String(entry.read())).toBe('data')
  return { folder, entry, path: join(folder, readdirSync(folder)[0] as string) }
}

describe('an entry of the cache', () => {
  it('is missing for another key', () => {
    expect(cacheEntry(written().folder, 'name', 'other').read()).toBeUndefined()
  })

  it('is missing if it is empty, cut off or changed', () => {
    const { entry, path } = written()
    const bytes = readFileSync(path)
    for (const damaged of ['', bytes.subarray(0, -1), bytes.with(0, 0)]) {
      writeFileSync(path, damaged)
      expect(entry.read()).toBeUndefined()
    }
  })

  it.runIf(hasModes)('is missing if others can write it', () => {
    const { entry, path } = written()
    chmodSync(path, 0o666)
    expect(entry.read()).toBeUndefined()
  })

  it('leaves no draft behind if it cannot be put in its place', () => {
    const { folder, entry, path } = written()
    rmSync(path)
    mkdirSync(path)
    entry.write(Buffer.from('data'))
    expect(readdirSync(folder)).toEqual([basename(path)])
  })

  it('is dropped silently if it cannot be written', () => {
    const entry = cacheEntry(written().path, 'name', 'key')
    entry.write(Buffer.from('data'))
    expect(entry.read()).toBeUndefined()
  })
})

describe.runIf(hasModes)('a folder of the cache', () => {
  it.each([0o777, 0o770])('is not used if others can write it: mode %i', (mode) => {
    const { folder } = written()
    chmodSync(folder, mode)
    expect(newFolder()).not.toBe(folder)
  })
})
