/** A campaign that was killed, and whose code may have been edited since, gives the same result as an undisturbed one of the present code. */

import { spawn, spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import { lockSource } from '../../support/helpers/lock-source.ts'
import { effortInCi, randomRuns } from '../../support/runner/search/random-runs.ts'
import { noShortcutsInFile } from '../../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const EXECUTABLE = resolve('bin/locksim.js')
const env = { ...process.env, NO_COLOR: '1', FORCE_COLOR: undefined }

const project = mkdtempSync(join(tmpdir(), 'locksim-resume-'))
afterAll(() => rmSync(project, { recursive: true, force: true }))
mkdirSync(join(project, 'node_modules'))
symlinkSync(resolve('.'), join(project, 'node_modules/locksim'), 'junction')
symlinkSync(resolve('node_modules/ioredis'), join(project, 'node_modules/ioredis'), 'junction')
writeFileSync(join(project, 'package.json'), '{ "type": "module" }')

const write = (name: string, text: string): void => writeFileSync(join(project, name), text)

/** A lock, and the two versions of a file that it imports: correct, and with a release that deletes without comparing. */
interface Subject {
  readonly lock: string
  readonly runs: number
  readonly edited?: { readonly name: string; readonly versions: readonly [string, string] }
}

write(
  'model.js',
  `import { unlock } from './unlock.js'\n${lockSource({
    release: `function* (me, { value }) {
    const deleted = yield* unlock(me.services.redis.primary, me.lock, value)
    return deleted.ok ? 'ok' : 'unknown'
  }`,
  })}`,
)
write(
  'service.sim.ts',
  `import { Redis } from 'ioredis'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'

const redis = new Redis('redis://redis')
const script = readFileSync(new URL('unlock.lua', import.meta.url), 'utf8')
export const acquire = async (name: string) => {
  const token = randomUUID()
  return (await redis.set(name, token, 'PX', 10_000, 'NX')) === 'OK' && { name, token }
}
export const release = ({ name, token }) => redis.eval(script, 1, name, token)`,
)

const SUBJECTS: readonly Subject[] = [
  { lock: 'redis-blind-delete', runs: 1_000 },
  {
    lock: './model.js',
    runs: 600,
    edited: {
      name: 'unlock.js',
      versions: [
        'export const unlock = (redis, key, value) => redis.deleteIfEquals(key, value)',
        'export const unlock = (redis, key) => redis.del(key)',
      ],
    },
  },
  {
    lock: './service.sim.ts',
    runs: 220,
    edited: {
      name: 'unlock.lua',
      versions: [
        `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`,
        `return redis.call('del', KEYS[1])`,
      ],
    },
  },
]

const words = ({ lock, runs }: Subject, folder: string): readonly string[] => [
  ...[EXECUTABLE, 'fuzz', lock, '--guarantee', 'ownership', '--faults', 'pause', '--seed', '4'],
  ...['--runs', String(runs), '--effort', String(effortInCi(0)), '--workers', '2', '--out', folder],
]

const nameOf = ({ lock }: Subject): string => lock.replaceAll(/^\.\/|(?:\.sim)?\.\w+$/g, '')

const ended = (args: readonly string[]) =>
  spawnSync('node', args, { cwd: project, encoding: 'utf8', env, maxBuffer: 1 << 28 })

const FORMATS = ['json', 'text'] as const

/** Begins or continues a campaign, and returns its output and the files that it names. The text needs only the folder. */
const outcomeOf = (subject: Subject, folder: string, format: (typeof FORMATS)[number]) => {
  const { status, stdout } = ended(
    format === 'json'
      ? [...words(subject, folder), '--json']
      : [EXECUTABLE, 'fuzz', '--out', folder],
  )
  const names = readdirSync(join(project, folder)).filter((name) => stdout.includes(name))
  return {
    status,
    output: stdout.replaceAll(folder, 'FOLDER'),
    files: names.toSorted().map((name) => readFileSync(join(project, folder, name), 'utf8')),
  }
}

/** The size of the journal of a campaign; 0 before it begins. */
const journalSize = (folder: string): number => {
  const records = join(project, folder, '.campaign')
  const names = existsSync(records) ? readdirSync(records) : []
  const journal = names.find((name) => name.endsWith('.journal'))
  return journal === undefined ? 0 : statSync(join(records, journal)).size
}

/** Begins a campaign and kills it some time after its journal has this size. Returns whether it was still running. */
const kill = async (
  subject: Subject,
  folder: string,
  bytes: number,
  ms: number,
): Promise<boolean> => {
  const child = spawn('node', words(subject, folder), { cwd: project, env, stdio: 'ignore' })
  const closed = new Promise((done) => child.on('close', done))
  while (child.exitCode === null && journalSize(folder) < bytes) await setTimeout(5)
  await setTimeout(ms)
  child.kill('SIGKILL')
  await closed
  return child.signalCode === 'SIGKILL'
}

/** For each lock. Every second time, the lock is edited afterwards. */
const kills = randomRuns({ ci: 2, search: 6 })

describe('a campaign that was killed', () => {
  it.each(SUBJECTS)('gives the result of the present code: $lock', async (subject) => {
    const { edited } = subject
    const name = nameOf(subject)
    const use = (version: number): void => {
      if (edited !== undefined) write(edited.name, edited.versions[version] as string)
    }
    const versions = edited?.versions ?? ['']
    const wanted = versions.map((_text, version) => {
      use(version)
      const [json, text] = FORMATS.map((format) =>
        outcomeOf(subject, `${name}-intact-${version}`, format),
      )
      return { json, text }
    })
    expect(wanted.map(({ json }) => json?.status)).toEqual(edited === undefined ? [1] : [0, 1])
    const moments = fc.sample(
      fc.record({ version: fc.nat(versions.length - 1), percent: fc.nat(60), ms: fc.nat(150) }),
      kills,
    )
    let killed = 0
    for (const [index, { version, percent, ms }] of moments.entries()) {
      // As long as the other name, because the report leaves out hints that do not fit the screen.
      const folder = `${name}-killed-${index}`
      use(version)
      const format = FORMATS[Math.ceil(index / 2) % 2] as (typeof FORMATS)[number]
      const bytes = (journalSize(`${name}-intact-${version}`) * percent) / 100
      // The text is asked for by the folder alone, in which a campaign must have begun.
      if (await kill(subject, folder, format === 'text' ? Math.max(1, bytes) : bytes, ms)) killed++
      const now = index % 2 === 0 ? version : versions.length - 1 - version
      use(now)
      expect(outcomeOf(subject, folder, format)).toEqual(wanted[now]?.[format])
    }
    // The others ended before.
    expect(killed).toBeGreaterThanOrEqual(moments.length / 2)
  })
})
