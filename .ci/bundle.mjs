/** Bundles what the package runs, and the pages for the browser. */
import { build } from 'rolldown'
import { build as buildPages } from 'vite'
import configs, { inlineLicences, licences } from '../rolldown.config.js'

// Rolldown warns if plugins take long, which depends on how busy the machine is.
const checks = { bundlerTimings: false }

// One after the other: the last one writes the licences of all.
for (const config of configs) await build({ ...config, checks })
for (const name of ['vite', 'campaign', 'site']) {
  const configFile = `runs/output/pages/${name}.config.ts`
  await buildPages({
    configFile,
    logLevel: 'warn',
    plugins: [licences, inlineLicences],
    build: { rolldownOptions: { checks } },
    worker: { plugins: () => [inlineLicences], rolldownOptions: { checks } },
  })
}
