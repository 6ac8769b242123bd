/** `path` and `url` as on Linux, with the current folder of the simulated process. */

import type * as Path from 'node:path'
import type * as Url from 'node:url'
import { host } from './environment.ts'

const paths = host.builtin('path').posix
const urls = host.builtin('url')

const resolve = (...parts: readonly string[]): string => paths.resolve(host.view().folder, ...parts)

const own = {
  ...paths,
  resolve,
  relative: (from: string, to: string) => paths.relative(resolve(from), resolve(to)),
}

/** `path`. As in Node, it contains itself under the name of its platform. */
export const path = Object.assign(own, { posix: own }) as typeof Path

export const url = {
  ...urls,
  fileURLToPath: (from: string | URL, options?: object) =>
    urls.fileURLToPath(from, { windows: false, ...options }),
  pathToFileURL: (file: string, options?: object) =>
    // Unlike `resolve`, it keeps a slash at the end.
    urls.pathToFileURL(paths.isAbsolute(file) ? file : paths.join(host.view().folder, file), {
      windows: false,
      ...options,
    }),
} as typeof Url
