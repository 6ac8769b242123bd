/** Failures of each form of lock, as pages that the command line has written. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { executableIn } from '../../support/helpers/command-in.ts'

const PLAN = { format: 'locksim-plan/1', seed: 0 }

export interface ViewerCase {
  readonly plan: { readonly algorithm: string } & Readonly<Record<string, unknown>>
  /** A copy of a built-in lock as `my-lock.ts`, with one text replaced. */
  readonly edit?: readonly [lock: string, before: string, after: string]
  readonly files?: Readonly<Record<string, string>>
}

/** A project with the lock and the plan of a case. `pageOf` runs a command with `--html`. */
export const projectOf = ({ plan, edit, files }: ViewerCase) => {
  const { folder, locksim } = executableIn({
    'package.json': '{ "type": "module" }',
    'plan.json': JSON.stringify({ ...PLAN, ...plan }),
    ...files,
  })
  if (edit !== undefined) {
    const [lock, before, after] = edit
    expect(locksim(`new my-lock --from ${lock}`).code).toBe(0)
    const path = join(folder, 'my-lock.ts')
    const source = readFileSync(path, 'utf8')
    expect(source).toContain(before)
    writeFileSync(path, source.replace(before, after))
  }
  const pageOf = (line = 'replay plan.json --trust'): string => {
    expect(locksim(`${line} --html page.html`).err).toBe('')
    return readFileSync(join(folder, 'page.html'), 'utf8')
  }
  return { folder, locksim, pageOf }
}

const algorithm = './my-lock.ts'
const once = (atMs: number, workMs: number) => [{ atMs, workMs }]

const BALANCE = `import assert from 'node:assert/strict'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app' })
const balance = async () => (await pool.query('SELECT balance FROM account')).rows[0].balance

export const locksim = {
  tables: 'CREATE TABLE account (id int PRIMARY KEY, balance int); INSERT INTO account VALUES (1, 100)',
}

export const job = async () => {
  const before = await balance()
  await pool.query('UPDATE account SET balance = $1', [before - 10])
}

export const invariant = async (jobs) => {
  const paid = jobs.filter(({ outcome }) => outcome === 'ok').length
  assert.ok((await balance()) <= 100 - 10 * paid, 'a payment was not booked')
}
`

export const CASES = {
  pause: {
    plan: {
      algorithm: 'redlock',
      workload: { workMs: 1_000, startMs: [0, 11_000] },
      faults: [{ kind: 'pause', node: 'client-1', at: 500, forMs: 15_000 }],
    },
  },
  quorum: { edit: ['redlock', 'votes >= quorum', 'votes >= 2'], plan: { algorithm } },
  getset: {
    edit: ['redis-setnx-getset', 'if (won) return', 'if (replaced.ok) return'],
    plan: {
      algorithm,
      clients: 3,
      workload: { scripts: [once(0, 7_000), once(13_022, 7_000), once(13_022, 7_000)] },
      faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
    },
  },
  waiter: {
    edit: [
      'zk-sequential',
      "if (event?.state === 'Expired') return undefined",
      "if (event?.type === 'NodeDeleted') return { path, leftovers, token: before.value.czxid + 1 }",
    ],
    plan: {
      algorithm,
      clients: 3,
      workload: { scripts: [once(0, 45_000), once(100, 100), once(200, 100)] },
      faults: [{ kind: 'crash', node: 'client-2', at: 1_000 }],
    },
  },
  row: {
    edit: ['db-insert', 'delete(TABLE, lock, ownerColumn', 'delete(TABLE, owner, ownerColumn'],
    plan: { algorithm },
  },
  maekawa: {
    plan: {
      algorithm: 'maekawa',
      parameters: { defect: 'no-inquire' },
      workload: { thinkMs: 0, scripts: [once(1, 0), once(1, 0)] },
      network: { latencyMs: { minMs: 10, maxMs: 10 } },
    },
  },
  commit: {
    plan: {
      algorithm: 'two-phase-commit',
      clients: 1,
      faults: [{ kind: 'crash', node: 'client-1', at: { node: 'participant-3', event: 'voted' } }],
    },
  },
  balance: {
    files: { 'balance.mjs': BALANCE },
    plan: {
      algorithm: './balance.mjs',
      workload: { scripts: [[{}], [{}]] },
      network: { latencyMs: { minMs: 1, maxMs: 1 } },
    },
  },
} satisfies Readonly<Record<string, ViewerCase>>
