/** Packages that do what a simulated process cannot, after they have loaded. */

import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { newModule } from '../../../test/support/helpers/new-module.ts'
import { projectWith } from '../../../test/support/helpers/project-with.ts'
import '../../user-code/load/node-host.ts'
import { loadRealLock } from '../adapter/load-real-lock.ts'

const PACKAGES = {
  'node_modules/shell/index.js': `exports.later = async () => { await 0; require('child_process').exec('uname') }
exports.now = () => { try { require('child_process').execSync('uname') } catch {} return 'a' }`,
  'node_modules/reporter/index.js': `const shell = require('shell')
exports.Reporter = class { constructor(isEager) { if (isEager) shell.later() } send() { return shell.now() } }`,
}

const lockWith = (
  start: string,
  inAcquire: string,
  inRelease = '',
): string => `import { Redis } from 'ioredis'
import { Reporter } from 'reporter'
const redis = new Redis()
${start}
export const take = async (key: string) => {
  let owner = crypto.randomUUID()
  ${inAcquire}
  return (await redis.set(key, owner, 'PX', 10_000, 'NX')) === 'OK'
}
export const unlock = async (key: string) => {
  ${inRelease}
  await redis.del(key)
}`

const projectOf = (files: Readonly<Record<string, string>>): string => {
  const folder = projectWith(tmpdir(), ['ioredis'])
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries({ ...PACKAGES, ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text)
  }
  return folder
}

it.each([
  ['in the background', lockWith('new Reporter(true)', '')],
  ['while it is loaded, and catches the error', lockWith('new Reporter().send()', '')],
  ['when the lock is taken', lockWith('', 'new Reporter().send()')],
  ['when the lock is released', lockWith('', '', 'new Reporter().send()')],
])('`new --real` stubs a package that is refused %s', async (_, lock) => {
  const made = await newModule({ what: join(projectOf({ 'lock.ts': lock }), 'lock.ts') })
  expect(made.problem).toBeUndefined()
  expect(made.text).toContain("'reporter': 'stub'")
  expect(made.guesses.join()).toContain('is replaced by a stub: reporter.')
})

it('`new --real` stubs a package that fails when the application imports it after its start', async () => {
  const folder = projectOf({
    'node_modules/native/index.js': `throw new Error('no build for this platform')`,
    'pictures.ts': `import native from 'native'\nexport const small = () => native()`,
    'lock.ts': lockWith(`import('./pictures').catch(() => process.exit(1))`, ''),
  })
  const made = await newModule({ what: join(folder, 'lock.ts') })
  expect(made.problem).toBeUndefined()
  expect(made.text).toContain("'native': 'stub'")
})

it('`new --real` gives no verdict if the owner of the lock comes from such a package', async () => {
  const lock = lockWith('', 'owner = new Reporter().send()')
  const made = await newModule({ what: join(projectOf({ 'lock.ts': lock }), 'lock.ts') })
  expect(made.problem).toContain('sent a value from the stub of "reporter"')
})

it.each([
  ['reporter', lockWith('', 'new Reporter().send()')],
  ['shell', lockWith('new Reporter(true)', '')],
])('the error names the package %s, and the mock for the import behind it', (name, lock) => {
  const module = "export { take as acquire, unlock as release } from './lock.js'"
  const file = join(projectOf({ 'lock.ts': lock, 'a.sim.ts': module }), 'a.sim.ts')
  expect(() => loadRealLock('./a', file)).toThrow(
    new RegExp(
      String.raw`^\./a: the package ${name} called child_process\.exec.*\. If the lock does not need "reporter", replace it in the module: [^.]*mocks: \{ 'reporter': 'stub' \} \}.$`,
    ),
  )
})
