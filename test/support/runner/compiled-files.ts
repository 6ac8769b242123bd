/** Gives a test that imports a source its compiled file, as the threads of locksim load it. */

import { join, relative } from 'node:path'
import { normalizePath } from 'vite'
import type { Plugin } from 'vite'

const ROOT = join(import.meta.dirname, '../../..')

/** `runs/output/pages` is only built into whole pages, so vitest compiles its parts. */
const COMPILED = /^(?:sim|algorithms|checkers|runs(?!\/output\/pages\/)|bin)\/.*(?<!\.test)\.ts$/

export const compiledFiles: Plugin = {
  name: 'compiled-files',
  enforce: 'pre',
  async resolveId(specifier, importer, options) {
    const resolved = await this.resolve(specifier, importer, options)
    const path = resolved === null ? '' : normalizePath(relative(ROOT, resolved.id))
    if (!COMPILED.test(path)) return resolved
    return normalizePath(join(ROOT, 'dist', path.replace(/\.ts$/, '.js')))
  },
}
