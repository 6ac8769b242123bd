/** The package as it is published: packed, installed into an empty project, and used there. */

import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { linksOf } from '../support/helpers/markdown.ts'
import { outsideProject } from '../support/helpers/outside-project.ts'
import type { OutsideProject } from '../support/helpers/outside-project.ts'

const MY_LOCK = readFileSync(join(import.meta.dirname, '../examples/my-lock.ts'), 'utf8')
const MY_TEST = readFileSync(join(import.meta.dirname, '../examples/my-lock.test.ts'), 'utf8')

/** Locks with functions of their own, whose parameters and results have types of the library. */
const TYPED = ['renewing-lock.ts', 'sql-lease.ts']

const HASH = `run(parsePlan({ format: 'locksim-plan/1', algorithm: 'redlock', seed: 1 })).hash`

/** The links from the pages of the package to its files. */
const linksIn = ({ folder, packed }: OutsideProject) =>
  packed
    .filter(({ path }) => path.endsWith('.md'))
    .flatMap(({ path: page }) =>
      linksOf(readFileSync(join(folder, 'node_modules/locksim', page), 'utf8'))
        .filter((link) => !/^(?:https?:|#)/.test(link))
        .map((link) => ({ page, target: posix.join(page, '..', link.replace(/#.*/, '')) })),
    )

describe('the package', () => {
  let project: OutsideProject
  beforeAll(() => {
    project = outsideProject()
    project.write('my-lock.ts', MY_LOCK)
    project.write('my-lock.test.ts', MY_TEST)
    for (const name of TYPED) {
      project.write(name, readFileSync(join(import.meta.dirname, '../examples', name), 'utf8'))
    }
  })
  afterAll(() => project.remove())

  it('contains the required files and no others', () => {
    const paths = project.packed.map(({ path }) => path)
    const schema = 'docs/schemas/plan.schema.json'
    for (const path of [
      'LICENSE',
      'README.md',
      'CHANGELOG.md',
      'docs/start/test-your-code.md',
      schema,
    ]) {
      expect(paths).toContain(path)
    }
    const built = paths.filter((path) => path.startsWith('dist/'))
    expect(built.filter((path) => /\.test\.|\/(bench|test)\/|[^d]\.ts$/.test(path))).toEqual([])
    const code = built.filter((path) => /\.c?js$/.test(path))
    expect(code.filter((path) => !path.startsWith('dist/bundle/'))).toEqual([])
    expect(code).toContain('dist/bundle/library.js')
  })

  it('contains no test of its own, and only sources of locks or from folders that its pages link to', () => {
    const paths = project.packed.map(({ path }) => path)
    expect(paths.filter((path) => path.includes('.test.'))).toEqual([
      'test/examples/my-lock.test.ts',
    ])
    const linked = linksIn(project).map(({ target }) => posix.dirname(target))
    const sources = paths.filter((path) => /^(?!dist\/|algorithms\/).*\.tsx?$/.test(path))
    expect(sources.filter((path) => !linked.includes(posix.dirname(path)))).toEqual([])
  })

  it('has the licences of what it bundles, also in the pages that people pass on', () => {
    const textOf = (path: string) =>
      readFileSync(join(project.folder, 'node_modules/locksim', path), 'utf8')
    const noticesIn = (start: string) =>
      project.packed
        .filter(({ path }) => path.startsWith(`dist/bundle/${start}`))
        .flatMap(({ path }) => textOf(path).match(/\w+(?= [\d.]+\n\n[^]{0,99}Copyright)/g) ?? [])
    expect(noticesIn('view/report.html')).toContain('preact')
    expect(noticesIn('site/assets')).toEqual(expect.arrayContaining(['preact', 'seedrandom']))
    expect(noticesIn('LICENCES.txt')).toEqual(expect.arrayContaining(['chalk', 'seedrandom']))
  })

  it('contains only the declarations that its exports lead to', () => {
    const paths = project.packed.map(({ path }) => path)
    expect(paths).toContain('dist/runs/engine/plan/plan.d.ts')
    expect(paths.filter((path) => path.startsWith('dist/bin/'))).toEqual([])
  })

  it('shows in a matrix what only a seed of its recorded table finds', () => {
    const words = 'locksim matrix redlock --under server-loss --seeds 1'.split(' ')
    const { status, out } = project.exec('npx', ...words)
    expect(out).toContain('too rare for 1 run')
    expect(status).toBe(1)
  })

  it('contains every file that its pages link to', () => {
    const home = join(project.folder, 'node_modules/locksim')
    const links = linksIn(project)
    expect(new Set(links.map(({ page }) => page)).size).toBeGreaterThan(50)
    const dead = links
      .filter(({ target }) => !existsSync(join(home, target)))
      .map(({ page, target }) => `${page} links to ${target}: add it to "files" in package.json`)
    expect(dead).toEqual([])
  })

  it('contains every file that its package.json names', () => {
    const home = join(project.folder, 'node_modules/locksim')
    const { bin, exports, imports } = JSON.parse(
      readFileSync(join(home, 'package.json'), 'utf8'),
    ) as {
      bin: Record<string, string>
      exports: Record<string, string | Record<string, string>>
      imports: Record<string, Record<string, string>>
    }
    const named = Object.values(exports).flatMap((entry) =>
      typeof entry === 'string' ? [entry] : [entry['types'], entry['default']],
    )
    // Only declarations still import these by name.
    named.push(...Object.values(imports).map(({ types }) => types))
    // A pattern names every file of its folder.
    const paths = [...named, ...Object.values(bin)].map((path) => String(path).replace(/\*$/, ''))
    expect(paths.length).toBeGreaterThan(10)
    expect(paths.filter((path) => !existsSync(join(home, path)))).toEqual([])
  })

  it('contains the schema of plans where programs and editors find it', () => {
    project.write(
      'schema.js',
      `import schema from 'locksim/schemas/plan.schema.json' with { type: 'json' }\nconsole.log(schema.title)\n`,
    )
    expect(project.exec('node', 'schema.js')).toMatchObject({
      status: 0,
      out: 'A plan of locksim\n',
    })
  })

  it('is used from JavaScript', () => {
    project.write('use.js', `import { parsePlan, run } from 'locksim'\nconsole.log(${HASH})\n`)
    expect(project.exec('node', 'use.js')).toMatchObject({ status: 0, err: '' })
    expect(project.exec('node', 'use.js').out).toMatch(/^[0-9a-f]{16}\n$/)
  })

  it('is used from CommonJS if Node supports it, otherwise Node explains how', () => {
    project.write(
      'use.cjs',
      `const { parsePlan, run } = require('locksim')\nconsole.log(${HASH})\n`,
    )
    const { status, out, err } = project.exec('node', 'use.cjs')
    const can = (process.features as { readonly require_module?: boolean }).require_module === true
    expect(status).toBe(can ? 0 : 1)
    expect(can ? out : err).toMatch(can ? /^[0-9a-f]{16}\n$/ : /dynamic import\(\)/)
  })

  it('is used from strict TypeScript, which also checks its declarations', () => {
    project.write('my-js-lock.js', `// @ts-check\n${MY_LOCK.replace(/^interface [^]*?^}$/gm, '')}`)
    for (const module of [['nodenext'], ['esnext', '--moduleResolution', 'bundler']]) {
      const { status, out } = project.tsc(
        // Declarations can only name types that the library exports.
        ...['--noEmit', '--declaration', '--strict'],
        ...['--exactOptionalPropertyTypes', '--noUncheckedIndexedAccess'],
        ...['--target', 'es2023', '--skipLibCheck', 'false', '--types', '', '--allowJs'],
        ...['--module', ...module, 'my-lock.ts', 'my-js-lock.js', ...TYPED],
      )
      expect(out).toBe('')
      expect(status).toBe(0)
    }
  })

  it('adds the types of its matchers to expect', () => {
    const options = ['--noEmit', '--strict', '--target', 'es2023', '--skipLibCheck', '--types', '']
    const check = (path: string) =>
      project.tsc(...options, '--module', 'nodenext', '--allowImportingTsExtensions', path)
    expect(check('my-lock.test.ts')).toMatchObject({ status: 0, out: '' })
    project.write('wrong.test.ts', MY_TEST.replace("'ownership'", "'ownrship'"))
    expect(check('wrong.test.ts').out).toContain(`Argument of type '"ownrship"'`)
  })

  it('has a command', () => {
    const { status, out } = project.exec(
      'npx',
      'locksim',
      'run',
      'redlock',
      '--scenario',
      'gc-pause',
    )
    expect(out).toMatch(/^✗ mutual exclusion +violated.*two clients worked at once/m)
    expect(status).toBe(1)
  })

  it('adds matchers to the vitest of the project', () => {
    expect(project.vitest('my-lock.test.ts')).toMatchObject({ status: 0 })
    project.write('red.test.ts', MY_TEST.replace(').not.toHold(', ').toHold('))
    const { status, out, err } = project.vitest('red.test.ts')
    expect(status).toBe(1)
    expect(`${out}${err}`).toMatch(/^Error: ✗ my-lock violates mutual exclusion: /m)
    // This works only if `locksim` and `locksim/vitest` are one copy.
    expect(`${out}${err}`).toMatch(
      /^show: +npx locksim (?:run \.\/my-lock\.ts --plan|replay \.locksim\/my-lock)/m,
    )
  })
})
