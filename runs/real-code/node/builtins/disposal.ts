/** `Symbol.dispose` and `Symbol.asyncDispose`: before version 24 Node defines them only in its own realm. */

import { host } from './environment.ts'

for (const name of ['dispose', 'asyncDispose']) {
  if (Reflect.has(Symbol, name)) continue
  Object.defineProperty(Symbol, name, { value: Reflect.get(host.global.Symbol, name) as symbol })
}
