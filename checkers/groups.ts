/** The names that stand for the guarantees of one or more checkers. They are accepted wherever a guarantee is. */

import type { GuaranteeName } from './index.ts'

/** The member that shows the most harm comes first. */
const GROUPS = {
  'mutual-exclusion': ['exclusion/effect', 'exclusion/belief'],
  liveness: ['deadlock-freedom'],
} as const satisfies Readonly<Record<string, readonly GuaranteeName[]>>

/** `mutual-exclusion` or `liveness`. */
export type GroupName = keyof typeof GROUPS

/** A guarantee as a user can name it. */
export type AskedGuarantee = GuaranteeName | GroupName

export const isGroup = (name: string | undefined): name is GroupName =>
  name !== undefined && Object.hasOwn(GROUPS, name)

/** The guarantees that a name stands for: those of a group, or only itself. */
export const membersOf = <Name extends string>(
  name: Name | GroupName | undefined,
): readonly (Name | GuaranteeName)[] => {
  if (name === undefined) return []
  return isGroup(name) ? GROUPS[name] : [name]
}

/** Whether the name that the user gave stands for this guarantee. */
export const isAsked = (guarantee: string, asked: string | undefined): boolean =>
  membersOf(asked).includes(guarantee)

/** These guarantees, after the groups that consist of them. */
export const withGroups = <Name extends string>(
  guarantees: readonly Name[],
): readonly (Name | GroupName)[] => [
  ...Object.keys(GROUPS)
    .filter(isGroup)
    .filter((name) => membersOf(name).every((one) => guarantees.includes(one as Name))),
  ...guarantees,
]

/** The name of a guarantee in a sentence: `mutual exclusion` for `exclusion/effect`. */
export const titleOf = (guarantee: string): string =>
  Object.keys(GROUPS)
    .find((name) => name === guarantee || isAsked(guarantee, name))
    ?.replace('-', ' ') ?? guarantee
