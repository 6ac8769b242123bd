/** One line of the table of locks, and the description below it if it is open. */

import type { LockTable, TableCell, TableLock } from '../../../commands/matrix/lock-table.ts'
import { addressOfRun } from './run-links.ts'
import { LockDetails } from './lock-details.tsx'

interface LockRowProps {
  readonly lock: TableLock
  readonly classes: LockTable['classes']
  readonly isOpen: boolean
}

interface SignProps {
  readonly cell: TableCell
  readonly lock: string
  readonly under: string
}

/** The sign of a cell. A violation is a link to its smallest run. */
const Sign = ({ cell: { sign, meaning, violated }, lock, under }: SignProps) => {
  const [first] = violated
  if (first === undefined) {
    return (
      <span role="img" aria-label={meaning} title={meaning}>
        {sign}
      </span>
    )
  }
  const names = violated.map(({ guarantee }) => guarantee).join(', ')
  const text = `${names} violated: open the smallest run found`
  return (
    <a
      class={first.decides ? 'harm' : undefined}
      href={addressOfRun(lock, under, first.seed)}
      aria-label={text}
      title={text}
    >
      {sign}
    </a>
  )
}

export const LockRow = ({ lock, classes, isOpen }: LockRowProps) => {
  const { name, cells } = lock
  return (
    <>
      <tr id={name}>
        <th scope="row">
          <a href={isOpen ? '#' : `#${name}`} aria-expanded={isOpen}>
            {name}
          </a>
        </th>
        {cells.map((cell, index) => {
          const under = classes[index]?.name ?? ''
          return (
            <td key={under}>
              <Sign cell={cell} lock={name} under={under} />
            </td>
          )
        })}
      </tr>
      {isOpen && (
        <tr>
          <td colSpan={classes.length + 1}>
            <LockDetails lock={lock} classes={classes} />
          </td>
        </tr>
      )}
    </>
  )
}
