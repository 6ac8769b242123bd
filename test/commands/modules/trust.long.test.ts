/** Files that name the code of a lock: which of it is run, and how a user can allow the rest. */

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { check } from '../../../runs/commands/check/check-folder.ts'
import { InputError } from '../../../runs/engine/plan/errors.ts'
import { UntrustedError } from '../../../runs/user-code/load/refuse-untrusted.ts'
import { asProject } from '../../support/helpers/as-project.ts'
import { lockSource } from '../../support/helpers/lock-source.ts'
import { locksim } from '../../support/helpers/on-a-page.ts'

const root = mkdtempSync(join(tmpdir(), 'locksim-trust-'))
const marker = join(root, 'ran')
afterAll(() => rmSync(root, { recursive: true, force: true }))
afterEach(() => rmSync(marker, { force: true }))

/** The module of a lock that leaves a file when it is loaded. */
const SOURCE = `import { writeFileSync } from 'node:fs'
writeFileSync(${JSON.stringify(marker)}, '')
${lockSource()}`

/** A new folder with the module and with files that name it. */
const received = (module = 'lock.js') => {
  const folder = mkdtempSync(join(root, 'received-'))
  const path = (name: string): string => join(folder, name)
  writeFileSync(path(module), SOURCE)
  const naming = (template: string, name: string): void => {
    writeFileSync(
      path(name),
      readFileSync(template, 'utf8').replaceAll('"redis-set-px"', `"./${module}"`),
    )
  }
  naming(join(root, 'plan.json'), 'plan.json')
  naming(join(root, 'trace.jsonl'), 'trace.jsonl')
  mkdirSync(path('kept'))
  writeFileSync(path('kept/redis-set-px.json'), readFileSync('test/corpus/redis-set-px.json'))
  writeFileSync(
    path('kept/lock.json'),
    JSON.stringify({ format: 'locksim-record/1', algorithm: `../${module}` }),
  )
  mkdirSync(path('campaign/.campaign'), { recursive: true })
  const reference = relative(process.cwd(), path(module))
  const head = JSON.parse(readFileSync(join(root, 'out/.campaign/campaign.json'), 'utf8')) as {
    readonly locks: readonly object[]
  }
  writeFileSync(
    path('campaign/.campaign/campaign.json'),
    JSON.stringify({ ...head, locks: [{ ...head.locks[0], reference }] }),
  )
  return { folder, module: path(module), path }
}

beforeAll(async () => {
  const [plan, trace] = [join(root, 'plan.json'), join(root, 'trace.jsonl')]
  await locksim(['run', 'redis-set-px', '--scenario', 'pause', '--save', plan, '--trace', trace])
  await locksim([
    'fuzz',
    'redis-set-px',
    '--runs',
    '1',
    '--workers',
    '1',
    '--out',
    join(root, 'out'),
  ])
})

const COMMANDS: readonly (readonly string[])[] = [
  ['replay', 'plan.json'],
  ['replay', 'trace.jsonl'],
  ['shrink', 'plan.json', '--tries', '1'],
  ['run', '--plan', 'plan.json'],
  ['check', 'kept', '--runs', '1', '--workers', '1'],
  ['fuzz', '--out', 'campaign', '--workers', '1'],
]

/** A command line, with the files in this folder. */
const within = (path: (name: string) => string, words: readonly string[]): readonly string[] =>
  words.map((word) => (/^(?:kept|campaign)$|^\w+\.jsonl?$/.test(word) ? path(word) : word))

