/** The catalogue as text, one name per line. */

import { hanging, indented, pageOf } from './style.ts'
import { catalogue } from '../json/catalogue.ts'
import type { CatalogueSection } from '../json/catalogue.ts'
import type { Style } from './style.ts'

/** On a narrow page a summary stands below its name. */
const SUMMARY_COLUMNS_MIN = 24

const section = (
  name: CatalogueSection,
  items: readonly { name: string; summary: string }[],
  style: Style,
): string => {
  const nameColumns = Math.max(...items.map((item) => item.name.length)) + 2
  const { columns, paint } = style
  const isNarrow = columns - nameColumns - 2 < SUMMARY_COLUMNS_MIN
  const lines = items.flatMap(({ name: item, summary }) =>
    isNarrow
      ? [`  ${item}`, ...indented(4, summary, style, paint.dim)]
      : hanging(`  ${item.padEnd(nameColumns)}`, summary, style, paint.dim),
  )
  return pageOf([paint.strong(name), ...lines])
}

/** Lists one section or all. */
export const catalogueList = (wanted: CatalogueSection | undefined, style: Style): string => {
  const all = catalogue()
  const names = (Object.keys(all) as CatalogueSection[]).filter(
    (name) => wanted === undefined || name === wanted,
  )
  return names.map((name) => section(name, all[name], style)).join('\n')
}
