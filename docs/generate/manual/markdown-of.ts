/** Any file or folder of the repository as a page in Markdown, so that every link of the manual has a target on the site. */

import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, posix } from 'node:path'
import { code } from '../markdown.ts'

/** The fields at the top of the page for coding agents. */
const FRONT_MATTER = /^---\n[^]*?\n---\n/

const listOf = (path: string, names: readonly string[]): string =>
  names.map((name) => `- [${code(name)}](${posix.basename(path)}/${name})`).join('\n')

/** The fence is longer than any in the text. */
const fenced = (text: string): string => {
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1)
  return `${fence}\n${text.trimEnd()}\n${fence}`
}

/** A page is its own text, a folder is a list of links, and any other file is one block of code. */
export const markdownOf = (root: string, path: string): string => {
  const file = join(root, path)
  if (statSync(file).isDirectory()) return `# ${code(path)}\n\n${listOf(path, readdirSync(file))}`
  const text = readFileSync(file, 'utf8')
  return path.endsWith('.md')
    ? text.replace(FRONT_MATTER, '')
    : `# ${code(path)}\n\n${fenced(text)}`
}
