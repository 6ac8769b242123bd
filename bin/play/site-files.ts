/** The files of the built web site, by the path in their address. */

import { readdirSync, readFileSync, statSync } from 'node:fs'
import { extname, join } from 'node:path'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'

export interface SiteFile {
  readonly type: string
  readonly body: Buffer
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
}

/** Where `npm run build` puts the web site. */
export const SITE_FOLDER = join(PACKAGE_FOLDER, 'dist', 'bundle', 'site')

/**
 * Finds all files of the site. Only these can be requested, so no address leads out of the folder.
 *
 * @throws InputError if this installation of locksim has no site
 */
export const siteFiles = (folder = SITE_FOLDER): ReadonlyMap<string, SiteFile> => {
  if (statSync(join(folder, 'index.html'), { throwIfNoEntry: false }) === undefined) {
    throw new InputError(`there is no playground: ${folder} is missing; npm run build makes it`)
  }
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  return new Map(
    paths
      .filter((path) => statSync(join(folder, path)).isFile())
      .map((path) => {
        const type = TYPES[extname(path)] ?? 'application/octet-stream'
        const address = `/${path.replaceAll('\\', '/')}`.replace(/^\/index\.html$/, '/')
        return [address, { type, body: readFileSync(join(folder, path)) }]
      }),
  )
}

/** The same files, with a page that gets its runs from this server. */
export const withOwnRuns = (
  files: ReadonlyMap<string, SiteFile>,
): ReadonlyMap<string, SiteFile> => {
  const page = files.get('/')
  if (page === undefined) return files
  const text = page.body
    .toString('utf8')
    .replace('<head>', '<head><meta name="locksim-api" content="./api/">')
  return new Map([...files, ['/', { ...page, body: Buffer.from(text) }]])
}
