// util.deprecate warns once for each code, or else for each function.
import { deprecate } from 'node:util'

process.on('warning', ({ name, code, message }) => console.log(name, code, message))
const older = deprecate(() => undefined, 'older')
deprecate(() => undefined, 'old', 'A1')()
deprecate(() => undefined, 'old', 'A1')()
older()
older()
process.noDeprecation = true
process.emitWarning('silent', 'DeprecationWarning')
