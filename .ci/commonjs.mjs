/** The bundles for Node are CommonJS, because Node 20 has a code cache only for that. Programs still import ES modules. */

/** The one file with `import()`, which does not work in cached code. It also has the packages that a program shares with locksim. */
const OUTSIDE = String.raw`const peers = (exports.peers = {})
exports.peer = (name) => peers[name] ?? require(name)
exports.load = async (id) => {
  if (id === 'locksim') return require('./library.cjs')
  const url = require('node:url')
  const isOurs = id.endsWith('.cjs') && id.startsWith(url.pathToFileURL(__dirname).href)
  if (isOurs) return require(url.fileURLToPath(id))
  return id === 'piscina' ? require(id) : import(id)
}
`

/** A program gets the ES module of these packages, so locksim must not use another copy. */
const PEERS = {
  'fast-check': "export default require('./outside.cjs').peer('fast-check')",
  vitest: "export const { expect } = require('./outside.cjs').peer('vitest')",
}

const REQUIRE = `import { createRequire } from 'node:module'
const require = createRequire(import.meta.url)`

/** The ES module for an entry of the package. */
const facadeOf = ({ fileName, exports }, peer) => `import * as peer from '${peer}'
${REQUIRE}
require('./outside.cjs').peers['${peer}'] = peer
export const { ${exports.join(', ')} } = require('./${fileName}')
`

const MAIN = `${REQUIRE}
require('./code-cache.cjs').useCodeCache(process.argv.slice(2))
await require('./main.cjs').main()
`

export const commonJs = {
  name: 'common-js',
  resolveId(id) {
    if (id === './outside.cjs') return { id, external: true }
    return Object.hasOwn(PEERS, id) ? `\0${id}` : null
  },
  load: (id) => PEERS[id.slice(1)] ?? null,
  transform(code) {
    const changed = code
      .replaceAll(/(?<=await )import\((?!['"][.#])/g, "require('./outside.cjs').load(")
      .replaceAll(/(?<=new URL\(['"]\.\/[\w-]+)\.js\b/g, '.cjs')
      .replaceAll(/(?<=new URL\(['"])[./]+sim\/wire\/([\w-]+)\.js\b/g, './$1.cjs')
    return changed === code ? null : { code: changed, map: null }
  },
  intro: ({ name, isEntry }) =>
    isEntry && name === 'thread' ? "require('./code-cache.cjs').joinCodeCache();" : '',
  generateBundle(_options, bundle) {
    const files = {
      'outside.cjs': OUTSIDE,
      'main.js': MAIN,
      'library.js': facadeOf(bundle['library.cjs'], 'fast-check'),
      'vitest.js': facadeOf(bundle['vitest.cjs'], 'vitest'),
    }
    for (const [fileName, source] of Object.entries(files))
      this.emitFile({ type: 'asset', fileName, source })
  },
}
