/** Checks the documentation: runs its commands, reads its plans, follows its links. UPDATE=1 rewrites the generated parts. */

import { execFileSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, posix, relative } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { FACT_KINDS } from '#sim'
import { resolvePlan } from '../../../runs/engine/run/resolve-plan.ts'
import { asProject } from '../../support/helpers/as-project.ts'
import { onAPage } from '../../support/helpers/on-a-page.ts'
import { program } from '../../../bin/program.ts'
import { redisCounted } from '../../examples/redis-counted.ts'
import {
  anchorsOf,
  blocksOf,
  inlineCommandsOf,
  linksOf,
  pages,
} from '../../support/helpers/markdown.ts'
import type { Block } from '../../support/helpers/markdown.ts'
import { commandsOf, edit, excerpt, withTexts } from '../../support/helpers/page-blocks.ts'
import { referencePages } from '../reference/reference.ts'
import { tableExcerpt } from '../../support/helpers/table-excerpt.ts'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { installCommands } from '../../../runs/commands/new/install.ts'
import { run } from '../../../runs/engine/runner/runner.ts'

const ROOT = join(import.meta.dirname, '../../..')
const UPDATE = process.env['UPDATE'] === '1'
const folder = mkdtempSync(join(tmpdir(), 'locksim-docs-'))
asProject(folder)
afterAll(() => rmSync(folder, { recursive: true, force: true }))
// A project with all packages that the pages use.
writeFileSync(
  join(folder, 'package.json'),
  '{ "devDependencies": { "locksim": "*", "vitest": "*" } }',
)

const textOf = (path: string): string => readFileSync(join(ROOT, path), 'utf8').replaceAll('\r', '')

const wordsOf = (line: string): string[] =>
  [...line.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? '')

/** Files of the repository keep their paths; all others are in a folder of the test. */
const placeOf = (file: string): string =>
  file.startsWith('test/') ? join(ROOT, file) : join(folder, file)

/** Runs one command. */
const locksim = async (line: string): Promise<{ code: number; out: string }> => {
  let out = ''
  const put = (text: string): void => void (out += text)
  const words = wordsOf(line).map((word) =>
    /\.(jsonl?|ts|html)$/.test(word) ? placeOf(word) : word,
  )
  if (words[0] === 'new') words.push('--dir', folder)
  // Readers of docs/project/adding-a-lock.md have registered the lock that the command names.
  const added: AnyAlgorithm[] = line.includes(redisCounted.name) ? [redisCounted] : []
  const registry = algorithms as AnyAlgorithm[]
  registry.push(...added)
  try {
    const { code } = await onAPage((io) => program(words, io), {
      out: put,
      err: put,
      // A server runs until it is interrupted.
      ...(words[0] === 'play' ? { interrupt: () => AbortSignal.abort() } : {}),
    })
    const here = `${relative(process.cwd(), folder)}/`
    // Readers are in that folder already.
    const shown = out.replace(/^ +cd .*\n/m, '')
    return { code, out: shown.replaceAll(here, './').replaceAll(`${folder}/`, '') }
  } finally {
    registry.length -= added.length
  }
}

/** Runs Git in the folder of the readers. */
const git = (words: readonly string[]): void => {
  const identity = ['-c', 'user.name=reader', '-c', 'user.email=reader@example.org']
  execFileSync('git', [...identity, ...words], { cwd: folder, stdio: 'ignore' })
}

/** Runs an example once, and returns its output. */
const outputOf = async (example: () => Promise<unknown>): Promise<string> => {
  let said = ''
  const log = console.log
  console.log = (...words: unknown[]) => void (said += `${words.join(' ')}\n`)
  try {
    await example()
  } finally {
    console.log = log
  }
  return said
}

const { scripts } = JSON.parse(textOf('package.json')) as { scripts: Record<string, string> }

/** Commands of other programs that the pages may contain. They are not run. */
const isKnown = (command: string): boolean =>
  /^(npm ci|npm test|git clone \S+|cd \S+|\.ci\/run|node .*dist\/bench\/index\.js.*)$/.test(
    command,
  ) || Object.keys(scripts).some((name) => `${command} `.startsWith(`npm run ${name} `))

