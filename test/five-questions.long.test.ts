/** The questions of somebody with a class of their own. Each is answered by one command of docs/real-code.md, on one screen. */

import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { locksimIn } from './helpers/command-in.ts'
import { blocksOf } from './helpers/markdown.ts'
import { projectWith } from './helpers/project-with.ts'
import { useRealThreads } from './runner/warm-thread.ts'

const read = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8')

/** The commands of the page by their questions. */
const COMMANDS = new Map(
  blocksOf(read(import.meta.dirname, '../docs/real-code.md'))
    .filter(({ marks }) => marks.has('questions'))
    .flatMap(({ text }) => text.trimEnd().split('\n'))
    .map((line) => line.split(/\s+# /).toReversed() as [string, string]),
)

const CLASS = read(import.meta.dirname, 'service/redis-lock.ts')
/** Deletes the key, whichever client has the lock. */
const BLIND = CLASS.replace(
  /await this\.redis\.eval\(`\$\{IF_MINE\} return redis\.call\('del'.*/,
  'await this.redis.del(this.key)',
)
const FACTS = "export const locksim = { service: { persistence: 'always', replication: 'none' } }\n"

const FEW_RUNS = '--runs 20'

/** The lines that a text takes in a terminal of 80 columns. */
const rowsOf = (text: string): readonly string[] =>
  text
    .trimEnd()
    .split('\n')
    .flatMap((line) => line.match(/.{1,80}/g) ?? [''])

describe('locksim in a project with a lock class', () => {
  const folder = projectWith(tmpdir(), ['ioredis'])
  const write = (path: string, text: string): void => writeFileSync(join(folder, path), text)
  const git = (line: string) => execFileSync('git', line.split(' '), { cwd: folder })
  const commit = (): void => {
    git('add .')
    git('-c user.name=a -c user.email=a@example.com commit -qm change')
  }
  const typed = (line: string) => locksimIn(folder, line.replace('npx locksim ', '').trim())
  /** Runs a command whose answer must fit on one screen. */
  const screenOf = async (command: string) => {
    const { code, out, err, text } = await typed(command)
    expect(err).toBe('')
    expect(rowsOf(out).slice(24)).toEqual([])
    return { code, text }
  }
  const ask = (question: string, more = '') => {
    expect([...COMMANDS.keys()]).toContain(question)
    return screenOf(`${COMMANDS.get(question)} ${more}`)
  }
  beforeAll(() => {
    write(
      'package.json',
      JSON.stringify({ type: 'module', devDependencies: { locksim: 'file:locksim.tgz' } }),
    )
    write('my-lock.ts', CLASS)
    write('.gitignore', 'node_modules\n')
    git('init -q')
  })
  afterAll(() => rmSync(folder, { recursive: true }))

  it('measures a correct class, and finds only limits', async () => {
    expect(await typed('npx locksim new --real ./my-lock.ts')).toMatchObject({
      code: 0,
      err: '',
    })
    const { code, out } = await typed(`npx locksim fuzz ./my-lock.sim.ts ${FEW_RUNS}`)
    expect(code).toBe(1)
    expect(out.split('\n')).toEqual(
      expect.arrayContaining([
        '! my-lock: no defect found in its code, but such locks have limits.',
        '  lease                30 s, renewed after 10 s; a job of 105 s kept the lock',
        '  next client gets in  at once after a release, 30 s after a crash',
        "! Two jobs can still run at once, and overwrite each other's data, if",
        '  late      a client is paused until its lease ends → fencing tokens',
        '  cut-off   the holder cannot reach redis           → fencing tokens',
        '  forgets   redis restarts without its data         → appendfsync always',
        "  accepts: ['late', 'cut-off', 'forgets', 'failover', 'clock']",
      ]),
    )
  })

  it('is it safe?', async () => {
    write('my-lock.ts', BLIND)
    commit()
    const { code, text } = await ask('is it safe?', FEW_RUNS)
    expect(text).toMatch(/^✗ my-lock has a defect: client-\d removes the lock of client-\d/)
    expect(text).toContain('Limits of such locks: late')
    expect(code).toBe(1)
  })

  it('what do I change?', async () => {
    const { text } = await ask('what do I change?', `${FEW_RUNS} --faults pause`)
    expect(text).toMatch(/\(my-lock\.ts:37\): DEL lock → 1 before: held by client-2/)
    expect(text).toContain('hold: compare the owner and delete in one step')
  })

  it('did it help?', async () => {
    write('my-lock.ts', CLASS)
    const { code, text } = await ask('did it help?', '--runs 50 --faults pause')
    expect(text).toMatch(/^✓ my-lock is no worse than HEAD .* no longer has the defect ends-other/)
    expect(code).toBe(0)
    commit()
  })

  it('how do I keep it?', async () => {
    write('my-lock.ts', CLASS)
    const { code, text } = await ask('how do I keep it?')
    expect(text).toMatch(/^\.\/my-lock\.sim\.ts is recorded: .* ✓ held in 200 runs: .*ownership/)
    expect(text).not.toContain('better fix')
    expect(code).toBe(0)
    commit()
  })

  it('refuses a second new --ci, which would accept that defect', async () => {
    write('my-lock.ts', BLIND)
    const { code, err } = await typed(COMMANDS.get('how do I keep it?') ?? '')
    expect(err).toContain('is recorded in counterexamples already; nothing was written')
    expect(code).toBe(2)
  })

  it('warns when it records a lock with a defect, and keeps an existing workflow', async () => {
    write('.github/workflows/locks.yml', '# mine\n')
    const { text } = await screenOf('npx locksim new --ci redis-blind-delete --dir more')
    expect(text).toContain('accepted, but better fix this defect: ends-other')
    expect(text).toContain('locks.yml was there already')
    expect(read(folder, '.github/workflows/locks.yml')).toBe('# mine\n')
  })

  it('reports on one screen that a change made the lock worse', async () => {
    const { code, text } = await ask('did it help?', '--runs 150 --faults pause')
    expect(text).toMatch(/^✗ my-lock is worse than HEAD: it has the defect ends-other/)
    expect(code).toBe(1)
    write('my-lock.ts', CLASS)
  })

  it('what do I show my team?', async () => {
    const { text } = await ask('what do I show my team?', `${FEW_RUNS} --out found`)
    const answer = 'my-lock: no defect found in its code, but such locks have limits.'
    expect(text).toMatch(new RegExp(`^! ${answer} .* html: report/index.html `))
    expect(read(folder, 'report/index.html')).toContain(answer)
  })

  it('reports that facts in the module have removed two limits', async () => {
    write('my-lock.sim.ts', read(folder, 'my-lock.sim.ts') + FACTS)
    const { code, text } = await ask('did it help?', '--runs 150')
    expect(text).toMatch(
      /^✓ .* no longer has the limits (forgets and failover|failover and forgets)/,
    )
    expect(code).toBe(0)
  })

  it('reports that a lock with tokens on such servers protects the data', async () => {
    write('fenced-lock.ts', read(import.meta.dirname, 'examples/fenced-lock.ts'))
    const module = read(import.meta.dirname, 'examples/fenced-lock.sim.ts')
    write('fenced-lock.sim.ts', module + FACTS)
    const command = 'npx locksim fuzz ./fenced-lock.sim.ts --runs 50 --fencing all'
    const { code, text } = await screenOf(`${command} --html fenced`)
    const answer = 'fenced-lock: no defect found, and it protected your data in these runs'
    expect(text).toMatch(new RegExp(`^✓ ${answer}`))
    expect(text).toContain('50 runs with persistence=always, replication=none')
    expect(read(folder, 'fenced/index.html')).toContain(answer)
    expect(code).toBe(0)
    const forgetful = await typed(`${command} --service persistence=none`)
    expect(forgetful.out).toMatch(/^! .*restarts/s)
    expect(forgetful.code).toBe(1)
  })

  it('names a misspelled fact in the module', async () => {
    const module = read(folder, 'my-lock.sim.ts').replace(FACTS, '') + FACTS
    write('my-lock.sim.ts', module.replace('persistence', 'persistance'))
    const { code, err } = await typed('npx locksim new --ci ./my-lock.sim.ts --dir other')
    expect(err).toMatch(/my-lock\.sim\.ts: locksim\.service .*did you mean "persistence"/)
    expect(code).toBe(2)
    expect(existsSync(join(folder, 'other'))).toBe(false)
  })

  it('reports a loop that never ends, even while the lock is held', async () => {
    useRealThreads()
    write(
      'loop.sim.ts',
      `import { Redis } from 'ioredis'
const redis = new Redis()
export const acquire = async () => { await redis.ping(); for (;;); }
export const release = () => undefined`,
    )
    const { code, out, err } = await typed('npx locksim run ./loop.sim.ts')
    expect({ code, out }).toEqual({ code: 2, out: '' })
    expect(err).toMatch(/^locksim: \.\/loop\.sim\.ts: .*does it contain an endless loop\?\n$/)
  })
})
