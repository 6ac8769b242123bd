/** Every finding in a model in `docs/project/findings.md`: its plan shows it, and no longer does with the repair that the page names. */

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readPlan } from '../../../runs/files/plan-file.ts'
import { findingsOnPage } from '../../support/helpers/findings-page.ts'
import { observedRun } from '../../support/helpers/observed-run.ts'

const PLANS = join(import.meta.dirname, 'plans')

/** By the name of the plan. */
const FINDINGS = {
  'kubernetes-release': { violates: 'ownership', repair: ['releaseLooks', true] },
  'spring-renewal': { violates: 'deadlock-freedom', repair: ['stopsRenewal', 'always'] },
} as const

it('has a finding for each plan', () => {
  expect(readdirSync(PLANS).sort()).toEqual(Object.keys(FINDINGS).map((name) => `${name}.json`))
})

describe.each(Object.entries(FINDINGS))('%s', (name, { violates, repair: [parameter, value] }) => {
  const plan = readPlan(join(PLANS, `${name}.json`))

  it('has a paragraph on the page, with its plan and its repair', () => {
    const finding = findingsOnPage.find((one) => one.plan === name)
    expect(finding?.text).toContain(`\`--set ${parameter}=${value}\``)
  })

  it('occurs in the model', () => {
    expect(observedRun(plan).verdictOf(violates)).toBe('violated')
  })

  it('does not occur with the repair', () => {
    const parameters = { ...plan.parameters, [parameter]: value }
    expect(observedRun({ ...plan, parameters }).verdictOf(violates)).toBe('held')
  })
})
