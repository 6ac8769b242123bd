/** Builds the site: pages that any web server can serve, from any folder. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { defaultClientConditions, defineConfig } from 'vite'

const ROOT = join(import.meta.dirname, '../../..')
const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
  readonly version: string
}

export default defineConfig({
  root: import.meta.dirname,
  base: './',
  define: { 'import.meta.env.LOCKSIM_VERSION': JSON.stringify(version) },
  // The source of the core, so that the site needs no other build before it.
  resolve: { conditions: ['locksim-source', ...defaultClientConditions] },
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  worker: { format: 'es' },
  build: {
    outDir: '../../../dist/bundle/site',
    emptyOutDir: true,
    target: 'es2022',
    // `addLockSources` takes the lines and the sources of the locks from them, and deletes them.
    sourcemap: 'hidden',
    rollupOptions: {
      input: ['play.html', 'locks.html'].map((name) => join(import.meta.dirname, name)),
    },
  },
})
