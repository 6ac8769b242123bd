/** Short ways to write the steps of examples, and drawn commands. */

import fc from 'fast-check'
import type { Step } from './steps.ts'

type Words = readonly string[]

export const send = (...commands: readonly Words[]): Step => ({ client: 0, commands })
export const other = (...commands: readonly Words[]): Step => ({ client: 1, commands })

/** Commands as a user would type them. */
export const typed = (...lines: Words): Step => send(...lines.map((line) => line.split(' ')))
export const typedByOther = (...lines: Words): Step =>
  other(...lines.map((line) => line.split(' ')))

export const LISTENS = ['config set notify-keyspace-events KEA', 'psubscribe __key*@0__:*']
export const STOPS_LISTENING = ['punsubscribe', 'config set notify-keyspace-events ']

export type DrawnCommand = fc.Arbitrary<Words>

export const command = (...words: readonly (string | fc.Arbitrary<string>)[]): DrawnCommand =>
  fc.tuple(...words.map((word) => (typeof word === 'string' ? fc.constant(word) : word)))

/** The same for parts that consist of any number of words, separated by spaces. */
export const phrase = (...parts: readonly (string | fc.Arbitrary<string>)[]): DrawnCommand =>
  command(...parts).map((all) => all.flatMap((part) => (part === '' ? [] : part.split(' '))))
