/** Makes the commands in the output work where locksim is not installed: there `npx locksim` would install another package of that name. */

import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { shellWord } from '../../runs/engine/plan/shell.ts'

const OURS = /\bnpx(\s+)locksim\b/g

/** Whether `npx locksim` runs this package: it is installed for this folder, or the folder belongs to it. */
const npxFinds = (folder: string): boolean => {
  for (let at = folder, isInPackage = false; ; at = dirname(at)) {
    if (existsSync(join(at, 'node_modules/.bin/locksim'))) return true
    const manifest = join(at, 'package.json')
    if (!isInPackage && existsSync(manifest)) {
      isInPackage = true
      if (/"name":\s*"locksim"/.test(readFileSync(manifest, 'utf8'))) return true
    }
    if (dirname(at) === at) return false
  }
}

/** Replaces each `npx locksim` in a text by `node <file>`, unless npx finds locksim from `folder`. */
export const calledFrom = (text: string, folder: string, executable: string): string => {
  if (text.search(OURS) < 0 || npxFinds(folder)) return text
  const file = realpathSync(executable)
  const [path = file] = [relative(folder, file), file].sort((a, b) => a.length - b.length)
  return text.replace(
    OURS,
    (_, space: string) => `node${space}${shellWord(path.replaceAll('\\', '/'))}`,
  )
}

/** The same for the current folder and program. */
export const asCalledHere = (text: string): string =>
  calledFrom(text, process.cwd(), process.argv[1] ?? '')
