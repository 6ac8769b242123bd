/** Scenarios in which the grant arrives after the lease, with the code of published packages. */

import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import '../../user-code/load/node-host.ts'
import { run } from '../../engine/runner/runner.ts'
import { loadRealLock } from '../../real-code/adapter/load-real-lock.ts'
import { planScenario, scenarioNamed } from './index.ts'

const exclusionOf = (name: string, scenario: string): string | undefined => {
  const file = new URL(`../../../test/packages/${name}.sim.ts`, import.meta.url)
  const { lock: algorithm } = loadRealLock(name, fileURLToPath(file))
  const plan = planScenario(scenarioNamed(scenario), algorithm, 0)
  if ('skip' in plan) return plan.skip
  const { verdicts } = run(plan, { algorithm })
  return verdicts.find(({ guarantee }) => guarantee === 'exclusion/effect')?.verdict
}

describe('real code', () => {
  it.each(['pause-in-flight', 'late-reply'])(
    'violates exclusion under %s if the package does not measure how long the requests took',
    (scenario) => {
      expect(exclusionOf('redlock-5', scenario)).toBe('violated')
      expect(exclusionOf('sesamecare-redlock', scenario)).toBe('violated')
      expect(exclusionOf('redlock-4', scenario)).toBe('held')
      expect(exclusionOf('redlock-universal', scenario)).toBe('held')
    },
  )

  it('measures it wrongly with Date.now() if the clock is set back, but not if the machine is suspended', () => {
    expect(exclusionOf('redlock-4', 'client-clock-back')).toBe('violated')
    expect(exclusionOf('redlock-4', 'vm-suspend')).toBe('held')
  })
})
