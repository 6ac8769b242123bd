/** Trace files that somebody wrote to do harm, or by mistake: valid by their schemas, with hostile texts and numbers, in any order. */

import fc from 'fast-check'
import * as v from 'valibot'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import {
  endOf,
  eventLine,
  TRACE_FORMAT,
  traceEnd,
  traceEvent,
  traceHeader,
} from '../../../runs/engine/run/trace.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { VERSION } from '../../../runs/files/version.ts'

/** What is read here of the schemas of valibot. */
interface Shape {
  readonly type: string
  readonly entries?: Readonly<Record<string, Shape>>
  readonly wrapped?: Shape
  readonly item?: Shape
  readonly value?: Shape
  readonly options?: readonly unknown[]
  readonly literal?: unknown
  readonly pipe?: readonly Shape[]
  readonly requirement?: unknown
}

/** Texts that a page could take for markup, for script, or for a command about the text around them. */
const HOSTILE = [
  '</script><script>alert(1)</script>',
  '<script>alert(1)</script>',
  '<img src=x onerror=alert(1)>',
  '<!--<script>',
  ']]><svg onload=alert(1)>',
  '" onmouseover="alert(1)',
  "' onfocus='alert(1)' autofocus='",
  'javascript:alert(1)',
  'url(javascript:alert(1))',
  '&lt;script&gt;',
  "$& $' $` $1",
  '"locksim-report-data"',
  '\u202Eclient-1\u202C',
  '\u2066\u2067\u202D reversed',
  'line\u2028separator\u2029s',
  '\u0000\u001B[31m\u0007',
  '\uD800',
  'a\u0301'.repeat(500),
  'x'.repeat(20_000),
  '/'.repeat(3_000),
  '__proto__',
  'constructor',
  'toString',
  '',
  ' ',
  'NaN',
]

const NAMES = ['client-1', 'client-2', 'client-1#1', 'client-2#1', 'redis', 'redis-1', 'store']

const text = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom(...NAMES) },
  { weight: 1, arbitrary: fc.constantFrom(...HOSTILE) },
  { weight: 1, arbitrary: fc.string({ unit: 'binary', maxLength: 20 }) },
)

/** Stands for `1e999`, which JSON reads as infinity. */
const ENDLESS = 1.234_5e300

const NUMBERS = [
  0,
  1,
  2,
  0.125,
  504.375,
  15_000,
  1e9,
  2 ** 53,
  1e21,
  1e100,
  1.7e308,
  5e-324,
  ENDLESS,
]

const number = fc.oneof(
  { weight: 4, arbitrary: fc.integer({ min: 0, max: 20_000 }) },
  { weight: 2, arbitrary: fc.constantFrom(...NUMBERS, ...NUMBERS.map((one) => -one)) },
  { weight: 1, arbitrary: fc.double({ noNaN: true, noDefaultInfinity: true }) },
)

/** All steps of the pipe of a schema. */
const stepsOf = (shape: Shape): readonly Shape[] => [shape, ...(shape.pipe?.slice(1) ?? [])]

const numberFor = (shape: Shape): fc.Arbitrary<number> => {
  const steps = stepsOf(shape)
  const limit = (type: string, otherwise: number): number =>
    Number(steps.find((step) => step.type === type)?.requirement ?? otherwise)
  const [min, max] = [limit('min_value', -Infinity), limit('max_value', Infinity)]
  const isWhole = steps.some(({ type }) => type === 'integer' || type === 'safe_integer')
  return number.map((value) => {
    const inside = Math.min(max, Math.max(min, value))
    return isWhole ? Math.trunc(Math.min(inside, 1e9)) : inside
  })
}

const objectOf = (entries: Readonly<Record<string, Shape>>): fc.Arbitrary<unknown> => {
  const isOptional = ({ type }: Shape): boolean => type.endsWith('optional')
  const requiredKeys = Object.keys(entries).filter((key) => !isOptional(entries[key] as Shape))
  const fields = Object.fromEntries(
    Object.entries(entries).map(([name, shape]) => [name, valueOf(shape)]),
  )
  return fc.record(fields, { requiredKeys, noNullPrototype: true })
}

/** Values that a schema accepts. */
const valueOf = (schema: unknown): fc.Arbitrary<unknown> => {
  const shape = schema as Shape
  const values = valuesOf(shape)
  return stepsOf(shape).some(({ type }) => type === 'check')
    ? values.filter((value) => v.safeParse(schema as v.GenericSchema, value).success)
    : values
}

