/** Runs commands in a folder with a user's files. */

import { spawnSync } from 'node:child_process'
import { realpathSync, renameSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { currentHost, useHost } from '../../../runs/engine/plan/host.ts'
import { locksim as locksimHere } from './on-a-page.ts'
import { realModule } from './real-module.ts'

const EXECUTABLE = join(import.meta.dirname, '../../../bin/locksim.js')

type Files = Readonly<Record<string, string>>
type Line = string | readonly string[]

const wordsOf = (line: Line) => (typeof line === 'string' ? line.split(' ') : line)
const folderWith = (files: Files): string =>
  realpathSync(dirname(realModule({ '.keep': '', ...files })))

/** `text` is standard output without line breaks. */
const printed = (code: number | null, out: string, err: string) => ({
  code,
  out,
  err,
  text: out.replaceAll(/\s+/g, ' '),
})

let commands = 0

/** Runs a command in this process. A process loads each path only once, so the folder has a new name meanwhile. */
const locksimIn = async (folder: string, line: Line) => {
  const [before, alias] = [process.cwd(), `${folder}-${++commands}`]
  let warnings = ''
  const host = currentHost()
  renameSync(folder, alias)
  try {
    process.chdir(alias)
    useHost({ ...host, warn: (text) => void (warnings += `${text}\n`) })
    const { code, out, err } = await locksimHere(
      wordsOf(line).map((word) => word.replaceAll(folder, alias)),
    )
    return printed(code, out.replaceAll(alias, folder), (warnings + err).replaceAll(alias, folder))
  } finally {
    useHost(host)
    process.chdir(before)
    renameSync(alias, folder)
  }
}

/** A new folder with these files, and a function that runs commands in it, one at a time. */
export const commandIn = (files: Files) => {
  const folder = folderWith(files)
  return { folder, locksim: (line: Line) => locksimIn(folder, line) }
}

/** The same with a process for each command, for tests of how the executable starts and ends. */
export const executableIn = (files: Files) => {
  const folder = folderWith(files)
  const locksim = (line: Line) => {
    const env = { ...process.env, FORCE_COLOR: '0', LC_ALL: 'C.UTF-8' }
    const options = { cwd: folder, env, encoding: 'utf8' } as const
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [EXECUTABLE, ...wordsOf(line)],
      options,
    )
    return printed(status, stdout, stderr)
  }
  return { folder, locksim }
}
