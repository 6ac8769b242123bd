/** The page of a run as one HTML file, which opens from the disk and without a network. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RunPage } from '../../commands/play/run-page.ts'
import { PACKAGE_FOLDER } from '../../files/version.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { withoutDownload } from '../../engine/plan/repeat.ts'

/**
 * The path of a file that `npm run build` makes from `runs/output/pages/`.
 *
 * @throws InputError if this installation of locksim does not have it
 */
export const builtFile = (name: string): string => {
  const path = join(PACKAGE_FOLDER, 'dist', 'bundle', 'view', name)
  if (existsSync(path)) return path
  throw new InputError(`there is no page to show runs: ${path} is missing; npm run build makes it`)
}

/** The placeholder for the data in the template. */
const PLACE = '"locksim-report-data"'

/** Characters that could end the element around the data, or a line of a script. */
const UNSAFE = /[<\u2028\u2029]/g

const escaped = (character: string): string =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`

/** Data as JSON that no browser takes for markup. */
export const dataText = (data: object): string => JSON.stringify(data).replace(UNSAFE, escaped)

/**
 * The text of the file.
 *
 * @throws InputError if this installation of locksim has no page
 */
export const pageText = (page: RunPage): string => {
  const template = readFileSync(builtFile('report.html'), 'utf8')
  // The page draws the messages of its sequence.
  const data = { ...page, picture: { ...page.picture, messages: [] } }
  // A function, because `$` has a meaning in a replacement text.
  return template.replace(PLACE, () => withoutDownload(dataText(data)))
}
