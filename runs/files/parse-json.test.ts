/** JSON as people edit it: read exactly, or refused with the place and the reason. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { InputError } from '../engine/plan/errors.ts'
import { parseDocument, parseJson } from './parse-json.ts'

const PLAN = `// A client that is paused for too long.
{
  "algorithm": "redlock", /* the "published" one */
  "seed": 5,
  "faults": [
    { "kind": "pause", "node": "client-1", "at": 0, "forMs": 15000 }, // longer than its lease
  ],
}
`

/** `read`, or the message for the user. */
const catching = (act: () => unknown): string => {
  try {
    act()
    return 'read'
  } catch (error) {
    if (error instanceof InputError) return error.message
    throw error
  }
}

describe('a JSON document', () => {
  it('may have comments, and a comma after the last item', () => {
    expect(parseDocument(PLAN, 'plan.json')).toEqual({
      algorithm: 'redlock',
      seed: 5,
      faults: [{ kind: 'pause', node: 'client-1', at: 0, forMs: 15_000 }],
    })
    expect(parseDocument('["// no comment", "a,]", 1 /* , */ , /* ] */ ]', 'list')).toEqual([
      '// no comment',
      'a,]',
      1,
    ])
  })

  it('is read as JSON.parse reads it, and also with comments between its parts', () => {
    fc.assert(
      fc.property(fc.json(), (text) => {
        const value = JSON.parse(text) as unknown
        expect(parseDocument(text, 'text')).toEqual(value)
        expect(parseDocument(`/* "{[ */${text}// ]}"`, 'text')).toEqual(value)
      }),
    )
  })

  it.each(['{"__proto__":{"x":1}}', '{"__proto__":{"x":1},}'])(
    'does not change the prototype of its value: %s',
    (text) => {
      const value = parseDocument(text, 'text') as object
      expect(Object.getPrototypeOf(value)).toBe(Object.prototype)
      expect(Object.keys(value)).toEqual(['__proto__'])
    },
  )

  it('is read or refused with a reason, whatever is changed in it', () => {
    const change = fc.record({
      at: fc.nat(PLAN.length),
      length: fc.nat(10),
      text: fc.oneof(
        fc.string({ maxLength: 5 }),
        fc.constantFrom(
          '"',
          "'",
          '\\',
          '\n',
          ',',
          '{',
          ']',
          '/*',
          '//',
          '-',
          '1.',
          '01',
          '\t',
          '\0',
        ),
      ),
    })
    fc.assert(
      fc.property(fc.array(change, { minLength: 1, maxLength: 3 }), (changes) => {
        let text = PLAN
        for (const { at, length, text: inserted } of changes) {
          text = text.slice(0, at) + inserted + text.slice(at + length)
        }
        for (const parse of [parseDocument, parseJson]) {
          expect(catching(() => parse(text, 'plan.json'))).toMatch(
            /^read$|^plan\.json(?: is empty|(?:, line \d+)?, column \d+: (?:not valid JSON: \S|the field "))/,
          )
        }
      }),
      { numRuns: 2_000 },
    )
  })

  it.each([
    [
      'a missing comma',
      '{\n  "a": 1\n  "b": 2\n}',
      3,
      3,
      'found "b", expected a comma or a closing bracket',
    ],
    ['a name without quotes', '{ format: 1 }', 1, 3, 'found format, expected'],
    ['single quotes', `{ "a": 'x' }`, 1, 8, `found 'x', expected`],
    ['a value that JSON does not have', '{ "a": NaN }', 1, 8, 'found NaN, expected a number, true'],
    ['no value', '{ "a": , "b": 1 }', 1, 8, 'found ",", expected a value'],
    ['no colon', '{ "a" 1 }', 1, 7, 'found 1, expected a colon'],
    [
      'a Windows path',
      String.raw`{ "a": ".\lock.ts" }`,
      1,
      8,
      String.raw`write \\ for a backslash`,
    ],
    ['a tab in a string', '{ "a": "x\ty" }', 1, 8, String.raw`write \t for a tab`],
    ['a quote without an end', '{ "a": "x\n}', 1, 8, 'this string has no closing quote'],
    ['a comment without an end', '{ /* "a": 1 }\n', 1, 3, 'the rest is missing'],
    ['an incomplete number', '{ "a": 1. }', 1, 8, '1. is not a complete number'],
    ['two documents', '{}\n{}', 2, 1, 'found "{" after the end of the document'],
    ['no end', '{\n  "a": [\n    1,\n', 4, 1, 'the rest is missing'],
    ['the marks of a chat', '```json\n{}\n```', 1, 1, 'found ```json, expected'],
  ])('with %s is refused with the line and the column', (_what, text, line, column, reason) => {
    const message = catching(() => parseDocument(text, 'plan.json'))
    expect(message).toContain(`plan.json, line ${line}, column ${column}: not valid JSON: `)
    expect(message).toContain(reason)
  })

  it('is refused if a field is there twice, because one of the values would be ignored', () => {
    const text = '{\n  "plan": {\n    "seed": 1,\n    "clients": 2,\n    "se\\u0065d": 2\n  }\n}'
    expect(() => parseDocument(text, 'plan.json')).toThrow(
      'plan.json, line 5, column 5: the field "seed" is there twice, first in line 3',
    )
    expect(parseDocument('[{ "a": 1 }, { "a": { "a": 2 } }]', 'list')).toHaveLength(2)
  })

  it.each(['[', '{"a":', '/* " */ [', '"\n['])(
    'is refused if it is nested without end: %s',
    (part) => {
      expect(() => parseDocument(part.repeat(100_000), 'deep.json')).toThrow(
        'deep.json: nested more than 100 levels deep',
      )
    },
  )

  it('is refused if it is empty', () => {
    expect(() => parseDocument(' \n', 'plan.json')).toThrow(/^plan\.json is empty$/)
  })
})

describe('a line of JSON', () => {
  it('is refused with its column, also if it has a comment', () => {
    expect(() => parseJson('{"a":1,}', 'line 3')).toThrow(
      'line 3, column 8: not valid JSON: found "}", expected a name in double quotes',
    )
    expect(() => parseJson('{"a":1} // x', 'line 3')).toThrow(
      'line 3, column 9: not valid JSON: comments are not allowed here',
    )
  })
})
