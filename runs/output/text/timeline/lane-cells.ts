/** One line of a drawing: cells that are painted over one another, and texts where there is room for them. */

import { printable, same } from '../style.ts'
import type { Colour } from '../style.ts'

interface Cell {
  readonly character: string
  readonly colour: Colour
  /** The colour of a text in this cell. */
  readonly textColour: Colour
  /** Whether a text may cover it. */
  readonly isFree: boolean
}

/** A line. Columns outside of it are ignored. */
export interface Cells {
  /** Paints the columns from `from` up to `to`, and at least one. Labels on them have `textColour`. */
  fill(from: number, to: number, character: string, colour?: Colour, textColour?: Colour): void
  /** Writes characters that no label may cover. */
  mark(column: number, text: string, colour?: Colour): void
  /** Writes the first of these texts that fits between two columns: as far left as possible, or where most room is left. */
  label(from: number, to: number, texts: readonly string[], isCentral?: boolean): void
  text(): string
}

/** Adjacent free columns with the same character. */
interface Room {
  readonly first: number
  length: number
}

const roomsIn = (cells: readonly Cell[], from: number, to: number): Room[] => {
  const rooms: Room[] = []
  cells.slice(Math.max(0, from), Math.max(0, to)).forEach(({ isFree, character }, index) => {
    if (!isFree) return
    const column = Math.max(0, from) + index
    const last = rooms.at(-1)
    const isNext = last !== undefined && last.first + last.length === column
    if (isNext && cells[column - 1]?.character === character) last.length++
    else rooms.push({ first: column, length: 1 })
  })
  return rooms
}

/** Spaces around a text if there is room for them. The ground stays visible beside it. */
const fitted = (text: string, { length }: Room): string | undefined => {
  if (length > text.length + 2) return ` ${text} `
  return length === text.length + 2 ? text : undefined
}

/** A line of this width. */
export const emptyCells = (width: number, ground: string, groundColour: Colour = same): Cells => {
  const cells: Cell[] = Array.from({ length: width }, () => ({
    character: ground,
    colour: groundColour,
    textColour: same,
    isFree: true,
  }))
  const put = (column: number, cell: Cell): void => {
    if (column >= 0 && column < width) cells[column] = cell
  }
  const mark: Cells['mark'] = (column, text, colour = same) =>
    Array.from(printable(text)).forEach((character, index) =>
      put(column + index, { character, colour, textColour: colour, isFree: false }),
    )
  return {
    mark,
    fill(from, to, character, colour = same, textColour = colour) {
      for (let column = from; column < Math.max(to, from + 1); column++) {
        put(column, { character, colour, textColour, isFree: true })
      }
    },
    label(from, to, texts, isCentral = false) {
      const rooms = roomsIn(cells, from, to)
      if (isCentral) rooms.sort((one, other) => other.length - one.length)
      for (const text of texts) {
        for (const room of rooms) {
          const shown = fitted(text, room)
          if (shown !== undefined) {
            return mark(room.first + 1, shown, cells[room.first]?.textColour)
          }
        }
      }
    },
    text() {
      let line = ''
      let part = ''
      cells.forEach(({ character, colour }, column) => {
        part += character
        if (cells[column + 1]?.colour === colour) return
        line += colour(part)
        part = ''
      })
      return line
    },
  }
}
