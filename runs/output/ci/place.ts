/** The place of a finding in the files of a project: the file and the line. */

import { dirname, join } from 'node:path'
import { splitReference } from '../../engine/plan/reference.ts'
import type { Row } from '../../explain/story/rows.ts'
import type { Story } from '../../explain/story/story.ts'
import { inRepository } from './repository-path.ts'

/** A line of a file, counted from 1. The path is the one in the repository. */
export interface Place {
  readonly file: string
  readonly line: number
}

/** The first line of a lock's module. */
export const moduleStart = (reference: string): Place => ({
  file: inRepository(splitReference(reference).path),
  line: 1,
})

/** The request that violated the guarantee: the last one of the client that did it, before it was done. */
const guiltyRow = ({ rows, clashes, nodes }: Story, guarantee: string): Row | undefined => {
  const clash = clashes.find((one) => one.guarantee === guarantee)
  const isClashing = ({ events }: Row): boolean =>
    events.some((event) => clash?.events.includes(event) === true)
  const last = rows.findLastIndex(isClashing)
  const past = last === -1 ? rows : rows.slice(0, last + 1)
  const isClient = (name: string): boolean =>
    nodes.some((node) => node.name === name && node.role === 'client')
  // A row of a server is about a client too, but that can be the one whose lock was taken away.
  const client =
    past.findLast((row) => isClashing(row) && isClient(row.actor))?.actor ?? past.at(-1)?.client
  const requests = past.filter(({ source }) => source !== undefined)
  return requests.findLast(({ actor }) => actor === client) ?? requests.at(-1)
}

/**
 * The line of the lock's code that violated the guarantee. Undefined if the story names no lines, as for a built-in lock.
 * `reference` is the path of the lock's module.
 */
export const guiltyLine = (
  story: Story,
  guarantee: string,
  reference: string,
): Place | undefined => {
  const [, name, line] = /^(.+):(\d+)$/.exec(guiltyRow(story, guarantee)?.source ?? '') ?? []
  if (name === undefined) return undefined
  // Stories name files relative to the folder of the module.
  const folder = dirname(splitReference(reference).path)
  return { file: inRepository(join(folder, name)), line: Number(line) }
}
