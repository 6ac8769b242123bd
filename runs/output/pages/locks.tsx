/** The table of locks: which guarantees hold under which faults. Its data are in the file. */

import { render } from 'preact'
import type { LockTable } from '../../commands/matrix/lock-table.ts'
import { TablePage } from './table/table-page.tsx'

const page = document.querySelector('#page')
const table = JSON.parse(document.querySelector('#data')?.textContent ?? '') as LockTable

if (page !== null) render(<TablePage table={table} />, page)
