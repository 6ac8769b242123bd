/** The folder of the documentation, relative to the current folder. */

import { existsSync } from 'node:fs'
import { join, relative, sep } from 'node:path'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'

/** In a project that has locksim installed, possibly as a link to another folder. */
const INSTALLED = 'node_modules/locksim/docs'

const folder = existsSync(INSTALLED)
  ? INSTALLED
  : relative(process.cwd(), join(PACKAGE_FOLDER, 'docs')).replaceAll(sep, '/')

/** The folder with a slash at the end: `docs/`, or `node_modules/locksim/docs/`. */
export const DOCS = `${folder}/`

/** The line after the reason why real code does not start. */
export const START_HELP = `see ${DOCS}real-code/troubleshooting.md`
