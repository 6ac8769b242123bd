/** Creates folders with their parents, and replaces files as a whole. */

import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { makeFolder, writeWhole } from './text-file.ts'

const root = mkdtempSync(join(tmpdir(), 'locksim-folders-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))

describe('making a folder', () => {
  it('creates its parents as well, and accepts an existing one', () => {
    const folder = join(root, 'a', 'b', 'c')
    makeFolder(folder)
    makeFolder(folder)
    expect(statSync(folder).isDirectory()).toBe(true)
  })

  it('fails if a file has the same name', () => {
    writeFileSync(join(root, 'file'), '')
    expect(() => makeFolder(join(root, 'file', 'x'))).toThrow(/ENOTDIR|EEXIST/)
  })

  it.skipIf(!existsSync('/proc/self'))(
    'fails, and does not loop forever, if none can be created',
    () => {
      expect(() => makeFolder('/proc/locksim/x')).toThrow(/ENOENT/)
    },
  )
})

describe('writing a whole file', () => {
  it.skipIf(process.platform === 'win32')('keeps its permissions, and a link to it', () => {
    const [path, link] = [join(root, 'private.json'), join(root, 'link.json')]
    writeFileSync(path, 'old')
    chmodSync(path, 0o600)
    symlinkSync(path, link)
    writeWhole(link, 'new')
    expect(readFileSync(path, 'utf8')).toBe('new')
    expect(statSync(path).mode & 0o777).toBe(0o600)
    expect(lstatSync(link).isSymbolicLink()).toBe(true)
  })

  it('leaves nothing behind if it fails', () => {
    const folder = mkdtempSync(join(root, 'taken-'))
    makeFolder(join(folder, 'name'))
    expect(() => writeWhole(join(folder, 'name'), 'text')).toThrow(
      /cannot write .*: it is a folder/,
    )
    expect(readdirSync(folder)).toEqual(['name'])
  })
})
