/** Asks the questions of docs/real-code/setup.md about the lock of the shop, in a separate project with the packed product. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { unwrapped } from '../../answers/answer-of.ts'
import { readersProject } from '../../support/helpers/follow-page.ts'
import { blocksOf } from '../../support/helpers/markdown.ts'
import { beyondScreen } from '../../support/helpers/on-a-page.ts'
import type { OutsideProject } from '../../support/helpers/outside-project.ts'
import { belowVerdicts } from '../../support/helpers/report-parts.ts'

const read = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8')

/** The commands of docs/real-code/setup.md by their questions, for the file `lock.ts`. */
const COMMANDS = new Map(
  blocksOf(read(import.meta.dirname, '../../../docs/real-code/setup.md'))
    .filter(({ marks }) => marks.has('questions'))
    .flatMap(({ text }) => text.replaceAll('my-lock', 'lock').trimEnd().split('\n'))
    .map((line) => line.split(/\s+# /).toReversed() as [string, string]),
)

const DEFECTIVE = read(import.meta.dirname, '../../examples/shop/src/lock.ts')
const REPAIRED = DEFECTIVE.replace('owner = this.id', 'owner = `${this.id}:${randomUUID()}`')
/** `tutorials.long.test.ts` runs `fuzz` and `check` on the same lock with their default options. */
const BRIEFLY = '--runs 20 --effort 0 --workers 1'
const DIFF_FLAGS = '--runs 50 --effort 0 --faults message --workers 1'

describe('somebody who connects a lock with new --real', () => {
  let project: OutsideProject
  beforeAll(() => {
    project = readersProject(['ioredis'])
    project.write('lock.ts', DEFECTIVE)
  })
  afterAll(() => project.remove())

  /** The answer, which must fit on one screen. */
  const ask = (question: string, flags = '') => {
    expect([...COMMANDS.keys()]).toContain(question)
    const { status, out, err } = project.shell(`${COMMANDS.get(question)} ${flags}`)
    expect(err).toBe('')
    // No step of a defect and no accepted failure is dropped to fit the screen.
    const mayBeLonger = /This is a defect|The check passes despite|marked ! are recorded/.test(
      unwrapped(out),
    )
    expect(mayBeLonger ? [] : beyondScreen(belowVerdicts(out))).toEqual([])
    return { status, text: unwrapped(out) }
  }

  const commitAndEdit = (before: string, after: string): void => {
    project.write('lock.ts', before)
    project.exec('git', 'add', 'lock.ts', 'lock.sim.ts', 'package.json')
    project.exec('git', 'commit', '-m', 'change')
    project.write('lock.ts', after)
  }

  it('sees what to change', () => {
    expect(project.shell('npx locksim new --real ./lock.ts').status).toBe(0)
    expect(ask('what do I change?').text).toMatch(
      / ✗ lock violates ownership: .* This is a defect\. .* fix: /,
    )
  })

  it('sees the profile of the repaired lock, and the line that accepts its limits', () => {
    project.write('lock.ts', REPAIRED)
    const { text } = ask('is it safe?', BRIEFLY)
    expect(text).toContain('lease 10 s, renewed after 2.5 s; a job of 35 s kept the lock')
    expect(text).toContain('next client gets in at once after a release, 10 s after a crash')
    expect(text).toContain("accepts: ['late', 'cut-off', 'forgets', 'failover', 'clock']")
  })

  it('records the lock without a warning', () => {
    const { text } = ask('how do I keep it?')
    expect(text).toMatch(
      /^\.\/lock\.sim\.ts is recorded: .* ✓ liveness held.* The check passes despite these known limitations\. The lock can fail when /,
    )
    expect(text).not.toContain('should fix')
  })

  it('cannot accept a defect by a second new --ci', () => {
    project.write('lock.ts', DEFECTIVE)
    expect(project.shell(COMMANDS.get('how do I keep it?') ?? '')).toMatchObject({
      status: 2,
      err: expect.stringContaining('is recorded in counterexamples already; nothing was written'),
    })
  })

  it('has a workflow that passes, and fails when the defect is back', () => {
    const workflow = read(project.folder, '.github/workflows/locks.yml')
    const [check = 'false'] = /npx --no locksim check .*/.exec(workflow) ?? []
    project.write('lock.ts', REPAIRED)
    expect(project.shell(`${check} ${BRIEFLY}`).status).toBe(0)
    project.write('lock.ts', DEFECTIVE)
    const line = DEFECTIVE.split('\n').findIndex((text) => text.includes('redis.set(')) + 1
    expect(project.shell(`${check} ${BRIEFLY}`)).toMatchObject({
      status: 1,
      out: expect.stringContaining(`::error file=lock.ts,line=${line},`),
    })
  })

  it('learns that the repair has helped', () => {
    commitAndEdit(DEFECTIVE, REPAIRED)
    const { status, text } = ask('did it help?', DIFF_FLAGS)
    expect(text).toMatch(/^✓ lock is no worse than HEAD .* no longer has a defect \(a request ends/)
    expect(status).toBe(0)
  })

  it('learns that undoing it makes the lock worse', () => {
    commitAndEdit(REPAIRED, DEFECTIVE)
    const { status, text } = ask('did it help?', DIFF_FLAGS)
    expect(text).toMatch(/^✗ lock is worse than HEAD: it has a defect \(a request ends/)
    expect(status).toBe(1)
  })

  it('gets a page to show the team', () => {
    project.write('lock.ts', REPAIRED)
    const { text } = ask('what do I show my team?', `${BRIEFLY} --out found`)
    const answer = 'lock: no defect found in its code, but such locks have known limitations.'
    expect(text).toMatch(new RegExp(` ! ${answer} .* html: report/index.html `))
    expect(read(project.folder, 'report/index.html')).toContain(answer)
  })
})
