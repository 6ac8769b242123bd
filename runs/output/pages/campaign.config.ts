/** Builds the module with which Node writes the page of a campaign. */

import { defineConfig } from 'vite'

export default defineConfig({
  root: import.meta.dirname,
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  build: {
    outDir: '../../../dist/bundle/view',
    // The page of a run is there already.
    emptyOutDir: false,
    target: 'es2022',
    lib: { entry: 'campaign/campaign-view.tsx', formats: ['es'], fileName: 'campaign-view' },
  },
})
