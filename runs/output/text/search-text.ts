/** What a result without a defect is worth: what the search has tried, and what it has left out. */

import { countOf, numeral } from '#checkers'
import { EFFORT_MAX } from '../../explain/examine/effort.ts'
import type { SearchSummary } from '../../explain/examine/examined.ts'

const leftOutText = ({ effort, leftOut }: SearchSummary): string => {
  if (effort === 0) return 'all runs that combine faults; --effort 1 tries the likeliest'
  if (leftOut === 0) return 'none of its runs; more random runs (--runs) try other timings'
  const more =
    effort < EFFORT_MAX
      ? `--effort ${Math.min(5 * effort, EFFORT_MAX)} tries more`
      : 'more random runs (--runs) try other timings'
  return `at least ${countOf(leftOut, 'less promising run')}; ${more}`
}

/** Two lines; none if nothing was searched. */
export const searchTexts = (search: SearchSummary | undefined): readonly string[] => {
  if (search === undefined) return []
  const { depth, requestKinds, onlyAfterFault } = search
  const rare = onlyAfterFault === 0 ? '' : ` (${numeral(onlyAfterFault)} not seen without faults)`
  return [
    `The search aimed ${depth > 1 ? `up to ${depth} faults or other events` : 'one fault or other event'} per run at ${countOf(requestKinds, 'request type')}${rare}.`,
    `It left out ${leftOutText(search)}.`,
  ]
}

/** The same in half a line, for a screen that is full. */
export const briefSearchText = ({ leftOut, effort }: SearchSummary): string =>
  `${effort === 0 ? 'all' : numeral(leftOut)} less promising runs were left out (see --effort)`
