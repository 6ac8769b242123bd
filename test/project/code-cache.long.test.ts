/** The executable prints the same with its code cache, without it, and with a damaged one. */

import { execFileSync } from 'node:child_process'
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'
import { realModule } from '../support/helpers/real-module.ts'

it.runIf(process.platform !== 'win32')(
  'an installation that cannot be written uses the cache of the user, if there is one',
  () => {
    // A file in place of a folder stops root, too.
    const blocked = realModule({ 'copy/node_modules/.cache': '' })
    const copy = join(dirname(blocked), 'locksim')
    for (const part of ['bin/locksim.js', 'dist/bundle', 'package.json'])
      cpSync(join(PACKAGE_FOLDER, part), join(copy, part), { recursive: true })
    const run = (HOME: string): string =>
      execFileSync(process.execPath, ['bin/locksim.js', 'run', 'redlock'], {
        cwd: copy,
        env: { HOME },
        encoding: 'utf8',
      })
    const expected = run(blocked)
    expect(run(copy)).toBe(expected)

    const folder = join(copy, '.cache/locksim/code')
    const files = readdirSync(folder).map((name) => join(folder, name))
    const times = () => files.map((file) => statSync(file).mtimeMs)
    const before = times()
    expect(before.length).toBeGreaterThan(1)
    // An entry that V8 rejects is written again.
    expect([run(copy), times()]).toEqual([expected, before])

    for (const file of files) writeFileSync(file, readFileSync(file).fill(7, 100, 2_000))
    expect(run(copy)).toBe(expected)
  },
)
