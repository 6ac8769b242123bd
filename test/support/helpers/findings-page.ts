/** Reads `docs/project/findings.md`: each finding is a paragraph that begins in bold and names its plan. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** A page of the repository, with each paragraph on one line. */
export const unwrappedPage = (path: string): string =>
  readFileSync(join(import.meta.dirname, '../../..', path), 'utf8')
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.replace(/\s+/g, ' '))
    .join('\n')

/** All findings of the page. Those in models and the pitfalls of `pg` have no `packageName`. */
export const findingsOnPage = unwrappedPage('docs/project/findings.md')
  .split(/^## /m)
  .flatMap((section) =>
    section
      .split('\n')
      .filter((text) => text.startsWith('**'))
      .map((text) => ({
        packageName: /^`([^`]+)` \d/.exec(section)?.[1],
        plan: /Plan: `([\w-]+)`/.exec(text)?.[1],
        text,
      })),
  )
