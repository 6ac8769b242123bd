/** When npm builds a clone, and that it does not warn. The clone has the real scripts of npm, and a build that only leaves a mark. */

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { installedVersion } from '../../runs/user-code/modules/installed.ts'
import { unwrappedPage } from '../support/helpers/findings-page.ts'
import { execute } from '../support/helpers/outside-project.ts'

const ROOT = join(import.meta.dirname, '../..')

const BUILD = `import fs from 'node:fs'
import 'typescript'
fs.appendFileSync(process.argv[2], 'x')
fs.mkdirSync('dist/bundle', { recursive: true })
fs.writeFileSync('dist/bundle/main.js', "console.log('it runs')")`

let top: string
const write = (path: string, content: string | object): void => {
  mkdirSync(dirname(join(top, path)), { recursive: true })
  writeFileSync(join(top, path), typeof content === 'string' ? content : JSON.stringify(content))
}
const copy = (...paths: readonly string[]): void => {
  for (const path of paths) cpSync(join(ROOT, path), join(top, 'clone', path), { recursive: true })
}
const npm = (folder: 'clone' | 'project', ...words: readonly string[]) =>
  execute(join(top, folder), 'npm', ['--offline', '--cache', join(top, 'cache'), ...words], false)

beforeEach(() => void (top = mkdtempSync(join(tmpdir(), 'locksim-clone-'))))
afterEach(() => rmSync(top, { recursive: true, force: true }))

describe('a fresh clone', () => {
  const builds = (): number => readFileSync(join(top, 'builds'), 'utf8').length

  beforeEach(() => {
    const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
      scripts: object
    }
    const devDependencies = { typescript: 'file:compiler' }
    write('clone/package.json', {
      name: 'locksim',
      version: '0.0.0',
      type: 'module',
      bin: 'bin/locksim.js',
      files: ['dist'],
      scripts: { ...scripts, build: `node build.js "${join(top, 'builds')}"` },
      devDependencies,
    })
    write('clone/package-lock.json', {
      lockfileVersion: 3,
      packages: {
        '': { devDependencies },
        compiler: { name: 'typescript', version: '1.0.0', dev: true },
        'node_modules/typescript': { resolved: 'compiler', link: true },
      },
    })
    write('clone/compiler/package.json', { name: 'typescript', version: '1.0.0' })
    write('clone/compiler/index.js', '')
    write('clone/build.js', BUILD)
    copy('.ci/prepare.mjs', 'bin/locksim.js')
    write('project/package.json', { private: true })
  })

  it('is built when it is installed, and not again by npx, which would delete files that other commands use', () => {
    expect(npm('clone', 'ci').status).toBe(0)
    expect(builds()).toBe(1)
    expect(npm('clone', 'exec', 'locksim')).toEqual({ status: 0, out: 'it runs\n', err: '' })
    expect(builds()).toBe(1)
  })

  it('says in one line what to do if it is run before it is built', () => {
    expect(execute(join(top, 'clone'), process.execPath, ['bin/locksim.js'], false)).toEqual({
      status: 2,
      out: '',
      err: 'This clone of locksim is not built. Run "npm ci" in it.\n',
    })
  })

  it('is packed without `npm ci`, and its tarball is installed without a warning', () => {
    expect(npm('project', 'pack', '../clone').status).toBe(0)
    expect(builds()).toBe(1)
    expect(npm('project', 'install', './locksim-0.0.0.tgz')).toMatchObject({ status: 0, err: '' })
    expect(npm('project', 'exec', 'locksim').out).toBe('it runs\n')
  })

  it('is built each time that it is packed, also in a dry run without development packages', () => {
    expect(npm('clone', 'pack', '--dry-run', '--omit=dev').status).toBe(0)
    expect(npm('clone', 'pack').status).toBe(0)
    expect(builds()).toBe(2)
  })

  it('is installed from git with one build and without a warning', () => {
    const git = (line: string) => execute(join(top, 'clone'), 'git', line.split(' '), false)
    git('init')
    git('add .')
    git('-c user.name=Somebody -c user.email=somebody@example.org commit -m All')
    const url = `git+${pathToFileURL(join(top, 'clone')).href}`
    expect(npm('project', 'install', url)).toMatchObject({ status: 0, err: '' })
    expect(builds()).toBe(1)
    expect(npm('project', 'exec', 'locksim').out).toBe('it runs\n')
  })

  it('is neither installed nor packed if its build fails, and says what to do', () => {
    write('clone/build.js', 'process.exit(1)')
    expect(npm('clone', 'ci').status).toBe(1)
    const { status, err } = npm('project', 'pack', '../clone')
    expect(status).toBe(1)
    expect(err).toContain('locksim could not be built. Run "npm ci" in ')
    expect(err).not.toContain('    at ')
  })
})

it('every package that `npm ci` installs accepts this version of Node', () => {
  copy('package.json', 'package-lock.json', 'test/packages/medusa-framework')
  const { status, err } = npm('clone', 'ci', '--dry-run', '--ignore-scripts')
  expect({ status, err }).toEqual({ status: 0, err: '' })
})

describe('the packages that npm ci leaves out', () => {
  const install = () =>
    execute(join(top, 'clone'), process.execPath, ['.ci/packages/install.mjs'], false)

  it('are installed for the long tests, in the versions of their list', () => {
    const list = readFileSync(join(ROOT, '.ci/packages/package.json'), 'utf8')
    const { dependencies } = JSON.parse(list) as {
      dependencies: Record<string, string>
    }
    for (const [name, wanted] of Object.entries(dependencies)) {
      // An alias is written as `npm:name@version`.
      const version = wanted.split('@').at(-1)
      expect(installedVersion(name, ROOT)).toBe(version)
      // Pages name a package with its version, as in "`redlock` 5.0.0".
      const named = ['docs/project/findings.md', 'docs/real-code/supported.md']
        .flatMap((page) => unwrappedPage(page).split(`\`${name}\` `).slice(1))
        .flatMap((after) => /^\d+\.\d+\.\d+/.exec(after) ?? [])
      expect(named.filter((other) => other !== version)).toEqual([])
    }
  })

  it('are installed once, and again if another version is there', () => {
    copy('.ci/packages/install.mjs')
    const dependencies = { some: '2.0.0' }
    write('clone/.ci/packages/package.json', { dependencies })
    write('project/package.json', { name: 'some', version: '2.0.0' })
    npm('project', 'pack', '--pack-destination', '../clone/.ci/packages')
    write('clone/.ci/packages/package-lock.json', {
      lockfileVersion: 3,
      packages: {
        '': { dependencies },
        'node_modules/some': { version: '2.0.0', resolved: 'file:some-2.0.0.tgz' },
      },
    })
    write('clone/node_modules/some/package.json', { version: '1.0.0' })
    expect(install()).toMatchObject({ status: 0, err: expect.stringContaining('Installing some') })
    expect(install()).toEqual({ status: 0, out: '', err: '' })
  })
})
