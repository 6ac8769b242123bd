/** Finds the lines of a file that only pass a request on, such as `(sql) => pool.query(sql)`. Their callers say more. */

import { existsSync } from 'node:fs'
import type { CallExpression, Node, Program } from '@babel/types'
import { nameIn, nodesIn, parseFile, withoutTypes } from '../../files/syntax-tree.ts'

/** Functions whose first argument is the request itself. */
const SENDS = /^(?:query|execute|raw|unsafe|fetch|request|sendCommand)$/

const namesIn = (node: Node | undefined): readonly string[] =>
  nodesIn(node).flatMap((one) => (one.type === 'Identifier' ? one.name : []))

/** `sql` of `sql` and `...sql`, and `path` of `BASE + path`, where no text of its own says what is asked. */
const passedName = (given: Node): string | undefined => {
  const node = withoutTypes(given)
  if (node.type === 'SpreadElement') return passedName(node.argument)
  if (node.type === 'Identifier') return node.name
  const isAppended =
    node.type === 'BinaryExpression'
      ? node.left.type === 'Identifier'
      : node.type === 'TemplateLiteral' &&
        /^(?:https?:\/\/[^/]*)?\/?$/.test(node.quasis.map(({ value }) => value.raw).join(''))
  return isAppended ? namesIn(node).at(-1) : undefined
}

/** What a line passes on: a whole request, or only the arguments of a command that the line itself names. */
type PassedOn = 'request' | 'arguments'

const passedOnBy = (
  { callee, arguments: given }: CallExpression,
  parameters: readonly string[],
  isOneLine: boolean,
): PassedOn | undefined => {
  const passed = given.map((one) => parameters.includes(passedName(one) ?? ''))
  const name = nameIn(callee.type === 'MemberExpression' ? callee.property : callee) ?? ''
  if (passed[0] !== true) return undefined
  if (SENDS.test(name)) return 'request'
  return isOneLine && !passed.includes(false) ? 'arguments' : undefined
}

const linesIn = (tree: Program): readonly (readonly [line: number, PassedOn])[] =>
  nodesIn(tree).flatMap((node) => {
    if (!('params' in node && 'body' in node)) return []
    const parameters = node.params.flatMap(namesIn)
    const calls = nodesIn(node.body).filter((one) => one.type === 'CallExpression')
    const isOneLine = calls.length === 1 && node.loc?.start.line === node.loc?.end.line
    return calls.flatMap((call) => {
      const passed = passedOnBy(call, parameters, isOneLine)
      return passed === undefined ? [] : [[call.callee.loc?.end.line ?? 0, passed] as const]
    })
  })

const known = new WeakMap<Program, ReadonlyMap<number, PassedOn>>()

export const wrapperLinesOf = (file: string): ReadonlyMap<number, PassedOn> => {
  const tree = existsSync(file) ? parseFile(file) : undefined
  if (tree === undefined) return new Map()
  const lines = known.get(tree) ?? new Map(linesIn(tree))
  known.set(tree, lines)
  return lines
}
