/** The files of the manual, and their addresses on the web site. */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'

export const README = 'README.md'
/** The one table of contents. */
export const CONTENTS = 'docs/README.md'

const IN_THE_ROOT = [README, 'CONTRIBUTING.md', 'CHANGELOG.md']

/** All pages for readers, by path. */
export const pages = (root: string): readonly string[] => [
  ...IN_THE_ROOT,
  ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md'))
    .map((path) => `docs/${path.replaceAll('\\', '/')}`)
    .sort(),
]

/** Whether a file is published unchanged: a picture, or data for programs. Everything else becomes a web page. */
export const isCopied = (path: string): boolean => /\.(?:svg|png|json)$/.test(path)

/** Where a file or folder of the repository is published, from the folder of the manual. */
export const addressOf = (path: string): string => {
  if (path === CONTENTS) return 'index.html'
  const name = IN_THE_ROOT.includes(path)
    ? path.toLowerCase()
    : path.startsWith('docs/')
      ? path.slice('docs/'.length)
      : // The upload to GitHub Pages leaves out hidden files.
        `source/${path}`.replaceAll('/.', '/dot-')
  return isCopied(path) ? name : `${name.replace(/\.md$/, '')}.html`
}
