/** Makes Node the host of the core: traps around each run, and locks loaded by path. Importing this file is enough. */

import { existsSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { absoluteReference, relativeReference } from '../../files/module-path.ts'
import { currentHost, useHost } from '../../engine/plan/host.ts'
import { lineIn } from '../../real-code/node/source-line.ts'
import { withoutTraps, withTraps } from '../traps/traps.ts'

useHost({
  guarded: withTraps,
  absolutePath: absoluteReference,
  // Also called between the runs of a campaign, while the current folder is trapped.
  shownPath: (absolute) => withoutTraps(() => relativeReference(absolute)),
  lineIn,
  readSource: (module, file) =>
    withoutTraps(() => {
      const path = resolve(module, '..', file)
      if (!existsSync(path)) return undefined
      return { path: relativeReference(path), lines: readFileSync(path, 'utf8').split(/\r\n?|\n/) }
    }),
  isWindows: process.platform === 'win32',
  warn: currentHost().warn,
})
