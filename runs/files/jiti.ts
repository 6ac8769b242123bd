/** jiti, which compiles and finds the modules of users. */

import { createRequire } from 'node:module'
import type * as Jiti from 'jiti'

/** Loads it on first use, and with `require`: for `import`, Node would first search all its code for exports. */
export const createJiti: typeof Jiti.createJiti = (...given) =>
  (createRequire(import.meta.url)('jiti') as typeof Jiti).createJiti(...given)
