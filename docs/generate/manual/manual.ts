/** Makes the manual for the web site: its pages, and every file that they link to. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { articleOf } from './article.ts'
import { contentsOf } from './contents.ts'
import { framed, STYLES } from './frame.ts'
import { titleOf } from './headings.ts'
import { withSiteLinks } from './links.ts'
import { markdownOf } from './markdown-of.ts'
import { addressOf, isCopied, pages } from './pages.ts'

/** The first has the colours and the font of all pages of the site. */
const SHEETS = ['runs/output/pages/chart/chart.css', 'docs/generate/manual/manual.css']

/**
 * The files of the manual, by their address.
 *
 * @throws Error if a page links to a file that is not in the repository `root`
 */
export const manualOf = (root: string): ReadonlyMap<string, string | Buffer> => {
  const read = (path: string): Buffer => readFileSync(join(root, path))
  const contents = contentsOf((path) => markdownOf(root, path))
  const files = new Map<string, string | Buffer>([[STYLES, SHEETS.map(read).join('\n')]])
  // The loop also visits the paths that it adds.
  const paths = new Set(pages(root))
  for (const path of paths) {
    if (isCopied(path)) {
      files.set(addressOf(path), read(path))
      continue
    }
    const page = markdownOf(root, path)
    const { html, targets } = withSiteLinks(articleOf(page), path)
    files.set(addressOf(path), framed(html, { path, title: titleOf(page) ?? path }, contents))
    for (const target of targets) {
      if (target.startsWith('..') || !existsSync(join(root, target))) {
        throw new Error(`${path} links to ${target}, which is not in the repository`)
      }
      paths.add(target)
    }
  }
  return files
}
