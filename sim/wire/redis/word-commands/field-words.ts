/** Parses the commands on hash fields with a time to live: `FIELDS count field …`, and the options before or after it. */

import { instantOf } from '../../../services/redis/key-commands.ts'
import { refuse, refuseTime, whole, wholeFrom } from '../forms/words.ts'
import type { Words } from '../forms/words.ts'
import type { Execution } from './word-command.ts'

const DATE_MAX_MS = 2 ** 46 - 1

/** The instant on the server's clock for a time after EX, PX, EXAT or PXAT. */
export const instantIn = ({ name, state }: Execution, unit: string, word: string): number => {
  const ms = whole(word) * (unit.startsWith('P') ? 1 : 1_000)
  if (ms < 0) refuse('ERR invalid expire time, must be >= 0')
  const atMs = unit.endsWith('AT') ? instantOf(state, ms) : state.nowMs + ms
  return atMs > instantOf(state, DATE_MAX_MS) ? refuseTime(name) : atMs
}

/** The fields of a command without options. */
export const fieldsIn = ([keyword = '', count = '', ...names]: Words): Words => {
  if (keyword.toUpperCase() !== 'FIELDS') {
    refuse('ERR Mandatory argument FIELDS is missing or not at the right position')
  }
  return wholeFrom(1, count, 'ERR Number of fields must be a positive integer') === names.length
    ? names
    : refuse('ERR The `numfields` parameter must match the number of arguments')
}

interface FieldSyntax {
  /** Groups of options that exclude each other. */
  readonly groups: readonly Words[]
  readonly wordsPerField: number
  readonly wrongCount: string
  /** Options whose combination the command checks itself. */
  readonly conditions?: Words
}

const TIMES = ['EX', 'PX', 'EXAT', 'PXAT']

export const OF_HEXPIRE: FieldSyntax = {
  groups: [],
  conditions: ['NX', 'XX', 'GT', 'LT'],
  wordsPerField: 1,
  wrongCount: 'ERR Parameter `numFields` should be greater than 0',
}

export const OF_HGETEX: FieldSyntax = {
  groups: [[...TIMES, 'PERSIST']],
  wordsPerField: 1,
  wrongCount: 'ERR invalid number of fields',
}

/** NX and XX are about the key. Only Valkey has them. */
export const OF_HSETEX: FieldSyntax = {
  ...OF_HGETEX,
  groups: [
    [...TIMES, 'KEEPTTL'],
    ['FXX', 'FNX'],
    ['NX', 'XX'],
  ],
  wordsPerField: 2,
}

interface FieldArguments {
  readonly fields: Words
  readonly options: Words
  readonly atMs: number | undefined
}

export const argumentsIn = (
  execution: Execution,
  syntax: FieldSyntax,
  words: Words,
): FieldArguments => {
  const [rest, options]: [string[], string[]] = [[...words], []]
  let fields: Words | undefined
  let atMs: number | undefined
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = word.toUpperCase()
    if (option === 'FIELDS') {
      if (fields !== undefined) refuse('ERR FIELDS keyword specified multiple times')
      const count = wholeFrom(1, rest.shift() ?? '', syntax.wrongCount) * syntax.wordsPerField
      fields = count > rest.length ? refuse('ERR wrong number of arguments') : rest.splice(0, count)
      continue
    }
    const group = syntax.groups.find((one) => one.includes(option))
    if ((group ?? syntax.conditions)?.includes(option) !== true)
      refuse(`ERR unknown argument: ${word}`)
    if (group?.some((one) => options.includes(one)) === true) {
      refuse(
        `ERR Only one of ${group.slice(0, -1).join(', ')} or ${group.at(-1)} arguments can be specified`,
      )
    }
    options.push(option)
    if (TIMES.includes(option)) {
      atMs = instantIn(execution, option, rest.shift() ?? refuse('ERR missing expire time'))
    }
  }
  return { fields: fields ?? refuse('ERR missing FIELDS argument'), options, atMs }
}
