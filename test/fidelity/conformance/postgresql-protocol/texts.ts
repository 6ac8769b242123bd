/** Draws SQL text from templates. `{x}` in a text is a value, which is sent as a literal or as a parameter. */

import fc from 'fast-check'
import type { Arbitrary } from 'fast-check'
import type { Query, Sequence, Side } from './steps.ts'

export type Text = Arbitrary<string>

const textOf = (text: string | Text): Text => (typeof text === 'string' ? fc.constant(text) : text)

export const oneOf = (...texts: readonly (string | Text)[]): Text => fc.oneof(...texts.map(textOf))

/** One of the parts of a text between ` | `. */
export const among = (parts: string): Text => fc.constantFrom(...parts.split(/\s+\|\s+/))

export const maybe = (...texts: readonly (string | Text)[]): Text => oneOf('', oneOf(...texts))

/** A template whose gaps are drawn. */
export const q = (fixed: TemplateStringsArray, ...gaps: readonly Text[]): Text =>
  fc.tuple(...gaps).map((drawn) => String.raw({ raw: fixed }, ...drawn))

/** A value may contain two levels of braces. */
const VALUE = /\{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}/g

const nameOf = (sql: string): string =>
  `s${Buffer.from(sql).reduce((sum, byte) => (Math.imul(sum, 31) + byte) >>> 0, 0)}`

const queryOf = (client: Side, text: string, form: 'literal' | 'bound' | 'named'): Query => {
  if (form === 'literal' || text.includes('; ')) return { client, sql: text.replace(VALUE, "'$1'") }
  const values: string[] = []
  const sql = text.replace(VALUE, (_, value: string) => `$${values.push(value)}`)
  return {
    client,
    sql,
    ...(values.length > 0 ? { values } : {}),
    ...(form === 'named' ? { name: nameOf(sql) } : {}),
  }
}

/** Sessions that begin with `setup`, if there is one, and continue with statements from either connection. */
export const sessions = (
  setup: string,
  ...statements: readonly (string | Text)[]
): Arbitrary<Sequence> =>
  fc
    .array(
      fc.tuple(
        fc.constantFrom<Side>(0, 1),
        oneOf(...statements),
        fc.constantFrom('literal', 'bound', 'literal', 'bound', 'named'),
      ),
      { minLength: 1, maxLength: 60, size: 'max' },
    )
    .map((drawn) => ({
      steps: [
        ...(setup ? [{ client: 0, sql: setup } as const] : []),
        ...drawn.map((each) => queryOf(...each)),
      ],
    }))