const valuesOf = (shape: Shape): fc.Arbitrary<unknown> => {
  switch (shape.type) {
    case 'string': {
      const pattern = stepsOf(shape).find(({ type }) => type === 'regex')?.requirement
      return pattern instanceof RegExp ? fc.stringMatching(pattern) : text
    }
    case 'number':
      return numberFor(shape)
    case 'boolean':
      return fc.boolean()
    case 'literal':
      return fc.constant(shape.literal)
    case 'picklist':
      return fc.constantFrom(...(shape.options ?? []))
    case 'union':
    case 'variant':
      return fc.oneof(...(shape.options ?? []).map(valueOf))
    case 'nullable':
      return fc.option(valueOf(shape.wrapped))
    case 'array':
      return fc.array(valueOf(shape.item), { minLength: 2, maxLength: 4 })
    case 'record':
      return fc.dictionary(text, valueOf(shape.value), { maxKeys: 2 })
    case 'object':
    case 'strict_object':
      return objectOf(shape.entries ?? {})
    case 'unknown':
      return fc.oneof(text, number, fc.dictionary(text, fc.oneof(text, number), { maxKeys: 4 }))
    default:
      if (shape.wrapped === undefined) throw new Error(`no values for the schema ${shape.type}`)
      return valueOf(shape.wrapped)
  }
}

const drawnLines = fc
  .tuple(
    valueOf(traceHeader),
    fc.array(valueOf(traceEvent), { maxLength: 40 }),
    valueOf(traceEnd.entries.end),
  )
  .map(([header, events, end]) => [header, ...events, { end }].map((line) => JSON.stringify(line)))

const recordedLines = (algorithm: string, faults: readonly unknown[]): readonly string[] => {
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm, faults })
  const { result, events } = new Runner(algorithmNamed(algorithm)).run(plan, 'trace')
  return [
    JSON.stringify({ format: TRACE_FORMAT, locksim: VERSION, ...result.setup, plan }),
    ...events.map(eventLine),
    JSON.stringify({ end: endOf(result) }),
  ]
}

const PAUSE = {
  kind: 'pause',
  node: 'client-1',
  at: { node: 'client-1', event: 'read-returned' },
  forMs: 15_000,
}

/** What somebody does to a real trace: a text or a number replaced, everywhere or once, a line moved or removed. */
const edit = fc.record({
  at: fc.nat(),
  what: fc.constantFrom('text', 'number', 'move', 'remove'),
  text,
  number,
  everywhere: fc.boolean(),
  to: fc.nat(),
})

type Edit = typeof edit extends fc.Arbitrary<infer Value> ? Value : never

const edited = (
  lines: readonly string[],
  { at, what, to, everywhere, ...by }: Edit,
): readonly string[] => {
  const index = 1 + (at % (lines.length - 2))
  const line = lines[index] as string
  const without = lines.toSpliced(index, 1)
  if (what === 'remove') return lines.length > 3 ? without : lines
  if (what === 'move') return without.toSpliced(1 + (to % (without.length - 1)), 0, line)
  const found = [
    ...line.matchAll(what === 'text' ? /(?<=:)"[^"]*"/g : /(?<=:)-?[\d.]+(?:e[+-]?\d+)?/g),
  ]
  const place = found[to % found.length]
  // The kind of an event must stay one that exists.
  if (place === undefined || line.slice(0, place.index).endsWith('"kind":')) return lines
  const put = JSON.stringify(by[what])
  return everywhere
    ? lines.map((one) => one.replaceAll(`:${place[0]}`, () => `:${put}`))
    : lines.with(
        index,
        line.slice(0, place.index) + put + line.slice(place.index + place[0].length),
      )
}

/** Few traces are infinite, because all of them are refused. */
const INFINITE = 1 / 16

/** The lines of a hostile trace. */
export const hostileTrace = (): fc.Arbitrary<readonly string[]> => {
  const real = [recordedLines('redlock', [PAUSE]), recordedLines('two-phase-commit', [])]
  const lines = fc.oneof(
    drawnLines,
    fc
      .tuple(fc.constantFrom(...real), fc.array(edit, { minLength: 1, maxLength: 12 }))
      .map(([lines, edits]) => edits.reduce(edited, lines)),
  )
  return fc
    .tuple(lines, fc.double({ min: 0, max: 1, noNaN: true }))
    .map(([all, share]) =>
      share > 1 - INFINITE ? all.map((line) => line.replaceAll(String(ENDLESS), '1e999')) : all,
    )
}

/** Texts and numbers as they are in such traces. */
export { number as hostileNumber, text as hostileText }
