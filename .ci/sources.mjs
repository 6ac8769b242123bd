/** Which sources `dist/` was built from. Contents are compared, because Git and editors change the times of files. */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'

/** The files and folders that the build reads. Vitest loads the rest of `test/` as it is, so a change there needs no build. */
const SOURCES = [
  ...['sim', 'algorithms', 'checkers', 'runs', 'bin', 'bench', 'docs/generate', 'docs/table'],
  ...['test/answers/mutants', 'test/answers/drawn-mutants', 'test/commands/searches/same-hash'],
  ...['package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'],
  ...['rolldown.config.js', '.ci/build.mjs', '.ci/bundle.mjs', '.ci/declarations.mjs'],
  '.ci/commonjs.mjs',
]
const MARK = 'dist/sources.sha256'

/** Editors keep hidden files beside the sources. */
const isSource = (name) => !name.startsWith('.') && !name.endsWith('.test.ts')

const filesIn = (path) =>
  statSync(path).isDirectory()
    ? readdirSync(path)
        .filter(isSource)
        .toSorted()
        .flatMap((name) => filesIn(`${path}/${name}`))
    : [path]

/** A digest of the names and contents of all sources in the current folder. */
export const digestOfSources = () => {
  const hash = createHash('sha256')
  for (const path of SOURCES.filter(existsSync).flatMap(filesIn)) {
    hash.update(`${path}\0`).update(readFileSync(path)).update('\0')
  }
  return hash.digest('hex')
}

export const isBuiltFrom = (digest) => existsSync(MARK) && readFileSync(MARK, 'utf8') === digest

export const markBuiltFrom = (digest) => writeFileSync(MARK, digest)
