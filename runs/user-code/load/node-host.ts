/** Makes Node the host of the core: traps around each run, and locks loaded by path. Importing this file is enough. */

import { absoluteReference, relativeReference } from '../../files/module-path.ts'
import { currentHost, useHost } from '../../engine/plan/host.ts'
import { lineIn } from '../node/source-line.ts'
import { withoutTraps, withTraps } from '../traps/traps.ts'

useHost({
  guarded: withTraps,
  absolutePath: absoluteReference,
  // Also called between the runs of a campaign, while the current folder is trapped.
  shownPath: (absolute) => withoutTraps(() => relativeReference(absolute)),
  lineIn,
  isWindows: process.platform === 'win32',
  warn: currentHost().warn,
})
