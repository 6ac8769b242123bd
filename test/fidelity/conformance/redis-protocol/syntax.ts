/** What current servers say about their commands, and calls that use each of their options. */

import { RECORDED_FOLDER } from '../recorded.ts'

/** Of Redis 8.8 and Valkey 9.1. */
export const SYNTAX_FILE = `${RECORDED_FOLDER}redis-syntax.jsonl`

/** An argument in COMMAND DOCS. */
export interface Argument {
  readonly name: string
  readonly type: string
  readonly token?: string
  readonly flags?: readonly string[]
  readonly arguments?: readonly Argument[]
}

/** A command, or a function for scripts. */
export type Known =
  | { readonly command: string; readonly arity: number; readonly arguments: readonly Argument[] }
  | { readonly lua: string }

type Words = readonly string[]

const formsOf = ({
  type,
  token,
  flags = [],
  arguments: inner = [],
}: Argument): readonly Words[] => {
  const plain = type === 'pure-token' ? [] : ['1']
  const values =
    type === 'oneof' ? inner.flatMap(formsOf) : type === 'block' ? callsOf(inner) : [plain]
  const forms = values.map((words) => (token === undefined ? words : [token, ...words]))
  return flags.includes('optional') ? [[], ...forms] : forms
}

/** Every combination of arguments. If they are too many, later ones are only combined with the shortest call. */
export const callsOf = (all: readonly Argument[]): readonly Words[] =>
  all
    .map(formsOf)
    .reduce<readonly Words[]>(
      (calls, forms) =>
        calls.flatMap((call, index) =>
          (index === 0 || calls.length < 30 ? forms : forms.slice(0, 1)).map((form) => [
            ...call,
            ...form,
          ]),
        ),
      [[]],
    )
