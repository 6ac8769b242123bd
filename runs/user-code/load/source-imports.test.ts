import { expect, it } from 'vitest'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { importsIn } from './source-imports.ts'

it.each([
  [`import a from // it's here\n'a'`, 'values a'],
  [`import 'a'; export * from 'b'; export { c } from 'c'`, 'effect a, values b, values c'],
  [`import { type A } from 'a'; let b: import('b').B`, 'types a, types b'],
  [`import a = require('a'); require.resolve(\`b\`)`, 'require a, require b'],
  [`const load = () => {\n  return import(\n// later\n'a')\n}`, 'values a'],
  [`const quote = /'/; require('a')`, 'require a'],
  [`// import 'a'\nconst sql = \`select * from "b"\`; Buffer.from('c'); require(sql)`, ''],
  [`import 'a'; export const broken = {`, 'effect a'],
])('finds the imports of %j', (source, expected) => {
  const found = importsIn(realModule({ 'a.ts': source }))
  expect(found.map(({ kind, id }) => `${kind} ${id}`).join(', ')).toBe(expected)
})
