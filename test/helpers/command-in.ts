/** Runs the executable in a process of its own, in a folder with a user's files. */

import { spawnSync } from 'node:child_process'
import { dirname, join } from 'node:path'
import { V8_FLAGS } from '../runner/v8-flags.ts'
import { realModule } from './real-module.ts'

const EXECUTABLE = join(import.meta.dirname, '../../bin/locksim.js')

/** A new folder with these files, and a function that runs commands in it. Its `text` is standard output without line breaks. */
export const commandIn = (files: Readonly<Record<string, string>>) => {
  const folder = dirname(realModule({ '.keep': '', ...files }))
  const locksim = (line: string | readonly string[]) => {
    const words = typeof line === 'string' ? line.split(' ') : line
    const env = { ...process.env, FORCE_COLOR: '0', LC_ALL: 'C.UTF-8' }
    const options = { cwd: folder, env, encoding: 'utf8' } as const
    const command = [...V8_FLAGS, EXECUTABLE, ...words]
    const { status, stdout, stderr } = spawnSync(process.execPath, command, options)
    return { code: status, out: stdout, err: stderr, text: stdout.replaceAll(/\s+/g, ' ') }
  }
  return { folder, locksim }
}
