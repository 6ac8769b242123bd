/** What surrounds each page of the manual: the bar of the site, the sidebar, and the links to the previous and next page. */

import { posix } from 'node:path'
import type { Contents, Entry } from './contents.ts'
import { linkFrom } from './links.ts'
import { addressOf, CONTENTS, README } from './pages.ts'

export const STYLES = 'manual.css'

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')

const hrefOf = (from: string, to: string): string => `href="${linkFrom(from, addressOf(to))}"`

/** The page that lists those of a folder: `locks.md` for `locks/redlock.md`. */
const parentOf = (path: string): string => `${posix.dirname(path)}.md`

const barOf = (path: string): string => {
  const site = linkFrom(path, '..')
  return `<header>
<a class="brand" ${hrefOf(path, README)}>locksim</a>
<nav aria-label="Site">
<a ${hrefOf(path, CONTENTS)}>Manual</a>
<a href="${site}/">Playground</a>
<a href="${site}/locks.html">Table of locks</a>
</nav>
</header>`
}

/** Only the section of the page is open. */
const sidebarOf = (path: string, { front, sections }: Contents): string => {
  const isCurrent = (entry: Entry): boolean => [path, parentOf(path)].includes(entry.path)
  const itemOf = (entry: Entry): string => {
    const mark = isCurrent(entry) ? ` aria-current="${entry.path === path ? 'page' : 'true'}"` : ''
    return `<li><a ${hrefOf(path, entry.path)}${mark}>${escaped(entry.title)}</a></li>`
  }
  const listOf = (entries: readonly Entry[]): string => `<ul>${entries.map(itemOf).join('\n')}</ul>`
  const parts = sections.map(
    ({ title, entries }) =>
      `<details${entries.some(isCurrent) ? ' open' : ''}><summary>${escaped(title)}</summary>${listOf(entries)}</details>`,
  )
  return `<nav class="sidebar" aria-label="Manual">${[listOf(front), ...parts].join('\n')}</nav>`
}

/** A page that is not in the table of contents only leads up to its parent. */
const neighboursOf = (path: string, { front, sections }: Contents): string => {
  const order = [...front, ...sections.flatMap(({ entries }) => entries)]
  const link = (kind: string, label: string, entry: Entry | undefined): string =>
    entry === undefined
      ? ''
      : `<a rel="${kind}" ${hrefOf(path, entry.path)}><small>${label}</small> ${escaped(entry.title)}</a>`
  const index = order.findIndex((entry) => entry.path === path)
  const parent = order.find((entry) => entry.path === parentOf(path))
  const links =
    index === -1
      ? link('up', 'Up', parent)
      : link('prev', 'Previous', order[index - 1]) + link('next', 'Next', order[index + 1])
  return links && `<nav class="neighbours" aria-label="Reading order">${links}</nav>`
}

/** The whole web page. The sidebar comes last, so that a phone and a screen reader start with the text. */
export const framed = (article: string, { path, title }: Entry, contents: Contents): string =>
  `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'self'; img-src 'self' data:">
<meta name="referrer" content="no-referrer">
<link rel="icon" href="data:,">
<title>${escaped(title.includes('locksim') ? title : `${title} · locksim`)}</title>
<link rel="stylesheet" href="${linkFrom(path, STYLES)}">
</head>
<body>
${barOf(path)}
<main>
${article}${neighboursOf(path, contents)}
</main>
${sidebarOf(path, contents)}
</body>
</html>
`
