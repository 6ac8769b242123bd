import { describe, expect, it } from 'vitest'
import { chooseRepair } from '../../../runs/explain/answer/limit-repairs.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { adviceText } from '../../../runs/output/text/answer-text.ts'
import { trialPlan } from '../../../runs/engine/runner/trial.ts'

describe('the advice for a model', () => {
  it.each([
    ['redis-set-px', 'failover', /synchronous durability.*managed-services.md$/],
    [
      'shedlock',
      'failover',
      /^let commits wait for a standby \(synchronous_standby_names.*md\. Its price: .* replica dies$/,
    ],
    ['postgres-advisory', 'failover', /^no standby gets advisory or row locks.*md$/],
    ['mysql-get-lock', 'failover', /GET_LOCK.* \(not tried\)$/],
    [
      'mysql-get-lock',
      'dead-connection',
      /tcp_keepalive_time=4.* \(not tried\)\. Its price: two jobs/,
    ],
    ['db-two-way-sync', 'failover', /etcd or ZooKeeper \(not tried\)$/],
    ['memcached-add', 'forgets', /etcd or ZooKeeper \(not tried\)$/],
    ['etcd-mutex', 'paused', /idempotency key.* \(not tried\)$/],
  ] as const)('fits the servers of %s: %s', (name, way, expected) => {
    const lock = algorithmNamed(name)
    expect(adviceText(chooseRepair(new Runner(lock), trialPlan(lock, {}), way), '')).toMatch(
      expected,
    )
  })
})
