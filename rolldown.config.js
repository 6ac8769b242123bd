// What the package runs: few files instead of hundreds, as most of the time of a short command goes into loading modules.
// `dist/` itself mirrors the folders, for tests, benchmarks and declarations.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { defineConfig } from 'rolldown'
import { commonJs } from './.ci/commonjs.mjs'
import { lockLineTableOf } from './dist/docs/generate/lock-lines.js'

const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'))
/** Development dependencies are bundled. So is valibot, which is installed only for its types: loading all of it takes longer than a run. For fast-check, see `commonJs`. */
const external = Object.keys(dependencies).filter(
  (name) => name !== 'valibot' && name !== 'fast-check',
)

/** On Windows, the ids of modules have backslashes. */
const slashed = (id) => id.replaceAll('\\', '/')

/**
 * The bundle of each module that the common commands load, because each further file takes time: `start` for all commands, `run` for
 * what that command adds, and `fuzz` for what campaigns add to that.
 */
const bundleOf = new Map()
const groupModules = {
  name: 'group-modules',
  buildEnd() {
    const ids = [...this.getModuleIds()]
    const loadedBy = (path, found = new Set()) => {
      const visit = (id) => {
        if (found.has(id)) return
        found.add(id)
        this.getModuleInfo(id)?.importedIds.forEach(visit)
      }
      ids.filter((id) => slashed(id).endsWith(path)).forEach(visit)
      return found
    }
    // Threads load the bundles, too, and must not load the command line or start it.
    const isOfProgram = (id) => /\/dist\/bin\/(main|program)\.js$/.test(slashed(id))
    for (const [name, path] of [
      ['start', 'bin/main.js'],
      ['version', 'runs/files/version.js'],
      ['run', 'bin/commands/run.js'],
      ['fuzz', 'bin/commands/fuzz.js'],
    ]) {
      for (const id of loadedBy(`/dist/${path}`)) {
        if (!bundleOf.has(id) && !isOfProgram(id)) bundleOf.set(id, name)
      }
    }
  },
}

const bundled = new Set()

const licenceOf = (folder) => {
  const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name))
  if (file !== undefined) return readFileSync(`${folder}/${file}`, 'utf8')
  const [, text] = readFileSync(`${folder}/README.md`, 'utf8').split(/^LICENSE.*\n/m)
  if (text === undefined) throw new Error(`${folder} has no licence that could be found`)
  return text
}

