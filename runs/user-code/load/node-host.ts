/** Makes Node the host of the core: traps around each run, locks loaded by path, and Lua and SQL text on demand. Importing this file is enough. */

import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { redisSlot, sqlSlot } from '#sim'
import { absoluteReference, relativeReference } from '../../files/module-path.ts'
import { currentHost, useHost } from '../../engine/plan/host.ts'
import { withoutTraps, withTraps } from '../traps/traps.ts'
import { builtInSource, lineIn, lineInStack, linesIn } from '../modules/lock-lines.ts'

useHost({
  guarded: withTraps,
  absolutePath: absoluteReference,
  // Also called between the runs of a campaign, while the current folder is trapped.
  shownPath: (absolute) => withoutTraps(() => relativeReference(absolute)),
  lineIn,
  linesIn,
  lineInStack,
  readSource: (module, file) =>
    withoutTraps(() => {
      const path = module === undefined ? builtInSource(file) : resolve(module, '..', file)
      if (path === undefined || !existsSync(path)) return undefined
      return { path: relativeReference(path), lines: readFileSync(path, 'utf8').split(/\r\n?|\n/) }
    }),
  isWindows: process.platform === 'win32',
  warn: currentHost().warn,
})

/** A run cannot wait for `import()`, and reading a file during a run would be blamed on the lock. */
const loading = (file: URL) => (): void =>
  void withoutTraps(() => createRequire(import.meta.url)(fileURLToPath(file)))

redisSlot.load = loading(new URL('../../../sim/wire/redis-wire.js', import.meta.url))
sqlSlot.load = loading(new URL('../../../sim/wire/sql-wire.js', import.meta.url))
