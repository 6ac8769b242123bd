/** Splits the locks of a folder among several machines. */

import { cwd } from 'node:process'
import { rebaseReference } from '../../files/module-path.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { describeValue } from '../../engine/plan/issues.ts'

/** One of `count` parts of a check. The first has the index 1. */
export interface Shard {
  readonly index: number
  readonly count: number
}

/**
 * Reads `2/4`. `place` is the name of the option.
 *
 * @throws InputError for any other form, or a shard that does not exist
 */
export const parseShard = (place: string, value: unknown): Shard => {
  const found = `${place}: found ${describeValue(value)}`
  const match = typeof value === 'string' ? /^(\d{1,9})\/(\d{1,9})$/.exec(value) : null
  if (match === null) {
    throw new InputError(
      `${found}, expected <index>/<count>, such as "2/4" for the second of four shards`,
    )
  }
  const [index, count] = [Number(match[1]), Number(match[2])]
  if (count === 0) throw new InputError(`${found}, expected a count of 1 or more after the slash`)
  if (index === 0 || index > count) {
    throw new InputError(`${found}, expected an index from 1 to ${count} before the slash`)
  }
  return { index, count }
}

/** `2/4`. */
export const shardText = ({ index, count }: Shard): string => `${index}/${count}`

/** Locks in an order that depends neither on the current folder nor on the locale. */
export const inShardOrder = <Lock extends { readonly algorithm: string }>(
  folder: string,
  locks: readonly Lock[],
): readonly Lock[] =>
  locks
    .map((lock) => ({ lock, key: rebaseReference(lock.algorithm, cwd(), folder) }))
    .sort((one, other) => (one.key < other.key ? -1 : 1))
    .map(({ lock }) => lock)

/** The items of a shard. They are assigned in turn, because locks with similar names often take a similar time. */
export const partOf = <Item>(items: readonly Item[], { index, count }: Shard): readonly Item[] =>
  items.filter((_item, position) => position % count === index - 1)
