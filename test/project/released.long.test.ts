/** The checks of earlier releases find what would break the programs and files of their users. */

import { execFile } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'

const ROOT = join(import.meta.dirname, '../..')
const RELEASES = join(import.meta.dirname, '../released')

const check = (release: string, checkout: string, ...options: readonly string[]) =>
  new Promise<string>((resolve) => {
    const words = [join(RELEASES, release, 'check.mjs'), checkout, ...options]
    execFile(process.execPath, words, (_error, out, err) => resolve(out + err))
  })

/** A change of the built package that breaks what users have. */
interface Break {
  readonly what: string
  /** A piece of the compiled code, and what replaces it. */
  readonly find: RegExp
  readonly replace: string
  /** The release whose users notice it, and the part of its check that shows it. */
  readonly release: string
  readonly part: string
}

const SILENT: readonly Break[] = [
  {
    what: 'a seed draws another plan',
    find: /"plan-of-due-times"/,
    replace: '"due-times"',
    release: 'd63b989f',
    part: 'seeds',
  },
  {
    what: 'a corrected default changes again',
    find: /(?<call>sdkAttempts: \S+\()4,/,
    replace: '$<call>5,',
    release: 'c393ce7e',
    part: 'files',
  },
  {
    what: 'verdicts lose a field',
    find: /promise: checker\.guarantee,/,
    replace: '',
    release: '7df8c2d',
    part: 'library',
  },
  {
    what: 'an option is ignored',
    find: /\{ promise: guarantee, \.\.\.rest \} = options;/,
    replace: '{ promise: _ignored, guarantee, ...rest } = options;',
    release: '7df8c2d',
    part: 'library',
  },
  {
    what: 'claims decide nothing',
    find: /promise \?\? rest\.guarantee/,
    replace: 'rest.guarantee',
    release: '7df8c2d',
    part: 'library',
  },
  {
    what: 'a field of JSON has another name',
    find: /tookEffect: run\.landed,(?=\s+plan,)/,
    replace: 'struck: run.landed,',
    release: 'c393ce7e',
    part: 'run redlock --scenario gc-pause',
  },
  {
    what: 'a plan has another default',
    find: /thinkMs: optional\(\S+ 50\)/,
    replace: 'thinkMs: optional(number(), 60)',
    release: 'c393ce7e',
    part: 'files',
  },
]

const LOUD: readonly Break[] = [
  {
    what: 'traces have a new format without a migration',
    find: /TRACE_FORMAT = "locksim-trace\/2"/,
    replace: 'TRACE_FORMAT = "locksim-trace/3"',
    release: 'c393ce7e',
    part: 'files',
  },
  {
    what: 'the migration of counterexamples is gone',
    find: /"locksim-counterexample\/1": /,
    replace: '"locksim-counterexample/0": ',
    release: '7df8c2d',
    part: 'files',
  },
  {
    what: 'the library lacks a function',
    find: /^(export const \{ InputError.*)sparsePlan, /m,
    replace: '$1',
    release: 'c393ce7e',
    part: 'library',
  },
  {
    what: 'a command lacks an option',
    find: /"--per-process <n>"/,
    replace: '"--together <n>"',
    release: 'c393ce7e',
    part: 'surface',
  },
  {
    what: 'a matcher has another name',
    find: /(toHold,\s+)toHaveHeld,/,
    replace: '$1toHaveKept: toHaveHeld,',
    release: 'c393ce7e',
    part: 'matchers',
  },
]

const folder = mkdtempSync(join(tmpdir(), 'locksim-breaks-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** A copy of the package with one change in its compiled code. */
const broken = ({ what, find, replace }: Break): string => {
  const copy = join(folder, what.replaceAll(' ', '-'))
  mkdirSync(copy)
  for (const part of ['bin/locksim.js', 'dist/bundle', 'package.json', 'docs']) {
    cpSync(join(ROOT, part), join(copy, part), { recursive: true })
  }
  symlinkSync(join(ROOT, 'node_modules'), join(copy, 'node_modules'), 'junction')
  const bundle = join(copy, 'dist/bundle')
  const files = readdirSync(bundle).filter((name) => /\.c?js$/.test(name) && name !== 'core.js')
  const changed = files.filter((name) => {
    const path = join(bundle, name)
    const text = readFileSync(path, 'utf8')
    if (find.test(text)) writeFileSync(path, text.replace(find, replace))
    return find.test(text)
  })
  expect(changed).toHaveLength(1)
  return copy
}

describe('a planted break is found', () => {
  it.each([...SILENT, ...LOUD])('$what', async (one) => {
    const output = await check(one.release, broken(one), '--only', one.part)
    expect(output).toMatch(/^BROKEN /m)
    expect(output).toMatch(/^\d+ broke\n$/m)
  })
})
