/** `npm run build:site`: writes what GitHub Pages publishes to `dist/site`, which is not part of the package. */

import { join } from 'node:path'
import { writeSite } from './manual/write-site.ts'
import { ROOT } from './records.ts'

writeSite(ROOT, join(ROOT, 'dist/site'))
