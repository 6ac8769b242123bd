/** `npm run shrinking`: shrinks 500 plans of many locks, and writes the table. */

import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { shrinkingMarkdown } from './shrinking-markdown.ts'
import type { ShrunkCase } from './shrinking-markdown.ts'
import { shrunkCases } from './shrunk-cases.ts'

const FILE = fileURLToPath(new URL('../../docs/reference/shrinking.md', import.meta.url))
const PLANS_BY_DEFAULT = 500

const main = (count: number): void => {
  const cases: ShrunkCase[] = []
  for (const one of shrunkCases()) {
    cases.push(one)
    if (cases.length % 50 === 0) console.log(`${cases.length} plans shrunk`)
    if (cases.length === count) break
  }
  const text = shrinkingMarkdown(cases)
  writeFileSync(FILE, text)
  console.log(text)
}

const given = process.argv[2]
main(given === undefined ? PLANS_BY_DEFAULT : Number(given))
