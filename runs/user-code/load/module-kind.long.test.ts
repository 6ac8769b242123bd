/** Only models run on the real machine. */

import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import type { AddressInfo } from 'node:net'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { commandIn, executableIn } from '../../../test/support/helpers/command-in.ts'
import { definition, lockSource } from '../../../test/support/helpers/lock-source.ts'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { loadAlgorithms } from './load-locks.ts'
import { fuzzHere } from '../../api/library-calls.ts'
import { kindOfModule } from './module-kind.ts'
import { loadPredicate } from './question.ts'

const CLIENT = `import 'ioredis'\n`
const CLASS = 'export class AppLock { async acquire() {} async release() {} }\n'
const LOGS = `import { appendFileSync } from 'node:fs'
appendFileSync(new URL('app.log', import.meta.url), 'started')\n`
/** The simulated process does not have this variable, so the file loads there. */
const LOGS_IF_REAL = LOGS.replace('\nappend', '\nif (process.env.VITEST) append')

describe('a file of an application', () => {
  it.each<[string, Record<string, string>]>([
    ['imports a client', { 'app.mjs': CLIENT + LOGS + CLASS }],
    ['has a top-level await', { 'app.mjs': `${CLIENT}${LOGS}await 1\n${CLASS}` }],
    ['gets its client as an argument', { 'app.mjs': LOGS + CLASS }],
    [
      'imports the file that logs',
      { 'app.ts': `import './db.js'\n${CLASS}`, 'db.ts': CLIENT + LOGS },
    ],
    [
      'imports a type of locksim',
      { 'app.ts': `import type { Grant } from 'locksim'\n${LOGS}${CLASS}` },
    ],
    ['does so inline', { 'app.ts': `import { type Grant } from 'locksim'\n${LOGS}${CLASS}` }],
    [
      'does so without the keyword',
      { 'app.ts': `import { Grant } from 'locksim'\n${CLIENT}${LOGS}${CLASS}` },
    ],
    ['does so in a type', { 'app.ts': `${LOGS}${CLASS}export type G = import('locksim').Grant` }],
    ['names locksim in a comment', { 'app.mjs': `// import 'locksim'\n${LOGS}${CLASS}` }],
    [
      'imports locksim and a client',
      { 'app.mjs': `${CLIENT}${LOGS}${CLASS}if (import.meta.vitest) await import('locksim')` },
    ],
    [
      'imports a model',
      { 'app.mjs': `import './model.mjs'\n${CLIENT}${LOGS}${CLASS}`, 'model.mjs': lockSource() },
    ],
    [
      'exports an instance',
      { 'app.mjs': `${LOGS_IF_REAL}${CLASS}export const lock = new AppLock()` },
    ],
  ])('does not run on this machine if it %s', async (_what, files) => {
    const file = realModule(files)
    await expect(loadAlgorithms([file])).rejects.toThrow(/locksim new --real \S*app\.(ts|mjs)/)
    expect(existsSync(join(dirname(file), 'app.log'))).toBe(false)
  })

  it('opens no connection', async () => {
    const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
    onTestFinished(() => void server.close())
    await once(server, 'listening')
    let connections = 0
    server.on('connection', () => connections++)
    const { port } = server.address() as AddressInfo
    const source = `import { connect } from 'node:net'\nconnect(${port}, '127.0.0.1')\n${CLASS}`
    await expect(loadAlgorithms([realModule({ 'app.mjs': source })])).rejects.toThrow('--real')
    // The server accepts connections in order, so it has seen any earlier one by then.
    await once(connect(port, '127.0.0.1').resume(), 'close')
    expect(connections).toBe(1)
  })

  it.each(['run', 'fuzz', 'limit', 'matrix', 'describe', 'diff redlock', 'new --ci', 'play'])(
    'is refused by %s with the command that was meant',
    async (command) => {
      const { folder, locksim } = commandIn({ 'app.mjs': CLIENT + LOGS + CLASS })
      const { code, err } = await locksim(`${command} ./app.mjs`)
      expect(err).toContain(' new --real ./app.mjs')
      expect([code, existsSync(join(folder, 'app.log'))]).toEqual([2, false])
    },
  )

  it('gets an error that suggests the module beside it', async () => {
    const file = realModule({ 'app.ts': CLASS, 'app.sim.ts': keyLock() })
    await expect(loadAlgorithms([file])).rejects.toThrow(/did you mean \S*app\.sim\.ts\?/)
  })

  it('runs as real code if the user names an export with acquire and release', async () => {
    const source = `${keyLock().replaceAll('export ', '')}export const old = { acquire, release }`
    const file = realModule({ 'locks.ts': source })
    expect(await loadAlgorithms([`${file}#old`])).toMatchObject([{ isRealCode: true }])
    await expect(loadAlgorithms([file])).rejects.toThrow('locks.ts#old')
  })
})

