/** Makes a process write what it has used to its fourth stream. It is CommonJS, so that an empty Node starts no loader for it. */

const { writeSync } = require('node:fs')
const { isMainThread } = require('node:worker_threads')

// Taken now, because locksim replaces it by a trap.
const usage = process.resourceUsage.bind(process)
if (isMainThread) process.on('exit', () => writeSync(3, JSON.stringify(usage())))
