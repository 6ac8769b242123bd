/** One word for one thing, in what the program prints and in the manual. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { nodesIn, parseSource } from '../../../runs/files/syntax-tree.ts'
import { pages } from '../../support/helpers/markdown.ts'

const ROOT = join(import.meta.dirname, '../../..')

/** Each term with its replacement. Words that also have a right use, such as "decide" in a commit protocol, are left out. */
const RETIRED: readonly (readonly [RegExp, string])[] = [
  [/(?<=\w\s)mistakes?\b/i, 'defect'],
  [/\b(?:a|any|each|no|one|the|under|with|without)\s+troubles?\b/i, 'fault'],
  [/\bdrawn\s+(?:plan|run|fault)s?\b/i, 'random'],
  [/\bguarantees?\s+that\s+decides?\b/i, 'required guarantee'],
  [/\bthe\s+examination\b/i, 'the systematic runs'],
  [/\bfixed\s+runs?\b/i, 'systematic run'],
  [/\bwhole\s+numbers?\b/i, 'integer'],
  [/\blist\s+of\s+texts\b/i, 'list of strings'],
  [/\bbelongs?\s+into\b/i, 'belongs in'],
  [/\bfor\s+ever\b/i, 'forever'],
  [/--scenario\s+pause(?![\w-])/, '--scenario gc-pause'],
]

const ANY_RETIRED = new RegExp(RETIRED.map(([term]) => term.source).join('|'), 'i')

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8')

const retiredIn = (text: string, path: string): readonly string[] =>
  RETIRED.flatMap(([term, instead]) => {
    const [found] = term.exec(text) ?? []
    return found === undefined ? [] : `${path}: write "${instead}" for "${found}"`
  })

/** The same for the strings of a source. One without a space is a name or a path. */
const retiredInStrings = (source: string, path: string): readonly string[] => {
  // It would take seconds to parse every file. A comment that is not indented may be part of a template.
  if (!ANY_RETIRED.test(source.replace(/^ *\/?\*.*|^ +\/\/.*/gm, ''))) return []
  return nodesIn(parseSource(source, path))
    .flatMap((node) => {
      if (node.type === 'TemplateElement') return node.value.raw
      return node.type === 'StringLiteral' || node.type === 'JSXText' ? node.value : []
    })
    .filter((text) => text.includes(' '))
    .flatMap((text) => retiredIn(text, path))
}

describe('retired terms', () => {
  it('are found in strings, templates and elements, but not in names or comments', () => {
    const source = "const mistake = ['a mistake', `for ever`, <p>drawn runs</p>] // whole number"
    expect(retiredInStrings(source, 'a.tsx')).toEqual([
      'a.tsx: write "defect" for "mistake"',
      'a.tsx: write "forever" for "for ever"',
      'a.tsx: write "random" for "drawn runs"',
    ])
  })

  it.each(['algorithms', 'bin', 'checkers', 'runs', 'sim'])('are in no string of %s', (folder) => {
    const sources = readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => /(?<!\.test)\.tsx?$/.test(path))
      .map((path) => join(folder, path))
    expect(sources.flatMap((path) => retiredInStrings(read(path), path))).toEqual([])
  })

  it('are in no page', () => {
    const withoutPaths = (page: string): string => page.replace(/[\w/-]+\.ts\b/g, '')
    expect(pages(ROOT).flatMap((path) => retiredIn(withoutPaths(read(path)), path))).toEqual([])
  })
})