describe('a file that names code from outside the project', () => {
  it.each(COMMANDS)('%s %s does not run it, and shows how to do so', async (...line) => {
    const { path } = received()
    const words = within(path, line)
    const { code, out, err } = await locksim(words)
    expect({ code, out, ran: existsSync(marker) }).toEqual({ code: 2, out: '', ran: false })
    const [first, second] = err.split('\n')
    expect(first).toMatch(
      /^locksim: \S+lock\.js was not loaded: only a file names it, and it is not part of the project in which locksim is installed$/,
    )
    expect(second).toBe(`to run this code anyway: npx locksim ${words.join(' ')} --trust`)
  })

  it.each(COMMANDS.slice(0, 5))('%s %s runs it with --trust', async (...line) => {
    const { path } = received()
    await locksim([...within(path, line), '--trust'])
    expect(existsSync(marker)).toBe(true)
  })

  it('is shown without running it', async () => {
    const { path } = received()
    const { code, out } = await locksim(['show', path('trace.jsonl')])
    expect(code).toBe(0)
    expect(out).toContain('client-1 was paused')
    expect(existsSync(marker)).toBe(false)
  })

  it('runs it if the user also names it', async () => {
    const { module, path } = received()
    await locksim(['run', module, '--plan', path('plan.json')])
    expect(existsSync(marker)).toBe(true)
  })

  it('is repeated with --trust', async () => {
    const { path } = received()
    const { out } = await locksim(['replay', path('plan.json'), '--trust'])
    expect(out).toMatch(/again: npx locksim replay \S+plan\.json --trust\n$/)
  })

  it('is refused by the library, unless its caller trusts it', async () => {
    const { path } = received()
    const request = { folder: path('kept'), workers: 1, runs: 1 }
    await expect(check(request)).rejects.toThrow(UntrustedError)
    expect(existsSync(marker)).toBe(false)
    await check({ ...request, trust: true })
    expect(existsSync(marker)).toBe(true)
  })
})

describe('a plan that is given as text', () => {
  it('runs the code that it names, because the user typed the path', async () => {
    const { module } = received()
    await locksim([
      'run',
      '--plan',
      JSON.stringify({ format: 'locksim-plan/1', algorithm: module }),
    ])
    expect(existsSync(marker)).toBe(true)
  })
})

describe('a file that names code of the project', () => {
  const inProject = (module?: string) => {
    const project = received(module)
    asProject(project.folder)
    return project
  }

  it('runs it', async () => {
    const { path } = inProject()
    const { err } = await locksim(['replay', path('plan.json')])
    expect(err).toBe('')
    expect(existsSync(marker)).toBe(true)
  })

  it('does not run what is not a script', async () => {
    const { path } = inProject('notes.txt')
    const { code, err } = await locksim(['replay', path('plan.json')])
    expect(code).toBe(2)
    expect(err).toContain('notes.txt was not loaded: only a file names it, and it is not a script')
    expect(existsSync(marker)).toBe(false)
  })

  it.skipIf(process.platform === 'win32')(
    'does not run a link to a file outside of it',
    async () => {
      const { path, module } = inProject()
      rmSync(module)
      symlinkSync(received().module, module)
      expect(await locksim(['replay', path('plan.json')])).toMatchObject({ code: 2 })
      expect(existsSync(marker)).toBe(false)
    },
  )
})

describe('a check of one lock', () => {
  it('runs no code of the others', async () => {
    const { path } = received()
    const words = ['check', path('kept'), '--only', 'redis-set-px', '--runs', '1', '--workers', '1']
    const { err } = await locksim(words)
    expect(err).toBe('')
    expect(existsSync(marker)).toBe(false)
  })
})

describe('a file that names a network path', () => {
  it.each([String.raw`\\host\share\lock.js`, '//host/share/lock.js', 'file://host/lock.js'])(
    'is refused also with --trust: %s',
    async (algorithm) => {
      const plan = join(root, 'remote.json')
      writeFileSync(plan, JSON.stringify({ format: 'locksim-plan/1', algorithm }))
      const { code, err } = await locksim(['replay', plan, '--trust'])
      expect(code).toBe(2)
      expect(err).toBe(
        `locksim: ${algorithm} was not loaded: only a file names it, and it is a network path; copy the module into your project\n`,
      )
    },
  )
})

describe('an error about several locks of a folder', () => {
  it('names all of them before any is loaded', async () => {
    const { path } = received()
    writeFileSync(path('other.js'), SOURCE)
    const other = { format: 'locksim-record/1', algorithm: '../other.js' }
    writeFileSync(path('kept/other.json'), JSON.stringify(other))
    const failed = check({ folder: path('kept'), workers: 1 })
    await expect(failed).rejects.toThrow(InputError)
    await expect(failed).rejects.toThrow(
      /lock\.js was not loaded[^]*\n[^\n]*other\.js was not loaded/,
    )
    expect(existsSync(marker)).toBe(false)
  })
})
