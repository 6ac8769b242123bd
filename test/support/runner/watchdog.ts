/** Ends a process whose test hangs. A timer in the same thread cannot: it never fires during an endless loop or `spawnSync`. */

import { Worker } from 'node:worker_threads'

/** How long a test may take. On an idle machine it should take less than a fifth of this. */
export const TEST_MAX_MS = 300_000

/** As text, because a thread cannot load TypeScript. Without `pgrep`, child processes are left running. */
const THREAD = `
const { spawnSync } = require('node:child_process')
const { writeSync } = require('node:fs')
const { parentPort } = require('node:worker_threads')

const treeOf = (pid) => {
  const { stdout } = spawnSync('pgrep', ['-P', String(pid)], { encoding: 'utf8' })
  return [...(stdout?.match(/\\d+/g) ?? []).map(Number).flatMap(treeOf), pid]
}
const end = (message) => {
  writeSync(2, message)
  for (const pid of treeOf(process.pid)) {
    try {
      process.kill(pid, 'SIGKILL')
    } catch {
      // It has ended meanwhile.
    }
  }
}
let timer
parentPort.on('message', ({ message, limitMs }) => {
  clearTimeout(timer)
  timer = setTimeout(end, limitMs, message)
})`

let thread: Worker | undefined

/** Says what begins now. Unless this is called again in time, the name is printed, and the process and its children are killed. */
export const watch = (name: string, limitMs = TEST_MAX_MS): void => {
  thread ??= new Worker(THREAD, { eval: true, execArgv: [] })
  thread.unref()
  const message = `\nKilled after ${Math.round(limitMs / 1_000)} s, because it hangs: ${name}\n`
  thread.postMessage({ message, limitMs })
}