/** The licences of the packages that these modules belong to. */
const noticesFor = (ids) => {
  const folders = [...ids].flatMap(
    (id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(slashed(id)) ?? [],
  )
  return [...new Set(folders)]
    .toSorted((one, other) => one.localeCompare(other))
    .map((folder) => {
      const { name, version } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'))
      return `${name} ${version}\n\n${licenceOf(folder).trim()}\n`
    })
    .join('\n\n')
}

/** Writes the licences of all packages of which the bundles contain parts. */
export const licences = {
  name: 'licences',
  buildEnd() {
    for (const id of this.getModuleIds()) bundled.add(id)
  },
  writeBundle: () => writeFileSync('dist/bundle/LICENCES.txt', noticesFor(bundled)),
}

/** Pages are passed on without the package, so each of their scripts has the licences of what it contains. */
export const inlineLicences = {
  name: 'inline-licences',
  generateBundle(_options, bundle) {
    for (const chunk of Object.values(bundle)) {
      const notices = noticesFor(chunk.moduleIds ?? [])
      if (notices !== '') chunk.code += `\n/*! ${notices}*/\n`
    }
  },
}

/** So that reports can name the lines of the built-in locks, which users find in `algorithms/` of the package. */
const sourceMaps = {
  name: 'source-maps',
  load(id) {
    if (!/[\\/]dist[\\/]algorithms[\\/].+\.js$/.test(id)) return null
    return { code: readFileSync(id, 'utf8'), map: readFileSync(`${id}.map`, 'utf8') }
  },
}

/** Replaces the source maps by one small table for each bundle that has a built-in lock. */
const lockLines = {
  name: 'lock-lines',
  writeBundle({ dir }, bundle) {
    const table = {}
    for (const { fileName, map } of Object.values(bundle)) {
      if (map === undefined || map === null) continue
      rmSync(`${dir}/${fileName}.map`, { force: true })
      const own = lockLineTableOf(map)
      if (Object.keys(own).length > 0) table[fileName] = own
    }
    writeFileSync(`${dir}/lock-lines.json`, JSON.stringify(table))
  },
}

const node = defineConfig({
  input: {
    main: 'dist/bin/main.js',
    library: 'dist/runs/api/library.js',
    vitest: 'dist/runs/api/vitest/index.js',
    // What threads load, by the names of its exports.
    thread: 'dist/runs/user-code/threads/thread.js',
    'plans-task': 'dist/runs/user-code/threads/plans-task.js',
    'play-task': 'dist/runs/commands/play/play-task.js',
    'limit-task': 'dist/runs/commands/limit/limit-task.js',
    'module-task': 'dist/runs/real-code/new/module-task.js',
    'dump-child': 'dist/runs/real-code/dump/dump-child.js',
    workers: 'dist/runs/commands/fuzz/workers.js',
    schedule: 'dist/runs/commands/fuzz/schedule.js',
    'diff-tasks': 'dist/runs/commands/diff/diff-tasks.js',
    'check-lock': 'dist/runs/commands/check/check-lock.js',
    'inputs-task': 'dist/runs/commands/check/inputs-task.js',
    // What `node-host.ts` loads when a run first needs it.
    'redis-wire': 'dist/sim/wire/redis-wire.js',
    'sql-wire': 'dist/sim/wire/sql-wire.js',
    // For the tests of hostile modules, which start many threads.
    'dry-run': 'dist/runs/user-code/threads/dry-run.js',
    pool: 'dist/runs/user-code/threads/pool.js',
  },
  platform: 'node',
  external: (id) =>
    id === 'locksim' ||
    id === 'locksim/package.json' ||
    external.some((name) => id === name || id.startsWith(`${name}/`)),
  plugins: [commonJs, sourceMaps, groupModules, licences, lockLines],
  preserveEntrySignatures: 'allow-extension',
  // All in one folder, so that a file finds the threads beside itself wherever its code ends up.
  output: {
    dir: 'dist/bundle',
    format: 'cjs',
    strict: true,
    sourcemap: 'hidden',
    entryFileNames: '[name].cjs',
    chunkFileNames: '[name].cjs',
    // With one character beyond ASCII, V8 decodes a file slowly, and keeps two bytes for each.
    minify: {
      compress: false,
      mangle: false,
      codegen: { removeWhitespace: false, asciiOnly: true },
    },
    minifyInternalExports: false,
    // Names and lines stay, for the stacks in reports of bugs.
    comments: { legal: true, annotation: false, jsdoc: false },
    codeSplitting: {
      includeDependenciesRecursively: false,
      groups: [{ name: (id) => bundleOf.get(id) ?? null }],
    },
  },
})

/** It is loaded before the others, so it shares no file with them. */
const codeCache = defineConfig({
  input: 'dist/runs/files/code-cache.js',
  platform: 'node',
  output: { file: 'dist/bundle/code-cache.cjs', format: 'cjs', strict: true },
})

/** `locksim/core`: one file with everything it imports. */
const core = (name, entry) =>
  defineConfig({
    input: `dist/runs/api/${entry}.js`,
    platform: 'browser',
    plugins: [licences],
    optimization: { inlineConst: { mode: 'all', pass: 2 } },
    treeshake: { propertyReadSideEffects: false },
    output: {
      file: `dist/bundle/${name}.js`,
      format: 'esm',
      minify: true,
      comments: { legal: true, annotation: false, jsdoc: false },
    },
  })

/** The environment of simulated processes, evaluated in a realm of its own. Parts that few programs need have files of their own. */
const builtins = defineConfig({
  input: Object.fromEntries(
    [
      'index',
      'dns',
      'fetch',
      'fs',
      'http',
      'net',
      'prisma/engine',
      'stream',
      'tls',
      'web',
      'zlib',
    ].map((name) => [name, `dist/runs/real-code/node/builtins/${name}.js`]),
  ),
  platform: 'node',
  plugins: [licences],
  output: {
    dir: 'dist/bundle/builtins',
    format: 'cjs',
    // These modules change their realm when they are loaded. By default, shared chunks would run before all of an entry.
    strictExecutionOrder: true,
    entryFileNames: '[name].cjs',
    chunkFileNames: '[name]-[hash].cjs',
  },
})

export default [
  node,
  codeCache,
  core('core', 'core-with-sql'),
  core('core.browser', 'core'),
  builtins,
]
