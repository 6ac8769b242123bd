/** Schemas of fields that locks and services of a module have in common. */

import * as v from 'valibot'

const ASYNC = ['AsyncFunction', 'AsyncGeneratorFunction']

/**
 * The fields of a schema, read from a value one by one: they may be inherited from a class, and for an undefined field the schema reports
 * what is expected.
 */
export const fieldsIn = (schema: { readonly entries: object }, value: object): object =>
  Object.fromEntries(Object.keys(schema.entries).map((name) => [name, Reflect.get(value, name)]))

/** A text that is not empty. */
export const text = (what: string) => v.pipe(v.string(what), v.nonEmpty(what))

/** The simulation is synchronous: a promise would settle only after the run. */
const method = (what: string) =>
  v.custom<() => unknown>(
    (value) => typeof value === 'function' && !ASYNC.includes(value.constructor.name),
    ({ input }) =>
      typeof input === 'function' ? `${what} that is not async: nothing is awaited` : what,
  )

export const plain = method('a function')
/** A generator function. */
export const generator = method('a generator function')
