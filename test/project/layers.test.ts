/** The layers of the code: which folders may import which others. See docs/project/architecture.md. */

import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'

const ROOT = join(import.meta.dirname, '../..')

/** The folders of `runs` with their parts. Each may import only those before it. */
const RUNS = {
  engine: ['plan', 'endings', 'workloads', 'run', 'requests', 'runner'],
  plans: ['scenarios', 'published', 'table', 'random', 'systematic'],
  explain: ['shrink', 'diagnosis', 'examine', 'answer', 'story'],
  files: [],
  'user-code': ['traps', 'modules', 'load', 'threads'],
  commands: ['fuzz', 'matrix', 'diff', 'check', 'limit', 'play', 'new'],
  'real-code': ['node', 'adapter', 'index.ts', 'dump', 'new'],
  output: [],
  api: [],
}

const LAYERS = [
  ...['sim/kernel', 'sim/services', 'sim/world', 'sim/faults', 'sim', 'sim/wire'],
  ...['algorithms', 'checkers'],
  ...Object.entries(RUNS).flatMap(([folder, parts]) =>
    parts.length === 0 ? `runs/${folder}` : parts.map((part) => `runs/${folder}/${part}`),
  ),
  'bin',
]

/** The folders for real code. The testbed is everything else, and works without them. */
const REAL_CODE = /^(?:runs\/real-code|sim\/wire)\//

/** The only places where the testbed names those folders. */
const DOORS = [
  'bin/commands/new.ts loads runs/real-code/dump/make-dump.ts',
  'bin/commands/new.ts loads runs/real-code/new/create-real.ts',
  'runs/user-code/load/door.ts loads runs/real-code/index.ts',
  'runs/user-code/load/node-host.ts loads sim/wire/redis-wire.ts',
  'runs/user-code/load/node-host.ts loads sim/wire/sql-wire.ts',
  // These are bundled into one file each, so they cannot load anything later.
  'runs/api/core-with-sql.ts imports sim/wire/sql-wire.ts',
  'runs/api/core.ts imports sim/wire/redis-wire.ts',
  'runs/output/pages/play/worker.ts imports sim/wire/redis-wire.ts',
]

/** What only prints an answer. */
const REPORTS = [
  ...['ci', 'html', 'json', 'markdown', 'text'].map((format) => `runs/output/${format}/`),
  'runs/explain/story/picture/',
  'runs/output/pages/report.tsx',
  'runs/output/pages/campaign/',
  'runs/api/vitest/failure-texts.ts',
]

/** Further forbidden imports. */
const FORBIDDEN: readonly (readonly [from: string, to: string, why: string])[] = [
  ['checkers', 'algorithms', 'a checker that knows the lock would forgive it'],
]

/** Packages, with the only layers that may import them. */
const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  'seedrandom/lib/alea.js': ['sim/kernel'],
  chalk: ['bin'],
  commander: ['bin'],
}

interface Import {
  readonly file: string
  readonly target: string
  readonly isType: boolean
  /** Whether the target is only loaded when it is needed. */
  readonly isLazy: boolean
}

const IMPORT =
  /^(?:import|export)(?<type> type)?\s[^'"]*?from '(?<from>[^']+)'|^import '(?<bare>[^']+)'|\bimport\('(?<dynamic>[^']+)'\)|\bnew URL\(\s*'(?<url>\.[^']+)\.js'/gm

const { imports: ALIASES } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))

const importsOf = (file: string): readonly Import[] =>
  [...readFileSync(join(ROOT, file), 'utf8').matchAll(IMPORT)].map(({ groups = {} }) => {
    const lazy = groups['url'] === undefined ? groups['dynamic'] : `${groups['url']}.ts`
    const named = groups['from'] ?? groups['bare'] ?? lazy ?? ''
    const target = named.startsWith('.')
      ? join(dirname(file), named)
      : named.startsWith('#')
        ? join(ALIASES[named]['locksim-source'])
        : named
    return {
      file,
      target: target.replaceAll('\\', '/'),
      isType: groups['type'] !== undefined,
      isLazy: lazy !== undefined,
    }
  })

