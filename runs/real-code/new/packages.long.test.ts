/** `new --real` writes a working module for each package in the list of docs/real-code/supported.md. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { projectWith } from '../../../test/support/helpers/project-with.ts'
import {
  PACKAGES,
  packagesIn,
  testedVersions,
} from '../../../test/support/helpers/supported-page.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import { newModule } from '../../../test/support/helpers/new-module.ts'

const top = mkdtempSync(join(tmpdir(), 'locksim-packages-'))
afterAll(() => rmSync(top, { recursive: true, force: true }))

const rows = [...PACKAGES.matchAll(/^- \*\*(.+?)\*\*(.*(?:\n  .*)*)/gm)].flatMap(
  ([, group = '', list = '']) =>
    packagesIn(list).map((one) => ({ ...one, group, client: /`(.+)`/.exec(group)?.[1] })),
)

/** The clients in the project of a package. With all those of Redis installed, `new --real` has to choose. */
const clientsFor = ({ name, group, client }: (typeof rows)[number]): readonly string[] => {
  if (group.includes('PostgreSQL')) return ['pg', 'knex'].filter((one) => one !== name)
  return client === undefined && name !== 'bullmq' ? [] : ['ioredis', 'redis', '@upstash/redis']
}

describe('the list of packages that run', () => {
  it('has the packages of both servers', () => {
    expect(rows.length).toBeGreaterThan(25)
  })

  it.each(rows)('is right that new --real alone is enough for $name $version', async (row) => {
    const { name, version, client } = row
    const tested = testedVersions(name).find((one) => one.version === version)
    const folder = projectWith(top, [`${name}=${tested?.alias}`, ...clientsFor(row)])
    const { problem, load, file } = await newModule({
      what: name,
      folder,
    })
    expect(problem).toBeUndefined()
    const text = readFileSync(file, 'utf8')
    expect(text).not.toContain('TODO')
    expect(/from '((?:io|@upstash\/)?redis)'/.exec(text)?.[1]).toBe(client)

    const algorithm = await load()
    const workload = { clientsPerProcess: 2 }
    const plan = parsePlan({
      format: PLAN_FORMAT,
      algorithm: algorithm.name,
      clients: 4,
      workload,
    })
    const { verdicts } = run(plan, { algorithm })
    const held = verdicts.flatMap(({ guarantee, verdict }) => (verdict === 'held' ? guarantee : []))
    expect(held).toEqual(
      expect.arrayContaining([
        'exclusion/service',
        'exclusion/effect',
        'ownership',
        'deadlock-freedom',
      ]),
    )
  })
})
