/** The highlights of a story as a Mermaid sequence diagram, for issues and wikis that draw it. */

import { numeral } from '#checkers'
import { highlightsOf } from './highlights.ts'
import type { Row } from './rows.ts'
import { storyStyleOf } from './story-styles.ts'
import type { Story } from './story.ts'

/**
 * A text in which only letters, digits and a few signs are left as they are. Everything else could end the line, begin a directive or be taken
 * for markup, so it becomes an entity in the notation of Mermaid: `#59;`.
 */
const escaped = (text: string): string =>
  text
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[^\p{L}\p{N} .,()/→…✗-]/gu, (sign) => `#${sign.codePointAt(0)};`)

/** An arrow from one node to another, by their names. */
interface Arrow {
  readonly from: string
  readonly to: string
  /** Whether it ends with a cross. */
  readonly isRefused?: boolean
}

/** The message that a row is about, if it is one: a request of a job, an operation on the store, or a grant. */
const arrowOf = (
  { kind, actor, client, request }: Row,
  store: string | undefined,
): Arrow | undefined => {
  if (request !== undefined) return { from: actor, to: request.to }
  switch (kind) {
    case 'store-read':
    case 'store-written':
      return store === undefined ? undefined : { from: actor, to: store }
    case 'store-refused':
      return store === undefined ? undefined : { from: actor, to: store, isRefused: true }
    case 'service-granted':
      return client === undefined ? undefined : { from: actor, to: client }
    default:
      return undefined
  }
}

/** The nodes that a note is about, in order. */
const nodesOf = ({ actor, affected = [] }: Row, names: readonly string[]): readonly string[] => {
  if (actor !== '') return [actor]
  const named = names.filter((name) => affected.includes(name))
  return named.length === 0 ? names : named
}

const textOf = ({ atMs, text, times }: Row, isClashing: boolean): string => {
  const repeated = times === 1 ? '' : ` (${numeral(times)} times)`
  return escaped(`${numeral(atMs)} ms ${isClashing ? '✗ ' : ''}${text}${repeated}`)
}

/**
 * A Mermaid `sequenceDiagram` of the events that explain how this guarantee was violated, or the first violated one if left out. Names and
 * texts may come from anywhere: they cannot add anything to the diagram.
 */
export const mermaidOf = (story: Story, guarantee?: string): string => {
  const { nodes, rows, clashes, setup } = highlightsOf(story, guarantee)
  const names = storyStyleOf(setup).participantsOf?.(rows) ?? nodes.map(({ name }) => name)
  const store = nodes.find(({ role }) => role === 'store')?.name
  const clashing = new Set(clashes.flatMap(({ events }) => events))
  const drawn = rows.map((row) => {
    const arrow = arrowOf(row, store)
    const isClashing = row.events.some((event) => clashing.has(event))
    return {
      arrow,
      about: arrow === undefined ? nodesOf(row, names) : [arrow.from, arrow.to],
      text: textOf(row, isClashing),
    }
  })
  const involved = new Set(drawn.flatMap(({ about }) => about))
  const participants = [...new Set([...names, ...involved])].filter((name) => involved.has(name))
  const idOf = (name: string): string => `n${participants.indexOf(name) + 1}`
  const lines = [
    ...participants.map((name) => `participant ${idOf(name)} as ${escaped(name)}`),
    ...drawn.map(({ arrow, about, text }) => {
      const ids = about.map(idOf)
      if (arrow !== undefined)
        return `${ids.join(arrow.isRefused === true ? '-x' : '->>')}: ${text}`
      return `Note over ${[...new Set([ids[0], ids.at(-1)])].join(',')}: ${text}`
    }),
  ]
  return ['sequenceDiagram', ...lines.map((line) => `  ${line}`), ''].join('\n')
}
