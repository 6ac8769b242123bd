/** The checks of earlier releases find what would break the programs and files of their users. */

import { execFile } from 'node:child_process'
import {
  cpSync,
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
import { noShortcutsInFile } from '../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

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
  /** The line of that check about it. */
  readonly says: RegExp
}

const SILENT: readonly Break[] = [
  {
    what: 'a seed draws another plan',
    find: /"plan-of-due-times"/,
    replace: '"due-times"',
    release: 'd63b989f',
    part: 'seeds',
    says: /seeds: laravel-scheduler/,
  },
  {
    what: 'a corrected default changes again',
    find: /(?<call>sdkAttempts: \S+\()4,/,
    replace: '$<call>5,',
    release: 'c393ce7e',
    part: 'files',
    says: /dynamodb-lease, sdkAttempts/,
  },
  {
    what: 'verdicts lose a field',
    find: /promise: checker\.guarantee,/,
    replace: '',
    release: '7df8c2d',
    part: 'library',
    says: /verdicts\[\]\.promise/,
  },
  {
    what: 'an option is ignored',
    find: /\{ promise: guarantee, \.\.\.rest \} = options;/,
    replace: '{ promise: _ignored, guarantee, ...rest } = options;',
    release: '7df8c2d',
    part: 'library',
    says: /counterexampleOf\(\{ promise \}\)/,
  },
  {
    what: 'claims decide nothing',
    find: /promise \?\? rest\.guarantee/,
    replace: 'rest.guarantee',
    release: '7df8c2d',
    part: 'library',
    says: /a claimed promise no longer decides/,
  },
  {
    what: 'a field of JSON has another name',
    find: /tookEffect: run\.landed,(?=\s+plan,)/,
    replace: 'struck: run.landed,',
    release: 'c393ce7e',
    part: 'run redlock --scenario gc-pause',
    says: /"tookEffect" is gone/,
  },
  {
    what: 'a plan has another default',
    find: /(?<call>thinkMs: optional\(\S+) 50\)/,
    replace: '$<call> 60)',
    release: 'c393ce7e',
    part: 'files',
    says: /thinkMs/,
  },
]

const LOUD: readonly Break[] = [
  {
    what: 'traces have a new format without a migration',
    find: /TRACE_FORMAT = "locksim-trace\/2"/,
    replace: 'TRACE_FORMAT = "locksim-trace/3"',
    release: 'c393ce7e',
    part: 'files',
    says: /not the header of a trace/,
  },
  {
    what: 'the migration of counterexamples is gone',
    find: /"locksim-counterexample\/1": /,
    replace: '"locksim-counterexample/0": ',
    release: '7df8c2d',
    part: 'files',
    says: /not a counterexample/,
  },
  {
    what: 'the library lacks a function',
    find: /^(export const \{ InputError.*)sparsePlan, /m,
    replace: '$1',
    release: 'c393ce7e',
    part: 'library',
    says: /sparsePlan is not a function/,
  },
  {
    what: 'a command lacks an option',
    find: /"--per-process <n>"/,
    replace: '"--together <n>"',
    release: 'c393ce7e',
    part: 'surface',
    says: /--per-process: the option is gone/,
  },
  {
    what: 'a matcher has another name',
    find: /(toHold,\s+)toHaveHeld,/,
    replace: '$1toHaveKept: toHaveHeld,',
    release: 'c393ce7e',
    part: 'matchers',
    says: /Invalid Chai property: toHaveHeld/,
  },
]

const folder = mkdtempSync(join(tmpdir(), 'locksim-breaks-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** A copy of the package with these changes in its compiled code. */
const broken = (breaks: readonly Break[]): string => {
  const copy = mkdtempSync(join(folder, 'copy-'))
  for (const part of ['bin/locksim.js', 'dist/bundle', 'package.json'])
    cpSync(join(ROOT, part), join(copy, part), { recursive: true })
  for (const part of ['node_modules', 'docs'])
    symlinkSync(join(ROOT, part), join(copy, part), 'junction')
  const bundle = join(copy, 'dist/bundle')
  const files = readdirSync(bundle).filter((name) => /\.c?js$/.test(name) && name !== 'core.js')
  for (const { find, replace } of breaks) {
    const changed = files.filter((name) => {
      const path = join(bundle, name)
      const text = readFileSync(path, 'utf8')
      if (find.test(text)) writeFileSync(path, text.replace(find, replace))
      return find.test(text)
    })
    expect(changed).toHaveLength(1)
  }
  return copy
}

const outputs = new Map<Break | undefined, Promise<string>>()

/** Silent breaks that one part of a check shows share a copy. A loud one could hide the others. */
const outputWith = (one: Break): Promise<string> => {
  const isAlike = ({ release, part }: Break) => release === one.release && part === one.part
  const together = SILENT.includes(one) ? SILENT.filter(isAlike) : [one]
  const output =
    outputs.get(together[0]) ?? check(one.release, broken(together), '--only', one.part)
  outputs.set(together[0], output)
  return output
}

describe('a planted break is found', () => {
  it.each([...SILENT, ...LOUD])('$what', async (one) => {
    const output = await outputWith(one)
    expect(output.match(/^BROKEN .*/gm)?.join('\n')).toMatch(one.says)
    expect(output).toMatch(/^\d+ broke\n$/m)
  })
})