const files = ['sim', 'algorithms', 'checkers', 'runs', 'bin'].flatMap((folder) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .filter((path) => /(?<!\.test)\.tsx?$/.test(path)),
)
const imports = files.flatMap(importsOf)

/** The layer of a file: the narrowest that contains it; -1 for packages. */
const layerOf = (path: string): number => {
  const places = LAYERS.filter((layer) => path === layer || path.startsWith(`${layer}/`))
  return LAYERS.indexOf(places.toSorted((one, other) => other.length - one.length)[0] as never)
}
const described = ({ file, target, isLazy }: Import): string =>
  `${file} ${isLazy ? 'loads' : 'imports'} ${target}`

describe('the layers', () => {
  it('contain every file', () => {
    expect(files.length).toBeGreaterThan(400)
    expect(files.filter((file) => layerOf(file) === -1)).toEqual([])
  })

  it('are imported only from layers below them', () => {
    const upward = imports.filter(({ file, target }) => layerOf(target) > layerOf(file))
    expect(upward.map(described).filter((one) => !DOORS.includes(one))).toEqual([])
  })

  it('keep real code out of the testbed, apart from its doors', () => {
    const crossing = imports.filter(
      ({ file, target }) => !REAL_CODE.test(file) && REAL_CODE.test(target),
    )
    expect(crossing.map(described).toSorted()).toEqual(DOORS.toSorted())
  })

  it.each(FORBIDDEN)('%s never import %s: %s', (from, to) => {
    const found = imports.filter(
      ({ file, target }) => file.startsWith(`${from}/`) && target.startsWith(`${to}/`),
    )
    expect(found.map(described)).toEqual([])
  })

  it('keep reports from running simulations and drawing plans, through any chain of imports', () => {
    /** Each file that can reach an engine, with the way there. */
    const ways = new Map(
      ['runs/engine/run/run-plan.ts', 'runs/plans/random/draw.ts'].map((one) => [one, one]),
    )
    for (const [reached, way] of ways) {
      for (const { file, target, isType } of imports) {
        if (target === reached && !isType && !ways.has(file)) ways.set(file, `${file} → ${way}`)
      }
    }
    expect(ways.has('bin/main.ts')).toBe(true)
    for (const report of REPORTS) {
      const own = files.filter((file) => file.startsWith(report))
      expect(own).not.toEqual([])
      expect(own.flatMap((file) => ways.get(file) ?? [])).toEqual([])
    }
  })

  it('let checkers import only types from the simulator', () => {
    const found = imports.filter(
      ({ file, target, isType }) =>
        file.startsWith('checkers/') && target.startsWith('sim/') && !isType,
    )
    expect(found.map(described)).toEqual([])
  })

  it.each(Object.entries(PACKAGES))('allow %s only in %s', (name, layers) => {
    const found = imports.filter(
      ({ file, target }) =>
        target === name && !layers.some((layer) => file.startsWith(`${layer}/`)),
    )
    expect(imports.some(({ target }) => target === name)).toBe(true)
    expect(found.map(described)).toEqual([])
  })
})

describe('the folders', () => {
  const entriesOf = (folder: string): readonly string[] =>
    readdirSync(join(ROOT, folder)).filter((name) => !name.startsWith('.'))

  it.each(['runs', 'test'])('of %s each have a line in docs/project/architecture.md', (top) => {
    const page = readFileSync(join(ROOT, 'docs/project/architecture.md'), 'utf8')
    expect(entriesOf(top).filter((name) => !page.includes(`| \`${top}/${name}\``))).toEqual([])
  })
})

describe('in runs and bin', () => {
  const isOurs = (file: string): boolean => /^(?:runs|bin)\//.test(file)
  const repeated = (names: readonly string[]): readonly string[] =>
    names.filter((name, index) => names.indexOf(name) !== index)

  it('no two exported types have the same name', () => {
    const names = files
      .filter(isOurs)
      .flatMap((file) =>
        [
          ...readFileSync(join(ROOT, file), 'utf8').matchAll(
            /^export (?:interface|type|class) (\w+)/gm,
          ),
        ].map(([, name = '']) => name),
      )
    expect(names.length).toBeGreaterThan(200)
    expect(repeated(names)).toEqual([])
  })
})
