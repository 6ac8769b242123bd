/** Whatever goes wrong when an operation runs concurrently on a real PostgreSQL must be red in locksim, or named in its answer. */

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { fuzzHere, loadAlgorithms } from 'locksim'
import { beforeAll, expect, inject, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { campaignAnswer } from '../../runs/commands/fuzz/fuzz-outcome.ts'
import { POSTGRES_TRUTH, referenceTo } from '../answers/operations/postgres/truth.ts'
import { until } from './conformance/servers.ts'
import { connected, startPostgres } from './conformance/sql/postgres.ts'
import type { RoundsRequest, RoundsResult } from './real/operation-rounds.ts'

const ROUNDS_PROCESS = join(
  import.meta.dirname,
  '../../dist/test/fidelity/real/operation-rounds.js',
)
const ports = { primary: 0, standbys: [0, 0] }

const started = async (primaryPort?: number) => {
  const server = await startPostgres(undefined, primaryPort)
  await (await until(() => connected(server.port))).end()
  return server
}

beforeAll(async () => {
  const primary = await started()
  const standbys = [await started(primary.port), await started(primary.port)]
  Object.assign(ports, { primary: primary.port, standbys: standbys.map(({ port }) => port) })
  return () => Promise.all([primary, ...standbys].map((server) => server.end()))
})

const onRealServer = async (reference: string): Promise<RoundsResult> => {
  const request: RoundsRequest = { reference, ...ports, rounds: 150 }
  const { stdout } = await promisify(execFile)(process.execPath, [
    ROUNDS_PROCESS,
    JSON.stringify(request),
  ])
  return JSON.parse(stdout) as RoundsResult
}

it.each(Object.entries(POSTGRES_TRUTH))('%s is %s', async (name, truth) => {
  const real = await onRealServer(referenceTo(name))
  const [operation] = await loadAlgorithms([referenceTo(name)])
  const result = fuzzHere(operation as AnyAlgorithm, {
    runs: 200,
    seed: inject('seed'),
    until: 'defect',
  })
  const { exitCode } = campaignAnswer(result)
  const answer = { 0: result.examination.caveats ? 'warned of' : 'green', 1: 'red' }[
    exitCode as number
  ]
  console.info(`${name}: ${answer}; real server: ${JSON.stringify(real)}`)
  expect(answer).toBe(truth)
  // A real server may miss a rare race, so only its failures count.
  const named = result.examination.sweep?.errors.map(({ code }) => code) ?? []
  const unnamed = [...real.codes, ...(real.deadlocks > 0 ? ['40P01'] : [])].filter(
    (code) => !named.includes(code),
  )
  const missed = [...(real.wrong > 0 ? ['the invariant'] : []), ...unnamed]
  expect(answer === 'green' ? missed : []).toEqual([])
})
