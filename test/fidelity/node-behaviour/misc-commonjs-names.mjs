// The variables of CommonJS do not exist in an ES module, unless it makes its own.
import { createRequire } from 'node:module'

console.log(typeof require, typeof exports, typeof __filename)
const __dirname = 'own'
globalThis.require = createRequire(import.meta.url)
console.log(__dirname, typeof require('node:os').EOL, ((module) => module)('parameter'))