/** An example as a page shows it: without its first line, and a new built-in lock with the imports that it has in `algorithms/`. */
const asShown = (source: string): string =>
  source
    .replace(/^\/\*\* The example of .* \*\/\n\n/, '')
    .replace(/^(import .* from '\.\/[\w-]+)\.ts'$/gm, "$1.mjs'")
    .replace(
      /^(import \{ (?:duration|count|flag|oneOf).*) '#algorithms'$/gm,
      "$1 '../parameters.ts'",
    )
    .replace(
      "import { redisOwners } from '#algorithms'",
      "import { redisOwners } from '../holders.ts'",
    )
    .replaceAll("'#algorithms'", "'../algorithm.ts'")

/** Checks everything on a page. Returns the problems, and the text of the page with current outputs. */
const follow = async (path: string): Promise<{ problems: string[]; text: string }> => {
  const page = textOf(path)
  const problems: string[] = []
  const changes = new Map<Block, string>()
  let lastOutput = ''

  const generated = (block: Block, text: string): void => {
    if (block.text === text) return
    changes.set(block, text)
    if (!UPDATE) problems.push(`${path}:${block.line}: expected\n${text}`)
  }
  const runLine = async (line: string, where: string, expectedCode: number): Promise<void> => {
    for (const command of line.split('&&').map((part) => part.trim())) {
      const example = /^node (\S+)\.mjs$/.exec(command)?.[1]
      if (example !== undefined) {
        lastOutput = await outputOf(() => import(`../../examples/${example}.ts`))
        continue
      }
      const [, original, copy] = /^cp (\S+) (\S+)$/.exec(command) ?? []
      if (original !== undefined && copy !== undefined) {
        copyFileSync(join(folder, original), join(folder, copy))
        continue
      }
      if (/^git (?:init|add|commit)\b/.test(command)) {
        git(wordsOf(command).slice(1))
        continue
      }
      const ours = /^(?:npx )?locksim (.*)$/.exec(command)
      if (ours === null) {
        if (!isKnown(command)) problems.push(`${where}: what is "${command}"?`)
        continue
      }
      const { code, out } = await locksim(ours[1] ?? '')
      lastOutput = out
      if (code !== expectedCode) {
        problems.push(
          `${where}: "${command}" exits with ${code}, not ${expectedCode}:\n${out.slice(-600)}`,
        )
      }
    }
  }
  const doShell = async (block: Block): Promise<void> => {
    for (const { command, code, line } of commandsOf(block))
      await runLine(command, `${path}:${line}`, code)
  }
  const doJson = (block: Block): void => {
    const value = JSON.parse(block.text) as unknown
    const file = block.marks.get('file')
    if (file !== undefined) writeFileSync(join(folder, file), block.text)
    const base = block.marks.get('faults')
    if (base !== undefined) {
      const plan = parsePlan({ format: 'locksim-plan/1', ...JSON.parse(base), faults: value })
      const { landed } = run(plan)
      expect(landed, `${path}:${block.line}: faults that struck`).toEqual(
        plan.faults.map((_, index) => index),
      )
    } else if (block.text.includes('"locksim-plan/1"')) {
      const plan = parsePlan(value)
      // The commands below it load a lock by its path.
      if (!plan.algorithm.startsWith('./')) resolvePlan(plan)
    }
  }

  for (const block of blocksOf(page)) {
    const { marks, language } = block
    // These need a separate project: see tutorials.long.test.ts and questions.long.test.ts.
    if (marks.has('outside') || marks.has('questions')) continue
    const [output, source, table] = ['output', 'source', 'table'].map((name) => marks.get(name))
    try {
      const isInstall = marks.has('install')
      if (isInstall) generated(block, `${installCommands().join('\n')}\n`)
      if (language === 'sh' && !isInstall) await doShell(block)
      if (language === 'json') doJson(block)
      if (language === 'diff') edit(join(folder, marks.get('edit') ?? ''), block.text)
      if (output !== undefined) generated(block, excerpt(lastOutput, output))
      if (source !== undefined) {
        const text = asShown(textOf(source))
        generated(block, text)
        // The commands below it use the file.
        if (language === 'ts') writeFileSync(join(folder, basename(source)), text)
      }
      if (table !== undefined) generated(block, tableExcerpt(table))
    } catch (error) {
      problems.push(
        `${path}:${block.line}: ${error instanceof Error ? error.message : String(error)}`,
      )
    }
  }
  for (const command of inlineCommandsOf(page)) {
    const { code, out } = await locksim(command)
    if (code === 2 || code === 3) problems.push(`${path}: "locksim ${command}":\n${out}`)
  }
  return { problems, text: withTexts(page, changes) }
}

/** Whether a link on a page leads to no file, or to no heading in it. */
const isBroken = (path: string, target: string): boolean => {
  if (/^https?:/.test(target)) return false
  const [file = '', anchor] = target.split('#')
  const found = file === '' ? path : join(dirname(path), file)
  if (!existsSync(join(ROOT, found))) return true
  return anchor !== undefined && !anchorsOf(textOf(found)).includes(anchor)
}

describe.each(pages(ROOT))('%s', (path) => {
  it('has commands, plans, examples and tables that are correct', async () => {
    const { problems, text } = await follow(path)
    if (UPDATE && text !== textOf(path)) writeFileSync(join(ROOT, path), text)
    expect(problems.join('\n')).toBe('')
  })

  it('has links that work', () => {
    expect(linksOf(textOf(path)).filter((target) => isBroken(path, target))).toEqual([])
  })

  it('contains no path of a developer’s machine', () => {
    expect(textOf(path)).not.toMatch(/(^|[\s"'`(])\/(home|Users|tmp|work|root)\//)
  })
})

describe('docs/reference', () => {
  it.each([...referencePages()])('%s is up to date', (name, generate) => {
    const text = generate()
    const path = join('docs/reference', name)
    if (UPDATE) {
      mkdirSync(join(ROOT, dirname(path)), { recursive: true })
      writeFileSync(join(ROOT, path), text)
    }
    expect(textOf(path)).toBe(text)
  })
})

describe('a new lock', () => {
  it('adds its own page to the reference and changes no other', () => {
    const registry = algorithms as AnyAlgorithm[]
    registry.push({ ...algorithmNamed('redis-set-px'), name: 'redis-new' })
    try {
      const changed = [...referencePages()].filter(([name, generate]) => {
        const path = join('docs/reference', name)
        return !existsSync(join(ROOT, path)) || generate() !== textOf(path)
      })
      expect(changed.map(([name]) => name)).toEqual(['locks/redis-new.md'])
    } finally {
      registry.pop()
    }
  })
})

describe('docs/reference/plan.md', () => {
  const page = textOf('docs/reference/plan.md')

  it('describes every field of a plan', () => {
    const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'no-lock' })
    const named = (value: object): string[] =>
      Object.entries(value).flatMap(([name, inner]) =>
        typeof inner === 'object' && inner !== null && !Array.isArray(inner)
          ? [name, ...named(inner)]
          : [name],
      )
    for (const name of [...named(plan), 'scenario', 'servers', 'offsetMs', 'driftPpm']) {
      expect(page).toMatch(new RegExp(`[\`.]${name}[\`.]`))
    }
  })
})

describe('docs/reference/output.md', () => {
  it('names every kind of fact', () => {
    const page = textOf('docs/reference/output.md')
    for (const kind of FACT_KINDS) expect(page).toContain(`| \`${kind}\` |`)
  })
})

describe('the pages that messages name', () => {
  it('exist, with their headings', () => {
    const sources = ['runs', 'bin'].flatMap((top) =>
      readdirSync(join(ROOT, top), { recursive: true, encoding: 'utf8' })
        .filter((path) => /(?<!\.test)\.tsx?$/.test(path))
        .map((path) => textOf(join(top, path))),
    )
    const named = sources.flatMap((text) => [
      ...text.matchAll(/(?:page: '|locksim\/docs\/)([\w/-]+\.md(?:#[\w-]+)?)/g),
    ])
    expect(named.length).toBeGreaterThan(3)
    const targets = named.map(([, target = '']) => target)
    expect(targets.filter((target) => isBroken('docs/README.md', target))).toEqual([])
  })
})

describe('the table of contents', () => {
  it('lists every page, except those of single locks and services, which are one click further', () => {
    const all = pages(ROOT)
    const linkedFrom = (path: string): readonly string[] =>
      linksOf(textOf(path))
        .map((target) => posix.join(dirname(path), target.replace(/#.*/, '')))
        .filter((target) => all.includes(target))
    const listed = linkedFrom('docs/README.md')
    const further = listed.flatMap(linkedFrom).filter((path) => /\/(locks|services)\//.test(path))
    const reached = new Set(['README.md', 'docs/README.md', ...listed, ...further])
    expect(all.filter((path) => !reached.has(path))).toEqual([])
  })
})
