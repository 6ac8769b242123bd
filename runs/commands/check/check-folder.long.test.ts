import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { getuid } from 'node:process'
import fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import { randomRuns } from '../../../test/support/runner/search/random-runs.ts'
import { slashed } from '../../files/module-path.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { check } from './check-folder.ts'
import type { CheckRequest, CheckResult } from './check-folder.ts'
import { readFolder } from './folder.ts'
import type { Counterexample } from '../../explain/shrink/counterexample.ts'
import {
  repaired,
  pausedInHold,
  refusing,
  throwing,
  whileEdited,
  withClockRead,
  withRoundTrip,
} from '../../../test/support/helpers/edited-locks.ts'
import { readCounterexample, writeCounterexample } from '../../files/counterexample-file.ts'
import { OWNER } from '../../files/leftovers.ts'
import { replay } from '../../files/replay-file.ts'
import { readRecord } from '../../files/record-file.ts'
import { VERSION } from '../../files/version.ts'

const root = mkdtempSync(join(tmpdir(), 'locksim-check-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))

const counterexample = pausedInHold(1)
const RUNS = 20
/** Tokens protect the data only if no failover loses their counter. */
const UPDATE_DURABLE = { update: true, service: { replication: 'synchronous' } }

let folders = 0
/** A folder with one counterexample, and nothing recorded. */
const freshFolder = (...kept: readonly Counterexample[]): string => {
  const folder = join(root, String(++folders))
  for (const one of kept.length === 0 ? [counterexample] : kept) writeCounterexample(folder, one)
  return folder
}

const checked = (folder: string, rest: Partial<CheckRequest> = {}): Promise<CheckResult> =>
  check({ folder, workers: 1, runs: RUNS, effort: 0, ...rest })

let firstRecord: Promise<CheckResult> | undefined
/** A new copy of a folder in which the current results are recorded. */
const recordedFolder = async (): Promise<string> => {
  firstRecord ??= checked(freshFolder(), { update: true })
  const folder = join(root, String(++folders))
  cpSync((await firstRecord).folder, folder, { recursive: true })
  return folder
}

const differencesOf = ({ locks }: CheckResult) =>
  locks.flatMap(({ differences }) =>
    differences.map(({ kind, guarantee, file }) => ({
      kind,
      guarantee,
      file: file === undefined ? undefined : basename(file),
    })),
  )

const textsOf = (folder: string): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  )

const FILE = 'redis-set-px.exclusion-effect.json'
/** The file of the lock. */
const RECORD = 'redis-set-px.json'

describe('checking a folder in which nothing is recorded', () => {
  it('fails for as long as a counterexample violates its guarantee', async () => {
    const result = await checked(freshFolder())
    expect(differencesOf(result)).toContainEqual({
      kind: 'broken',
      guarantee: 'exclusion/effect',
      file: FILE,
    })
    const found = result.locks[0]?.differences.find(({ file }) => file !== undefined)
    expect(found?.counterexample).toEqual(counterexample)
    expect(found?.message).toBe('exclusion/effect should hold: still violated, by the same run')
  })

  it('reads counterexamples with comments, and with any spelling of the extension', async () => {
    const folder = freshFolder()
    const text = readFileSync(join(folder, FILE), 'utf8')
    writeFileSync(join(folder, 'commented.jsonc'), `// Found in production.\n${text}`)
    writeFileSync(join(folder, 'OLD.JSON'), text)
    const files = differencesOf(await checked(folder)).map(({ file }) => file)
    expect(files).toEqual(expect.arrayContaining([FILE, 'commented.jsonc', 'OLD.JSON']))
  })

  it('is green once the lock has been repaired', async () => {
    const folder = freshFolder()
    const result = await whileEdited(repaired, () => checked(folder))
    expect(differencesOf(result)).toEqual([])
    expect(result.locks[0]?.verdicts).toMatchObject({ 'exclusion/effect': 'held' })
  })

  it('is green once the verdict has been accepted', async () => {
    const folder = await recordedFolder()
    expect(differencesOf(await checked(folder))).toEqual([])
  })

  it('is red where nothing puts the guarantee to the test any more', async () => {
    const folder = freshFolder()
    const result = await whileEdited(refusing, () => checked(folder))
    expect(differencesOf(result)).toContainEqual({
      kind: 'untested',
      guarantee: 'exclusion/effect',
      file: undefined,
    })
  })
})

describe('checking a folder against what is recorded', () => {
  it('fails when a counterexample no longer violates its guarantee', async () => {
    const folder = await recordedFolder()
    const result = await whileEdited(repaired, () => checked(folder))
    expect(differencesOf(result)).toContainEqual({
      kind: 'no longer broken',
      guarantee: 'exclusion/effect',
      file: FILE,
    })
  })

  it('fails when a counterexample does not apply any more', async () => {
    const folder = await recordedFolder()
    const result = await whileEdited(refusing, () => checked(folder))
    expect(differencesOf(result)).toContainEqual({
      kind: 'does not apply',
      guarantee: 'exclusion/effect',
      file: FILE,
    })
    expect(JSON.stringify(result.locks[0]?.differences)).toContain(
      'exclusion/effect is recorded as violated, but its counterexample does not apply any more',
    )
  })

  it('fails when a guarantee is recorded as violated and holds now, even without a counterexample', async () => {
    const folder = await recordedFolder()
    rmSync(join(folder, FILE))
    const result = await whileEdited(repaired, () =>
      checked(folder, { service: UPDATE_DURABLE.service }),
    )
    expect(differencesOf(result)).toContainEqual({
      kind: 'no longer broken',
      guarantee: 'exclusion/effect',
      file: undefined,
    })
  })

  it('fails when a guarantee that held is violated, with a counterexample', async () => {
    const folder = await recordedFolder()
    rmSync(join(folder, FILE))
    const record = join(folder, RECORD)
    const recorded = readFileSync(record, 'utf8')
    writeFileSync(record, recorded.replaceAll('"violated"', '"held"'))
    const { locks } = await checked(folder, { runs: 200 })
    const differences = locks[0]?.differences ?? []
    const found = differences.find(({ guarantee }) => guarantee === 'exclusion/effect')
    expect(found?.kind).toBe('broken')
    expect(found?.counterexample?.story.length).toBeGreaterThan(3)
  })

  it('fails when a guarantee that held is no longer tested', async () => {
    const folder = await recordedFolder()
    const result = await whileEdited(refusing, () => checked(folder))
    expect(differencesOf(result)).toContainEqual({
      kind: 'untested',
      guarantee: 'ownership',
      file: undefined,
    })
  })

  it('passes when an edit leaves everything as it was but for the run', async () => {
    const folder = await recordedFolder()
    for (const lock of [withRoundTrip, withClockRead]) {
      const result = await whileEdited(lock, () => checked(folder))
      const broken = differencesOf(result).filter(
        ({ guarantee }) => guarantee === 'exclusion/effect',
      )
      expect(broken).toEqual([])
      expect(result.locks[0]?.files[0]?.recheck).toMatchObject({ identical: false })
    }
  })

  it('fails when the lock’s own code does, and names the seed', async () => {
    const folder = await recordedFolder()
    const result = await whileEdited(throwing, () => checked(folder))
    const [first] = result.locks[0]?.differences ?? []
    expect(first).toMatchObject({ kind: 'fails', guarantee: undefined })
    expect(first?.message).toMatch(
      /^its own code failed in 20 of 20 random runs, first in run 1 \(seed \d+\): .*it has a mistake in it/,
    )
  })

  it('writes and removes nothing of a lock whose own code fails, even with --update', async () => {
    const folder = await recordedFolder()
    const before = textsOf(folder)
    const result = await whileEdited(throwing, () => checked(folder, { update: true }))
    expect(result.locks[0]?.differences.map(({ kind }) => kind)).toEqual(['fails'])
    expect(result.changes).toEqual([])
    expect(textsOf(folder)).toEqual(before)
  })

  it('with other runs takes only violations for a difference, not what they never tested', async () => {
    const folder = await recordedFolder()
    const result = await checked(folder, { runs: 1, seed: 900 })
    expect(differencesOf(result).filter(({ kind }) => kind === 'changed')).toEqual([])
  })

  it('names the locksim that recorded it, if that was another', async () => {
    const folder = await recordedFolder()
    const path = join(folder, RECORD)
    writeFileSync(
      path,
      readFileSync(path, 'utf8').replace(`"locksim": "${VERSION}"`, '"locksim": "99.0.9"'),
    )
    const result = await whileEdited(repaired, () => checked(folder))
    expect(result.locks[0]?.differences[0]?.message).toMatch(
      /\(recorded by locksim 99\.0\.9, this is /,
    )
  })
})

describe('--update', () => {
  it('moves the verdicts of release 7df8c2d, which had one file for all locks, to the file of the lock', async () => {
    const folder = join(root, 'first-release')
    cpSync(
      join(import.meta.dirname, `../../../test/released/7df8c2d/project/counterexamples`),
      folder,
      {
        recursive: true,
      },
    )
    const before = await checked(folder)
    expect(before.locks[0]?.recorded).toMatchObject({
      'lost-update': 'violated',
      fencing: 'not offered',
    })
    expect(before.locks[0]?.files).toHaveLength(5)
    const { changes } = await checked(folder, { update: true })
    expect(changes).toContainEqual({
      what: 'removed',
      path: slashed(join(folder, 'verdicts.json')),
      why: 'each lock has its own file now',
    })
    const after = await checked(folder)
    expect(after.locks[0]?.differences).toEqual([])
    expect(after.locks[0]?.recordPath).toBe(slashed(join(folder, RECORD)))
  })

  it('removes what holds now, records it, and says so line by line', async () => {
    const folder = await recordedFolder()
    const { changes } = await whileEdited(repaired, () => checked(folder, UPDATE_DURABLE))
    expect(changes).toContainEqual({
      what: 'removed',
      path: join(folder, FILE),
      why: expect.stringMatching(/^no longer violated: exclusion\/effect/) as string,
    })
    expect(changes).toContainEqual({
      what: 'recorded',
      path: join(folder, RECORD),
      why: 'exclusion/effect was violated and is held',
    })
    expect(existsSync(join(folder, FILE))).toBe(false)
  })

  it('rewrites a counterexample that only another run violates, so that it is the same run again', async () => {
    const folder = await recordedFolder()
    await whileEdited(withRoundTrip, async () => {
      const { changes } = await checked(folder, { update: true })
      expect(changes).toContainEqual(
        expect.objectContaining({ what: 'rewritten', path: join(folder, FILE) }),
      )
      const again = await checked(folder)
      expect(again.locks[0]?.files[0]?.recheck).toMatchObject({ identical: true })
    })
    expect(readCounterexample(join(folder, FILE)).hash).not.toBe(counterexample.hash)
  })

  it('writes counterexamples from random runs into the file of the lock, and replaces no file', async () => {
    const folder = freshFolder()
    writeFileSync(join(folder, RECORD), '{ "format": "locksim-plan/1" }')
    const { changes } = await checked(folder, { update: true, runs: 200 })
    const added = changes.filter(({ what }) => what === 'added').map(({ path }) => path)
    expect(added).toContain(join(folder, 'redis-set-px.2.json#exclusion-belief.pause'))
    for (const path of added) expect(replay(path).result.hash).toBe(readCounterexample(path).hash)
  })

  it('removes and rewrites those where they are', async () => {
    const folder = freshFolder()
    await checked(folder, { update: true, runs: 200 })
    rmSync(join(folder, FILE))
    const record = join(folder, RECORD)
    const before = readRecord(record).counterexamples
    await whileEdited(withRoundTrip, () => checked(folder, { update: true, runs: 200 }))
    const rewritten = readRecord(record).counterexamples
    expect(Object.keys(rewritten)).toEqual(expect.arrayContaining(Object.keys(before)))
    expect(Object.keys(before)).toContain('exclusion-belief.pause')
    expect(rewritten).not.toEqual(before)
    const { changes } = await whileEdited(refusing, () => checked(folder, { update: true }))
    const removed = changes.filter(({ what }) => what === 'removed').map(({ path }) => path)
    expect(removed).toContain(`${record}#exclusion-belief.pause`)
    for (const path of removed) expect(() => readCounterexample(path)).toThrow(/has no counter/)
  })

  it('writes nothing when nothing has changed', async () => {
    const folder = await recordedFolder()
    const before = textsOf(folder)
    const { changes } = await checked(folder, { update: true })
    expect(changes).toEqual([])
    expect(textsOf(folder)).toEqual(before)
  })

  it('can record a lock of which the folder holds nothing yet', async () => {
    const folder = freshFolder()
    await checked(folder, { update: true, only: ['no-lock'] })
    const { verdicts, counterexamples } = readRecord(join(folder, 'no-lock.json'))
    expect(verdicts?.guarantees).toMatchObject({ 'exclusion/effect': 'violated' })
    expect(Object.keys(counterexamples)).toContain('exclusion-effect.none')
    expect(existsSync(join(folder, RECORD))).toBe(false)
  })

  it('is followed by a green check, whatever the edit, the seed and the budget', async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.constantFrom(repaired, refusing, withRoundTrip, withClockRead),
        fc.nat(1_000),
        fc.integer({ min: 1, max: 30 }),
        async (lock, seed, runs) => {
          const folder = await recordedFolder()
          await whileEdited(lock, async () => {
            await check({ folder, workers: 1, update: true, seed, runs })
            expect(differencesOf(await check({ folder, workers: 1 }))).toEqual([])
            expect((await check({ folder, workers: 1, update: true })).changes).toEqual([])
          })
          rmSync(folder, { recursive: true })
        },
      ),
      // In the example, only a systematic run violates deadlock-freedom.
      { numRuns: randomRuns({ ci: 2, search: 7 }), examples: [[refusing, 0, 1]] },
    )
  })
})

