import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { calledFrom } from './called.ts'

const top = realpathSync(mkdtempSync(join(tmpdir(), 'locksim-called-')))
afterAll(() => rmSync(top, { recursive: true, force: true }))

const folderNamed = (path: string): string => {
  const folder = join(top, path)
  mkdirSync(folder, { recursive: true })
  return folder
}
const executable = join(folderNamed('clone/bin'), 'locksim.js')
writeFileSync(executable, '')
writeFileSync(join(top, 'clone/package.json'), '{ "name": "locksim" }')

const LINE = 'again: npx locksim run redlock\n'

describe('a command in the output', () => {
  it('names the file of locksim where npx would ask the registry for it', () => {
    const folder = folderNamed('project')
    writeFileSync(join(folder, 'package.json'), '{ "name": "project" }')
    expect(calledFrom(LINE, folder, executable)).toBe(
      'again: node ../clone/bin/locksim.js run redlock\n',
    )
    expect(calledFrom('see `npx\n  locksim list`', folder, executable)).toBe(
      'see `node\n  ../clone/bin/locksim.js list`',
    )
  })

  it('stays as it is in a clone, and below a folder in which locksim is installed', () => {
    const bin = folderNamed('installed/node_modules/.bin')
    writeFileSync(join(bin, 'locksim'), '')
    for (const folder of ['clone', 'clone/docs', 'installed', 'installed/src']) {
      expect(calledFrom(LINE, folderNamed(folder), executable)).toBe(LINE)
    }
  })
})
