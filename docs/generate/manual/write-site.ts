/** Writes the public web site: the pages of `locksim play`, and the manual beside them. */

import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { SITE_FOLDER } from '../../../bin/play/site-files.ts'
import { manualOf } from './manual.ts'

/** `ManualLink` looks for this. The pages of `locksim play` lack it, because the package has no HTML manual. */
const MARK = '<meta name="locksim-manual" content="./manual/index.html">'

/** Replaces `folder` with the site of the built repository `root`. */
export const writeSite = (root: string, folder: string): void => {
  const manual = manualOf(root)
  rmSync(folder, { recursive: true, force: true })
  cpSync(SITE_FOLDER, folder, { recursive: true })
  for (const name of ['index.html', 'locks.html']) {
    const file = join(folder, name)
    writeFileSync(file, readFileSync(file, 'utf8').replace('</head>', `${MARK}</head>`))
  }
  for (const [address, content] of manual) {
    const file = join(folder, 'manual', address)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, content)
  }
}
