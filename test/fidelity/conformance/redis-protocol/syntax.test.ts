/** What a current Redis or Valkey knows either runs, or ends the run as not modelled. */

import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { Model } from './model.ts'
import { send } from './notation.ts'
import { callsOf, SYNTAX_FILE } from './syntax.ts'
import type { Known } from './syntax.ts'

type Words = readonly string[]

const known = readFileSync(SYNTAX_FILE, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Known)

/** Calls that COMMAND DOCS allows and the servers refuse, besides those with too few words. */
const INVALID = [
  /^zrange 1 1 1 (?:REV )?LIMIT/,
  /^zrange .*BYLEX.*WITHSCORES/,
  /^x(?:add|trim) [^~]*LIMIT/,
]

/** The build of conda-forge lacks these modules. */
const OF_MODULES = 'JSON.SET FT.SEARCH TS.ADD BF.ADD CF.ADD CMS.INFO TOPK.ADD TDIGEST.ADD'.split(
  ' ',
)

const calls = known
  .flatMap((one) =>
    'command' in one
      ? callsOf(one.arguments)
          .map((words) => [...one.command.split('|'), ...words])
          .filter(({ length }) => length >= Math.abs(one.arity))
      : [],
  )
  .filter((words) => !INVALID.some((invalid) => invalid.test(words.join(' '))))
  .concat(OF_MODULES.map((name) => [name, '1', '1']))

const answerTo = (commands: readonly Words[]): string => {
  try {
    return new Model().take(send(...commands))[0]?.text ?? ''
  } catch (error) {
    if (String(error).endsWith('which locksim does not model')) return 'not modelled'
    throw error
  }
}

const NOT_UNDERSTOOD =
  /unknown|syntax|wrong number|unsupported option|unrecognized|invalid (?:condition|stream)/i

const WAYS: Readonly<Record<string, (words: Words) => readonly Words[]>> = {
  alone: (words) => [words],
  'in a transaction': (words) => [['multi'], words, ['exec']],
  'in a script that catches errors': (words) => [
    ['eval', 'return {pcall(redis.pcall, unpack(ARGV))}', '0', ...words],
  ],
}

it.each(Object.entries(WAYS))('understands every command with every option %s', (_, way) => {
  expect(calls.length).toBeGreaterThan(1_000)
  expect(
    calls
      .filter((words) => NOT_UNDERSTOOD.test(answerTo(way(words))))
      .map((words) => words.join(' ')),
  ).toEqual([])
  expect(answerTo(way(['nope']))).toMatch(NOT_UNDERSTOOD)
  expect(answerTo(way(['pfadd', 'a']))).toBe('not modelled')
})

it('has every function that a script can call', () => {
  const names = known.flatMap((one) => ('lua' in one ? one.lua : []))
  expect(names).toContain('struct.pack')
  expect(
    names.filter(
      (name) => answerTo([['eval', `return type(${name})`, '0']]) !== '$8\r\nfunction\r\n',
    ),
  ).toEqual([])
})