describe('a model', () => {
  const PLAIN = `export default ${definition({ parameters: '{}' }).replace('defineAlgorithm', '')}`
  const AGAIN = `export * from './model.ts'`

  it.each<[string, Record<string, string>]>([
    ['comes from another file', { 'a.ts': AGAIN, 'model.ts': `await 1\n${lockSource()}` }],
    ['imports a client', { 'a.ts': CLIENT + lockSource() }],
    ['imports a client and awaits', { 'a.ts': `${CLIENT}await 1\n${lockSource()}` }],
    [
      'comes from a file that imports a client',
      { 'a.ts': AGAIN, 'model.ts': `${CLIENT}await 1\n${lockSource()}` },
    ],
    ['imports nothing and awaits', { 'a.mjs': `await 1\n${PLAIN}` }],
    ['is exported beside a client', { 'a.ts': CLIENT + AGAIN, 'model.ts': lockSource() }],
    ['imports only a client', { 'a.mjs': CLIENT + PLAIN }],
    [
      'comes from a computed path',
      {
        'a.cts': `const name = './model.ts'\nmodule.exports = require(name)`,
        'model.ts': lockSource(),
      },
    ],
  ])('loads if it %s', async (_what, files) => {
    expect(await loadAlgorithms([realModule(files)])).toMatchObject([{ name: 'file-lock' }])
  })
})

describe('code that runs outside of the simulation', () => {
  const APP = `import { Redis } from 'ioredis'\n${LOGS}export const TTL = 1, connect = () => new Redis()`
  const USES_APP = "import { TTL } from './app.mjs'\nvoid TTL\n"

  it.each([
    ['a model', lockSource(), (file: string) => loadAlgorithms([file])],
    ['a predicate', 'export default () => true', loadPredicate],
  ])('is refused before it runs, if %s leads to a client', async (_what, source, load) => {
    const file = realModule({ 'a.ts': USES_APP + source, 'app.mjs': APP })
    await expect(load(file)).rejects.toThrow(
      /a\.ts, line 1, imports \.\/app\.mjs\n.*app\.mjs, line 1, imports ioredis/,
    )
    expect(existsSync(join(dirname(file), 'app.log'))).toBe(false)
  })

  it('may take a type from such a file', async () => {
    const file = realModule({
      'a.ts': `import { App } from './app.mjs'\nlet app: App\n${lockSource()}`,
      'app.mjs': APP,
    })
    expect(await loadAlgorithms([file])).toMatchObject([{ name: 'file-lock' }])
    expect(existsSync(join(dirname(file), 'app.log'))).toBe(false)
  })

  it('does not keep a command from ending', () => {
    const { locksim: start } = executableIn({
      'a.ts': `setInterval(() => {}, 1000)\n${lockSource()}`,
    })
    expect(start('run ./a.ts --scenario calm').out).toContain('again:')
  })
})

describe('real code', () => {
  it('stays in the simulation after a bare import of locksim', async () => {
    const file = realModule({ 'a.ts': `import 'locksim'\n${keyLock()}` })
    expect(await loadAlgorithms([file])).toMatchObject([{ isRealCode: true }])
  })

  it('may import a type of locksim without the keyword', async () => {
    const file = realModule({
      'a.ts':
        "import { JobResult } from 'locksim'\nexport const job = () => 1, invariant = (jobs: JobResult[]) => true",
    })
    expect(await kindOfModule(file, file)).toBe('real code')
  })

  it('that a test has imported itself gets an error that names loadAlgorithms', () => {
    expect(() => fuzzHere({ acquire() {}, release() {} } as never, { seed: 0, runs: 1 })).toThrow(
      'loadAlgorithms(',
    )
  })
})
