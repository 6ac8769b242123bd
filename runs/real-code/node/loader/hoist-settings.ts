/** Rewrites a compiled module so that `env` and `mocks` of its settings are evaluated before its imports. */

import type { Node, ObjectExpression } from '@babel/types'
import { nameIn, parseSource } from '../../../files/syntax-tree.ts'
import { inserted } from './insertions.ts'
import type { Insertion } from './insertions.ts'

/** The settings that take effect before the imports. */
export const EARLY_SETTINGS = ['env', 'mocks'] as const

/** The parameter of a module that gets a function which returns these settings. It returns their values. */
export const SET_UP = 'locksimSetUp'

/** Only spares the parser for files that merely mention the name. */
const MAY_ASSIGN = /locksim['"\]\s]*[=/]/

const isSettings = (target: Node): boolean =>
  nameIn(target.type === 'MemberExpression' ? target.property : target) === 'locksim'

/** The object at the end of `const locksim = {…}` or `exports.locksim = {…}`. */
const settingsIn = (node?: Node | null, isNamed = false): ObjectExpression | undefined => {
  if (node?.type === 'ExpressionStatement') return settingsIn(node.expression)
  if (node?.type === 'VariableDeclaration') return settingsIn(node.declarations.at(-1))
  if (node?.type === 'VariableDeclarator') return settingsIn(node.init, isSettings(node.id))
  if (node?.type === 'AssignmentExpression')
    return settingsIn(node.right, isNamed || isSettings(node.left))
  return isNamed && node?.type === 'ObjectExpression' ? node : undefined
}

const earlyName = (property: Node): string | undefined =>
  EARLY_SETTINGS.find((name) => property.type === 'ObjectProperty' && nameIn(property.key) === name)

/** The object is evaluated twice, and each of its properties in only one of the two passes. */
const inOnePass = (property: Node): readonly Insertion[] => {
  const name = earlyName(property)
  const condition = name === undefined ? '&&' : `? { ${name}: locksimEarly.${name} } :`
  return [
    [property.start, `...(locksimEarly ${condition} {`],
    [property.end, '})'],
  ]
}

/**
 * Puts the settings into a function declaration, which the first line can call. All code keeps its lines.
 *
 * @param mayAwait whether its imports may wait for servers, and so need its `tables`
 */
export const hoistSettings = (code: string, mayAwait: boolean): string => {
  const names: readonly string[] = [
    ...EARLY_SETTINGS,
    ...(mayAwait ? ['tables', 'migrations'] : []),
  ]
  if (!MAY_ASSIGN.test(code) || !names.some((name) => code.includes(name))) return code
  const { body = [] } = parseSource(code, 'module.js') ?? {}
  const statement = body.find((each) =>
    settingsIn(each)?.properties.some((one) => mayAwait || earlyName(one)),
  )
  const settings = settingsIn(statement)
  if (statement === undefined || settings === undefined) return code
  const rest = code.slice(settings.end ?? 0, statement.end ?? 0)
  if (rest.includes(')')) return code
  const insertions: readonly Insertion[] = [
    [body[0]?.start, `;const locksimEarly = ${SET_UP}(locksimSettings);`],
    [
      settings.start,
      'locksimSettings(locksimEarly); function locksimSettings(locksimEarly) { return ',
    ],
    ...settings.properties.flatMap(inOnePass),
    [settings.end, '}'],
  ]
  return inserted(code, insertions)
}
