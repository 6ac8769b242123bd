/** Does in a separate project what the blocks marked `outside` tell readers to do. UPDATE=1 rewrites the excerpts. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { blocksOf } from './markdown.ts'
import type { Block } from './markdown.ts'
import { outsideProject } from './outside-project.ts'
import type { OutsideProject } from './outside-project.ts'
import { commandsOf, edit, excerpt, withTexts } from './page-blocks.ts'

const ROOT = join(import.meta.dirname, '../../..')
const UPDATE = process.env['UPDATE'] === '1'

const textOf = (page: string): string => readFileSync(join(ROOT, page), 'utf8')

const headingsIn = (text: string): readonly string[] => text.match(/(?<=^## ).*/gm) ?? []

/** The blocks marked `outside`, each with the heading of its section. */
const outsideBlocks = (text: string) =>
  blocksOf(text)
    .filter(({ marks }) => marks.has('outside'))
    .map((block) => ({ block, heading: headingsIn(text.slice(0, block.start)).at(-1) ?? '' }))

/** The headings of those sections of a page that have such blocks. */
export const sectionsOf = (page: string): ReadonlySet<string> =>
  new Set(outsideBlocks(textOf(page)).map(({ heading }) => heading))

/** A Git repository in which locksim and these packages are installed. */
export const readersProject = (packages: readonly string[]): OutsideProject => {
  const project = outsideProject(packages)
  const dependencies = Object.fromEntries(packages.map((name) => [name, '*']))
  const devDependencies = { locksim: 'file:locksim.tgz' }
  project.write('package.json', JSON.stringify({ dependencies, devDependencies }))
  project.exec('git', 'init')
  project.exec('git', 'config', 'user.name', 'reader')
  project.exec('git', 'config', 'user.email', 'reader@example.org')
  return project
}

/** Runs the commands of a block, and returns the output of the last one. */
const runCommands = (project: OutsideProject, block: Block): string => {
  let output = ''
  for (const { command, code } of commandsOf(block)) {
    // Tests have no network, so the packages must be there already.
    const { status, out, err } = project.shell(command.replace(/^npm install /, 'npm explain '))
    expect({ command, status }, `${out}${err}`).toEqual({ command, status: code })
    output = out
  }
  return output
}

const linesOf = (code: string): readonly string[] => code.match(/\S.*/g) ?? []

/** Follows one section of a page. Besides `output`, `edit` and `file`, a block may have the mark `quote`: its lines are in that file. */
export const expectToWork = (project: OutsideProject, page: string, heading: string): void => {
  const text = textOf(page)
  const blocks = outsideBlocks(text).flatMap((one) => (one.heading === heading ? one.block : []))
  expect(blocks).not.toEqual([])
  const excerpts = new Map<Block, string>()
  let output = ''
  for (const block of blocks) {
    const [mark, value = ''] = [...block.marks].at(-1) ?? []
    if (block.language === 'sh') output = runCommands(project, block)
    else if (mark === 'output') excerpts.set(block, excerpt(output, value))
    else if (mark === 'edit') edit(join(project.folder, value), block.text)
    else if (mark === 'file') project.write(value, block.text)
    else if (mark === 'quote') {
      const source = linesOf(readFileSync(join(project.folder, value), 'utf8'))
      expect([...source, '// …']).toEqual(expect.arrayContaining([...linesOf(block.text)]))
    } else throw new Error(`${page}:${block.line}: no mark says how to test this block`)
  }
  const current = withTexts(text, excerpts)
  if (UPDATE) writeFileSync(join(ROOT, page), current)
  expect(textOf(page)).toBe(current)
}
