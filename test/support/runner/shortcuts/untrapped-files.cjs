/** Files for code that is called while the traps of locksim are set. `readFileSync` and the like would call trapped functions. */

// Taken before locksim sets its traps.
const { closeSync, existsSync, fstatSync, openSync, readSync, writeSync } = require('node:fs')

const withFile = (path, flag, use) => {
  const file = openSync(path, flag)
  try {
    return use(file)
  } finally {
    closeSync(file)
  }
}

/** Undefined if there is no such file. */
const bytesIn = (path) =>
  existsSync(path)
    ? withFile(path, 'r', (file) => {
        const bytes = Buffer.alloc(fstatSync(file).size)
        return bytes.subarray(0, readSync(file, bytes))
      })
    : undefined

const append = (path, data) => withFile(path, 'a', (file) => void writeSync(file, data))

module.exports = { append, bytesIn }
