/** A slip inside locksim ends the run as a bug, or is reported. It never becomes a verdict in silence. */

import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import { LocksimBug, mark } from '#sim'
import type { Node } from '#sim'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import { workloads } from '../../../runs/engine/workloads/index.ts'
import { runClient } from '../../../runs/engine/workloads/lock/lock-client.ts'
import { workloadOfLock } from '../../../runs/engine/workloads/lock/lock-workload.ts'
import { startLock } from '../../../runs/engine/workloads/lock/start-lock.ts'
import type { WorkloadDefinition } from '../../../runs/engine/workloads/workload.ts'
import { commandIn } from '../../support/helpers/command-in.ts'

const lock = algorithmNamed('redis-set-px') as AnyLock
const nobody = { client: 'client-1', hold: 'client-1#7' }

describe('an assertion', () => {
  let node: Node
  const registry = workloads as WorkloadDefinition[]
  afterAll(() => void registry.shift())
  beforeAll(
    () =>
      void registry.unshift((algorithm) => ({
        ...workloadOfLock(algorithm as AnyLock),
        clients: {
          ...workloadOfLock(algorithm as AnyLock).clients,
          start(context) {
            node = context.clients[0] as Node
            return startLock(algorithm as AnyLock, context, runClient)
          },
        },
      })),
  )

  it.each([
    [
      'a revocation has a grant',
      () => mark({ kind: 'service-revoked', ...nobody, cause: 'expired' }),
    ],
    [
      'a request names a hold that exists',
      () => mark({ kind: 'note', text: '' }, { ...nobody, activity: 'holding' }),
    ],
    [
      'a node that is down sends nothing',
      () => void Object.defineProperty(node, 'up', { value: false }),
    ],
  ])('ends the run unless %s', (rule, slip) => {
    const algorithm: AnyLock = {
      ...lock,
      *acquire(me, parameters) {
        yield* slip() ?? []
        return yield* lock.acquire(me, parameters)
      },
    }
    const slipping = () =>
      run(parsePlan({ format: PLAN_FORMAT, algorithm: lock.name, clients: 1 }), { algorithm })
    expect(slipping).toThrow(LocksimBug)
    expect(slipping).toThrow(rule)
  })
})

describe('a client library that got none of its patches', () => {
  const moduleOn = (library: string): string => `import { Redis } from '${library}'
const redis = new Redis()
export const acquire = (name) => redis.set(name, '1', 'PX', 10_000, 'NX')
export const release = () => redis.del('lock')`
  const locksim = (line: string) => {
    const project = commandIn({})
    cpSync('node_modules/ioredis', join(project.folder, 'app/node_modules/cache'), {
      recursive: true,
    })
    writeFileSync(join(project.folder, 'app/aliased.sim.mjs'), moduleOn('cache'))
    writeFileSync(join(project.folder, 'app/usual.sim.mjs'), moduleOn('ioredis'))
    return project.locksim(line)
  }
  const WARNING = /cannot follow the requests of ioredis \d/

  it.each(['run --scenario calm', 'run --scenario calm --json', 'fuzz --runs 5 --faults pause'])(
    'is reported by %s',
    async (command) => {
      expect((await locksim(`${command} ./app/aliased.sim.mjs`)).text).toMatch(WARNING)
    },
  )

  it('is not reported under its own name', async () => {
    const { code, text } = await locksim('run --scenario calm ./app/usual.sim.mjs')
    expect(code).toBe(0)
    expect(text).not.toMatch(WARNING)
  })
})
