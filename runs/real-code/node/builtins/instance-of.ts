/** Makes `instanceof` in the realm accept errors, arrays and plain objects of the host. */

import { host } from './environment.ts'

type Class = new (...given: never[]) => object

const KINDS = 'Object Function Array Map Set Promise RegExp Date Error'.split(' ')
const ERRORS = 'TypeError RangeError SyntaxError ReferenceError EvalError URIError AggregateError'

const isInstance = Function.prototype[Symbol.hasInstance]

/** Makes `instanceof` check both classes. */
export const acceptHostInstances = (): void => {
  for (const name of [...KINDS, ...ERRORS.split(' ')]) {
    const own = Reflect.get(globalThis, name) as Class
    const theirs = Reflect.get(host.global, name) as Class
    Object.defineProperty(own, Symbol.hasInstance, {
      configurable: true,
      value(this: Class, value: unknown) {
        // A subclass checks only for itself.
        return isInstance.call(this, value) || (this === own && isInstance.call(theirs, value))
      },
    })
  }
}
