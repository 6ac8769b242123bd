/** Turns links between files of the repository into links between their addresses on the web site. */

import { posix } from 'node:path'
import { addressOf } from './pages.ts'

/** The file in a link or picture, without its anchor. An address with a scheme, such as `https:`, does not match. */
const TARGET = /(?<=<(?:a|img)\s(?:[^>]*\s)?(?:href|src)=")[^"#:]+(?=["#])/g

/** A relative link from the page of a file to an address. It works in whichever folder the site is served. */
export const linkFrom = (path: string, address: string): string =>
  posix.relative(posix.join('/manual', addressOf(path), '..'), posix.join('/manual', address))

/** The HTML of the file `path` with the links of the site, and the paths of the files that it links to. */
export const withSiteLinks = (
  article: string,
  path: string,
): { readonly html: string; readonly targets: readonly string[] } => {
  const targets: string[] = []
  const html = article.replace(TARGET, (link) => {
    const target = posix.join(path, '..', decodeURI(link)).replace(/\/$/, '')
    targets.push(target)
    return encodeURI(linkFrom(path, addressOf(target)))
  })
  return { html, targets }
}
