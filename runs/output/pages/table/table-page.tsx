/** The page of the table of locks: its filter, its legend, and the table. */

import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import type { LockTable } from '../../../commands/matrix/lock-table.ts'
import { ManualLink } from '../manual-link.tsx'
import { moveFocus } from './arrow-keys.ts'
import { filtered, servicesIn } from './filter.ts'
import type { Filter } from './filter.ts'
import { LockRow } from './lock-row.tsx'

/** The name after `#` in the address. */
const useFragment = (): string => {
  const [name, setName] = useState(() => location.hash.slice(1))
  useLayoutEffect(() => {
    const follow = (): void => setName(location.hash.slice(1))
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [])
  return name
}

interface FilterBarProps {
  readonly table: LockTable
  readonly filter: Filter
  readonly setFilter: (filter: Filter) => void
}

const FilterBar = ({ table, filter, setFilter }: FilterBarProps) => (
  <form role="search" onSubmit={(event) => event.preventDefault()}>
    <label>
      Lock{' '}
      <input
        type="search"
        value={filter.words}
        onInput={({ currentTarget }) => setFilter({ ...filter, words: currentTarget.value })}
      />
    </label>
    <label>
      Service{' '}
      <select
        value={filter.service}
        onChange={({ currentTarget }) => setFilter({ ...filter, service: currentTarget.value })}
      >
        <option value="">all</option>
        {servicesIn(table).map((service) => (
          <option key={service}>{service}</option>
        ))}
      </select>
    </label>
  </form>
)

export const TablePage = ({ table }: { readonly table: LockTable }) => {
  const [filter, setFilter] = useState<Filter>({ service: '', words: '' })
  const open = useFragment()
  const { columns, legend, premises } = table
  const families = filtered(table, filter)
  const count = families.reduce((sum, { locks }) => sum + locks.length, 0)

  useEffect(() => {
    // The rows did not exist yet when the browser looked for the target of the address.
    document.getElementById(open)?.scrollIntoView({ block: 'nearest' })
  }, [open])

  return (
    <>
      <header>
        <div>
          <h1>Distributed locks under faults</h1>
          <p class="about">
            Each cell says what keeps the data safe if a lock meets that fault. Select a failure to
            see its run, or a name for its description.
          </p>
        </div>
        <nav aria-label="Site">
          <a href="./">Playground</a>
          <ManualLink />
        </nav>
      </header>
      <FilterBar table={table} filter={filter} setFilter={setFilter} />
      <ul class="legend" aria-label="Words">
        {legend.map(([word, meaning]) => (
          <li key={word}>
            <b>{word}</b> {meaning}
          </li>
        ))}
      </ul>
      <table onKeyDown={moveFocus}>
        <caption class="spoken">Results by lock and fault</caption>
        <thead>
          <tr>
            <th scope="col">Lock</th>
            {columns.map(({ name, title, summary }) => (
              <th key={name} scope="col" title={summary}>
                <span>{title.join(' ')}</span>
              </th>
            ))}
          </tr>
        </thead>
        {families.map(({ title, locks }) => (
          <tbody key={title}>
            <tr class="family">
              <th scope="rowgroup" colSpan={columns.length + 1}>
                {title}
              </th>
            </tr>
            {locks.map((lock) => (
              <LockRow key={lock.name} lock={lock} columns={columns} isOpen={lock.name === open} />
            ))}
          </tbody>
        ))}
      </table>
      <p role="status" class={count === 0 ? 'note' : 'spoken'}>
        {count === 0 ? 'No lock matches.' : `${count} ${count === 1 ? 'lock' : 'locks'}`}
      </p>
      <section class="faults">
        <h2>Faults</h2>
        <p>{premises}</p>
        <dl>
          {columns.map(({ name, title, summary }) => (
            <div key={name}>
              <dt>{title.join(' ')}</dt>
              <dd>{summary}</dd>
            </div>
          ))}
        </dl>
        <p class="note">“ok” is evidence, not proof: it covers these runs and faults only.</p>
      </section>
    </>
  )
}
