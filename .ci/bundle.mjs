/** Bundles what the package runs, and the pages for the browser. */
import { build } from 'rolldown'
import { build as buildPages } from 'vite'
import configs, { licences } from '../rolldown.config.js'

// One after the other: the last one writes the licences of all.
for (const config of configs) await build(config)
for (const name of ['vite', 'campaign', 'site']) {
  const configFile = `runs/view/${name}.config.ts`
  await buildPages({ configFile, logLevel: 'warn', plugins: [licences] })
}
