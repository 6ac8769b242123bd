/** The questions of somebody with a class of their own. Each is answered by one command of docs/real-code.md, on one screen. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { blocksOf } from './helpers/markdown.ts'
import { outsideProject } from './helpers/outside-project.ts'
import type { OutsideProject } from './helpers/outside-project.ts'
import { itInSearch } from './runner/size.ts'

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

/** Only the first campaign runs at full size. */
const FEW_RUNS = '--runs 20'

/** The lines that a text takes in a terminal of 80 columns. */
const rowsOf = (text: string): readonly string[] =>
  text
    .trimEnd()
    .split('\n')
    .flatMap((line) => line.match(/.{1,80}/g) ?? [''])

describe('locksim in a project with a lock class', () => {
  let project: OutsideProject
  const commit = (): void => {
    const line = 'git add . && git -c user.name=a -c user.email=a@example.com commit -qm change'
    expect(project.shell(line).status).toBe(0)
  }
  /** Runs a command whose answer must fit on one screen. */
  const screenOf = (command: string) => {
    const { status, out, err } = project.shell(command)
    expect(err).toBe('')
    expect(rowsOf(out).slice(24)).toEqual([])
    return { status, text: out.replaceAll(/\s+/g, ' ') }
  }
  const ask = (question: string, more = '') => {
    expect([...COMMANDS.keys()]).toContain(question)
    return screenOf(`${COMMANDS.get(question)} ${more}`)
  }
  beforeAll(() => {
    project = outsideProject(['ioredis'])
    project.write('my-lock.ts', CLASS)
    project.write('.gitignore', 'node_modules\n')
    project.shell('git init -q')
  })
  afterAll(() => project.remove())

  it('measures a correct class, and finds only limits', () => {
    expect(project.shell('npx locksim new --real ./my-lock.ts')).toMatchObject({
      status: 0,
      err: '',
    })
    const { status, out } = project.shell('npx locksim fuzz ./my-lock.sim.ts')
    expect(status).toBe(1)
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

  it('is it safe?', () => {
    project.write('my-lock.ts', BLIND)
    commit()
    const { status, text } = ask('is it safe?', FEW_RUNS)
    expect(text).toMatch(/^✗ my-lock has a defect: client-\d removes the lock of client-\d/)
    expect(text).toContain('Limits of such locks: late')
    expect(status).toBe(1)
  })

  it('what do I change?', () => {
    const { text } = ask('what do I change?', `${FEW_RUNS} --faults pause`)
    expect(text).toMatch(/\(my-lock\.ts:37\): DEL lock → 1 before: held by client-2/)
    expect(text).toContain('hold: compare the owner and delete in one step')
  })

  itInSearch('did it help?', () => {
    project.write('my-lock.ts', CLASS)
    const { status, text } = ask('did it help?', '--runs 150 --faults pause')
    expect(text).toMatch(/^✓ my-lock is no worse than HEAD .* no longer has the defect ends-other/)
    expect(status).toBe(0)
    commit()
  })

  it('how do I keep it?', () => {
    project.write('my-lock.ts', CLASS)
    // The entry that npm writes when it installs the tarball.
    project.shell('npm pkg set devDependencies.locksim=file:locksim.tgz')
    const { status, text } = ask('how do I keep it?')
    expect(text).toMatch(/^\.\/my-lock\.sim\.ts is recorded: .* ✓ held in 200 runs: .*ownership/)
    expect(text).not.toContain('better fix')
    expect(status).toBe(0)
    commit()
  })

  itInSearch('writes a workflow whose check passes, and fails when the defect is back', () => {
    const workflow = read(project.folder, '.github/workflows/locks.yml')
    const [check = ''] = /npx --no locksim check .*/.exec(workflow) ?? []
    expect(project.shell(check).status).toBe(0)
    project.write('my-lock.ts', BLIND)
    const { status, out } = project.shell(check)
    expect(out).toMatch(/^::error file=my-lock\.ts,line=37/m)
    expect(status).toBe(1)
  })

  it('refuses a second new --ci, which would accept that defect', () => {
    project.write('my-lock.ts', BLIND)
    const { status, err } = project.shell(COMMANDS.get('how do I keep it?') ?? '')
    expect(err).toContain('is recorded in counterexamples already; nothing was written')
    expect(status).toBe(2)
  })

  it('warns when it records a lock with a defect, and keeps an existing workflow', () => {
    project.write('.github/workflows/locks.yml', '# mine\n')
    const { text } = screenOf('npx locksim new --ci redis-blind-delete --dir more')
    expect(text).toContain('accepted, but better fix this defect: ends-other')
    expect(text).toContain('locks.yml was there already')
    expect(read(project.folder, '.github/workflows/locks.yml')).toBe('# mine\n')
  })

  itInSearch('reports on one screen that a change made the lock worse', () => {
    const { status, text } = ask('did it help?', '--runs 150 --faults pause')
    expect(text).toMatch(/^✗ my-lock is worse than HEAD: it has the defect ends-other/)
    expect(status).toBe(1)
    project.write('my-lock.ts', CLASS)
  })

  itInSearch('what do I show my team?', () => {
    const { text } = ask('what do I show my team?', `${FEW_RUNS} --out found`)
    const answer = 'my-lock: no defect found in its code, but such locks have limits.'
    expect(text).toMatch(new RegExp(`^! ${answer} .* html: report/index.html `))
    expect(read(project.folder, 'report/index.html')).toContain(answer)
  })

  itInSearch('reports that facts in the module have removed two limits', () => {
    project.write('my-lock.sim.ts', read(project.folder, 'my-lock.sim.ts') + FACTS)
    const { status, text } = ask('did it help?', '--runs 150')
    expect(text).toMatch(
      /^✓ .* no longer has the limits (forgets and failover|failover and forgets)/,
    )
    expect(status).toBe(0)
  })

  itInSearch('reports that a lock with tokens on such servers protects the data', () => {
    project.write('fenced-lock.ts', read(import.meta.dirname, 'examples/fenced-lock.ts'))
    const module = read(import.meta.dirname, 'examples/fenced-lock.sim.ts')
    project.write('fenced-lock.sim.ts', module + FACTS)
    const command = 'npx locksim fuzz ./fenced-lock.sim.ts --runs 150 --fencing all'
    const { status, text } = screenOf(`${command} --html fenced`)
    const answer = 'fenced-lock: no defect found, and it protected your data in these runs'
    expect(text).toMatch(new RegExp(`^✓ ${answer}`))
    expect(text).toContain('150 runs with persistence=always, replication=none')
    expect(read(project.folder, 'fenced/index.html')).toContain(answer)
    expect(status).toBe(0)
    const forgetful = project.shell(`${command} --service persistence=none`)
    expect(forgetful.out).toMatch(/^! .*restarts/s)
    expect(forgetful.status).toBe(1)
  })

  it('names a misspelled fact in the module', () => {
    const module = read(project.folder, 'my-lock.sim.ts').replace(FACTS, '') + FACTS
    project.write('my-lock.sim.ts', module.replace('persistence', 'persistance'))
    const { status, err } = project.shell('npx locksim new --ci ./my-lock.sim.ts --dir other')
    expect(err).toMatch(/my-lock\.sim\.ts: locksim\.service .*did you mean "persistence"/)
    expect(status).toBe(2)
    expect(existsSync(join(project.folder, 'other'))).toBe(false)
  })

  it('reports a loop that never ends, even while the lock is held', () => {
    project.write(
      'loop.sim.ts',
      `import { Redis } from 'ioredis'
const redis = new Redis()
export const acquire = async () => { await redis.ping(); for (;;); }
export const release = () => undefined`,
    )
    const { status, out, err } = project.shell('npx locksim run ./loop.sim.ts')
    expect({ status, out }).toEqual({ status: 2, out: '' })
    expect(err).toMatch(/^locksim: \.\/loop\.sim\.ts: .*does it contain an endless loop\?\n$/)
  })
})
