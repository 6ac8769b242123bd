import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { InputError } from '../../engine/plan/errors.ts'
import { faultClasses } from '../../plans/random/classes/index.ts'
import { runMatrix } from '../matrix/matrix-campaigns.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'
import { matrixGuarantees } from '../fuzz/campaign-outcome.ts'
import { createLock } from './create-model.ts'
import { installCommands } from './install.ts'
import { namesOf } from './new-names.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-new-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

const folderNamed = (name: string): string => {
  const folder = join(top, name)
  mkdirSync(folder)
  return folder
}

describe('createLock', () => {
  it('writes a lock and its test, and nothing else', () => {
    const folder = folderNamed('plain')
    const { files } = createLock({ name: 'my-lock', folder, javascript: false })
    expect(readdirSync(folder).sort()).toEqual(['my-lock.test.ts', 'my-lock.ts'])
    expect(files[0]).toMatch(/^\.\.?\/.*plain\/my-lock\.ts$/)
    expect(readFileSync(join(folder, 'my-lock.ts'), 'utf8')).toContain('export const myLock = ')
    expect(readFileSync(join(folder, 'my-lock.test.ts'), 'utf8')).toContain(
      `import { myLock } from './my-lock.js'`,
    )
  })

  it('writes JavaScript where that is asked for', () => {
    const folder = folderNamed('javascript')
    createLock({ name: 'my-lock', folder, javascript: true })
    expect(readdirSync(folder).sort()).toEqual(['my-lock.mjs', 'my-lock.test.mjs'])
    expect(readFileSync(join(folder, 'my-lock.test.mjs'), 'utf8')).toContain(`'./my-lock.mjs'`)
  })

  it.each(['my-lock.ts', 'my-lock.test.ts'])(
    'overwrites no %s, and then writes neither',
    (there) => {
      const folder = folderNamed(`there-${there}`)
      writeFileSync(join(folder, there), 'precious')
      const create = () => createLock({ name: 'my-lock', folder, javascript: false })
      expect(create).toThrow(`${there} already exists; nothing was written`)
      expect(create).toThrow(InputError)
      expect(readdirSync(folder)).toEqual([there])
      expect(readFileSync(join(folder, there), 'utf8')).toBe('precious')
    },
  )

  it('makes no folder', () => {
    const folder = join(top, 'nowhere')
    expect(() => createLock({ name: 'x', folder, javascript: false })).toThrow('does not exist')
  })

  it.each([
    ['{ "name": "app" }', installCommands(['vitest'])],
    ['{ "devDependencies": { "vitest": "4.1.12" } }', installCommands()],
    ['no JSON', installCommands(['vitest'])],
    ['{ "devDependencies": { "locksim": "1" } }', ['npm install -D vitest']],
    ['{ "dependencies": { "locksim": "1" }, "devDependencies": { "vitest": "4" } }', []],
  ])('says first what is to be installed: %s', (manifest, expected) => {
    const project = mkdtempSync(join(top, 'project-'))
    writeFileSync(join(project, 'package.json'), manifest)
    mkdirSync(join(project, 'locks'))
    const folder = join(project, 'locks')
    const { next } = createLock({ name: 'my-lock', folder, javascript: false })
    expect(next).toEqual([
      `cd ${relative(process.cwd(), project)}`,
      ...expected,
      'npx locksim run ./locks/my-lock.ts --scenario gc-pause',
      'npx locksim fuzz ./locks/my-lock.ts',
      'npx vitest run',
    ])
  })

  it('has nothing to install where the project finds locksim and vitest, whatever its package.json names', () => {
    const project = mkdtempSync(join(top, 'workspace-'))
    const folder = join(project, 'app')
    mkdirSync(folder)
    writeFileSync(join(folder, 'package.json'), '{}')
    for (const name of ['locksim', 'vitest']) {
      mkdirSync(join(project, 'node_modules', name), { recursive: true })
      writeFileSync(join(project, 'node_modules', name, 'package.json'), '{ "version": "1.0.0" }')
    }
    const { next } = createLock({ name: 'my-lock', folder, javascript: false })
    expect(next.filter((line) => line.startsWith('npm'))).toEqual([])
  })
})

describe('namesOf', () => {
  it.each([
    ['my-lock', 'myLock'],
    ['redis_lease', 'redisLeaseLock'],
    ['2pc', 'lock2pcLock'],
    ['new', 'newLock'],
    ['Lock', 'lock'],
    ['a.b-c', 'aBCLock'],
  ])('calls the variable of %s %s', (name, variable) => {
    expect(namesOf(name)).toEqual({ name, variable })
  })

  it.each([
    ['my-lock.ts', 'expected it without the extension: my-lock'],
    ['../x', 'expected letters, digits'],
    ['', 'expected letters, digits'],
    ['redlock', 'is the name of a lock in locksim'],
  ])('refuses %s', (name, message) => {
    expect(() => namesOf(name)).toThrow(message)
  })
})

describe('what is written', () => {
  const folder = folderNamed('written')
  createLock({ name: 'my-lock', folder, javascript: false })
  createLock({ name: 'other', folder, javascript: true })

  it('is a lock that can be loaded', async () => {
    const paths = ['my-lock.ts', 'other.mjs'].map((name) => join(folder, name))
    const locks = await loadAlgorithms(paths)
    expect(locks.map(({ name }) => name)).toEqual(['my-lock', 'other'])
  })

  it('claims only what it is judged by, and keeps it where nothing goes wrong', async () => {
    const [algorithm] = await loadAlgorithms([join(folder, 'my-lock.ts')])
    if (algorithm === undefined) throw new Error('nothing was loaded')
    const [row] = await runMatrix({
      algorithms: [algorithm],
      faultClasses: faultClasses.filter(({ name }) => name === 'none'),
      seeds: 30,
      firstSeed: 0,
      workers: 1,
    })
    const guarantees = row?.campaigns[0]?.result?.guarantees
    for (const { guarantee } of algorithm.claims) {
      expect(matrixGuarantees(algorithm)).toContain(guarantee)
      expect(guarantees?.[guarantee]?.counts).toMatchObject({ held: expect.any(Number) as number })
      expect(guarantees?.[guarantee]?.counts.violated).toBeUndefined()
    }
  })
})