describe('a folder that cannot be checked', () => {
  it.each([
    [
      'is not there',
      () => join(root, 'nowhere'),
      /cannot read the folder .*nowhere: no such file or folder/,
    ],
    [
      'is a file',
      () => join(freshFolder(), FILE),
      /is a file; expected a folder of counterexamples/,
    ],
    [
      'is empty',
      () => {
        const folder = join(root, 'empty')
        mkdirSync(folder, { recursive: true })
        return folder
      },
      /there are no counterexamples in .*empty; `npx locksim fuzz/,
    ],
  ])('says so where it %s', async (_what, folderOf, message) => {
    const folder = folderOf()
    await expect(checked(folder)).rejects.toThrow(InputError)
    await expect(checked(folder)).rejects.toThrow(message)
  })

  it('names every file that is wrong, before anything is run', async () => {
    const folder = freshFolder()
    writeFileSync(join(folder, 'a.json'), '{')
    writeFileSync(join(folder, 'b.json'), '{ "format": "locksim-counterexample/2" }')
    await expect(checked(folder)).rejects.toThrow(
      /a\.json, line 1, column 2: not valid JSON[\s\S]*b\.json: not a counterexample:\n {2}algorithm: is missing/,
    )
  })

  it('names the file of a lock that is gone', async () => {
    const gone = {
      ...counterexample,
      algorithm: 'redis-gone',
      plan: { ...counterexample.plan, algorithm: 'redis-gone' },
    }
    await expect(checked(freshFolder(gone))).rejects.toThrow(
      /redis-gone\.exclusion-effect\.json: its lock cannot be loaded: there is no lock "redis-gone"/,
    )
  })

  it('names the file whose guarantee is not one of its lock', async () => {
    const foreign = { ...counterexample, guarantee: 'agreement' }
    await expect(checked(freshFolder(foreign))).rejects.toThrow(
      /redis-set-px\.agreement\.json: guarantee: found "agreement", which is not a guarantee of redis-set-px/,
    )
  })

  it('names both files in which a lock is recorded', async () => {
    const folder = await recordedFolder()
    copyFileSync(join(folder, RECORD), join(folder, 'copy.json'))
    await expect(checked(folder)).rejects.toThrow(
      /redis-set-px\.json: redis-set-px is recorded in .*copy\.json too; keep one of them/,
    )
  })

  it('takes no notice of plans and of files that are no business of its own', async () => {
    const folder = freshFolder()
    writeFileSync(join(folder, 'plan.json'), JSON.stringify({ format: 'locksim-plan/1' }))
    writeFileSync(join(folder, '.state.json'), 'none of it')
    writeFileSync(join(folder, 'README.md'), 'none of it')
    expect((await checked(folder)).locks).toHaveLength(1)
  })

  it('names the locks that there are when asked for another', async () => {
    await expect(checked(freshFolder(), { only: ['redis-set'] })).rejects.toThrow(
      /there is no lock "redis-set" in .* \(did you mean redis-set-px\?\); it contains redis-set-px/,
    )
  })

  it.skipIf(getuid?.() === 0)('says so where it cannot be written', async () => {
    const folder = freshFolder()
    chmodSync(folder, 0o500)
    await expect(checked(folder, { update: true })).rejects.toThrow(
      /cannot write .*: permission denied/,
    )
  })
})

describe('--update on a full disk', () => {
  it('removes no counterexample if the record that replaces it cannot be written', async () => {
    const folder = await recordedFolder()
    const before = textsOf(folder)
    // Prevents that the new text of the record is written.
    const obstacle = join(folder, `.${RECORD}.${OWNER}.tmp`)
    mkdirSync(obstacle)
    await whileEdited(repaired, () =>
      expect(checked(folder, { update: true })).rejects.toThrow(
        /^cannot write .*redis-set-px\.json/,
      ),
    )
    rmSync(obstacle, { recursive: true })
    expect(textsOf(folder)).toEqual(before)
  })
})

describe('--update while another process writes to the folder', () => {
  it('keeps a counterexample that was replaced since it was checked', async () => {
    const folder = await recordedFolder()
    const found = pausedInHold(1, { seed: 5 })
    expect(found.hash).not.toBe(counterexample.hash)
    const lock = (): void => void writeCounterexample(folder, found, FILE)
    await whileEdited(repaired, () => checked(folder, { ...UPDATE_DURABLE, lock }))
    expect(readCounterexample(join(folder, FILE)).hash).toBe(found.hash)
    const { guarantees } = readRecord(join(folder, RECORD)).verdicts ?? {}
    expect(guarantees).toMatchObject({ 'exclusion/effect': 'held' })
  })

  it('adds to the file of the lock if the other process has just written it', async () => {
    const [one, other] = [freshFolder(), freshFolder()]
    await checked(other, { update: true, runs: 200, seed: 1 })
    const theirs = readRecord(join(other, RECORD)).counterexamples
    const lock = (): void => copyFileSync(join(other, RECORD), join(one, RECORD))
    await checked(one, { update: true, runs: 200, seed: 2, lock })
    expect(readdirSync(one).sort()).toEqual([FILE, RECORD])
    const all = Object.values(readRecord(join(one, RECORD)).counterexamples)
    expect(all).toEqual(expect.arrayContaining(Object.values(theirs)))
    expect(all.length).toBeGreaterThan(Object.keys(theirs).length)
    const hashes = all.map(({ guarantee, hash }) => `${guarantee} ${hash}`)
    expect(new Set(hashes).size).toBe(hashes.length)
    expect(differencesOf(await checked(one, { seed: 2, runs: 200 }))).toEqual([])
  })
})

describe('a folder that cannot be written into', () => {
  it('says so, and leaves no half of a file', async () => {
    const folder = freshFolder()
    // Prevents that anything is written into the folder.
    const lock = (): void => {
      rmSync(folder, { recursive: true })
      writeFileSync(folder, '')
    }
    await expect(checked(folder, { update: true, lock })).rejects.toThrow(
      /cannot write .*: part of the path is not a folder/,
    )
    expect(readdirSync(root).filter((name) => name.endsWith('.tmp'))).toEqual([])
  })
})

describe('an interrupted check', () => {
  it('reports the locks that are done, in order, and writes nothing', async () => {
    const other = { ...counterexample }
    const folder = freshFolder(other)
    await checked(folder, { update: true, only: ['no-lock', 'redis-set-px', 'redlock'] })
    const before = textsOf(folder)
    const controller = new AbortController()
    const told: string[] = []
    const result = await whileEdited(repaired, () =>
      checked(folder, {
        update: true,
        signal: controller.signal,
        lock({ algorithm }) {
          told.push(algorithm)
          controller.abort()
        },
      }),
    )
    expect(result.interrupted).toBe(true)
    expect(told).toEqual(['no-lock'])
    expect(result.locks.map(({ algorithm }) => algorithm)).toEqual(told)
    expect(textsOf(folder)).toEqual(before)
  })
})

describe('the subfolders of a folder', () => {
  const pathsIn = async (folder: string) =>
    (await readFolder(folder)).flatMap(({ files }) => files.map(({ path }) => path))

  it('are read once, under their own name, however many links lead to them', async () => {
    const folder = join(root, String(++folders))
    writeCounterexample(join(folder, 'saved'), counterexample)
    symlinkSync(join(folder, 'saved'), join(folder, 'latest'), 'junction')
    symlinkSync(folder, join(folder, 'saved/top'), 'junction')
    expect(await pathsIn(folder)).toEqual([expect.stringMatching(/\/\d+\/saved\/[^/]+$/)])
  })

  it('include a linked one, on every version of Node', async () => {
    const folder = freshFolder()
    symlinkSync(freshFolder(), join(folder, 'shared'), 'junction')
    symlinkSync(join(root, 'nowhere'), join(folder, 'broken'), 'junction')
    expect(await pathsIn(folder)).toHaveLength(2)
  })

  it('are not entered if they are hidden or hold packages', async () => {
    const folder = freshFolder()
    for (const name of ['.git', 'node_modules']) {
      symlinkSync(freshFolder(), join(folder, name), 'junction')
      for (const loop of ['one', 'two']) symlinkSync(folder, join(folder, name, loop), 'junction')
    }
    expect(await pathsIn(folder)).toHaveLength(1)
  })
})
