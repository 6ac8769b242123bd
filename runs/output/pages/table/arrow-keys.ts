/** Arrow keys in a table: move the focus to the next link in that direction. */

const STEPS: Readonly<Record<string, readonly [columns: number, rows: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
}

/** Handles a key. Other keys, and those outside of a cell, do what they always do. */
export const moveFocus = (event: KeyboardEvent): void => {
  const step = STEPS[event.key]
  const cell = (event.target as Element).closest<HTMLTableCellElement>('td, th')
  const table = cell?.closest('table')
  const line = cell?.closest('tr')
  if (step === undefined || cell === null || !table || !line) return
  if (event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return
  const [columns, rows] = step
  let column = cell.cellIndex + columns
  let row = line.rowIndex + rows
  while (table.rows[row]?.cells !== undefined && column >= 0 && column < line.cells.length) {
    const link = table.rows[row]?.cells[column]?.querySelector('a')
    if (link) {
      event.preventDefault()
      link.focus()
      return
    }
    column += columns
    row += rows
  }
}
