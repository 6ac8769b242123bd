/** `docs/project/findings.md` has only findings that are tested, and the README counts them. */

import { expect, it } from 'vitest'
import { findingsOnPage, unwrappedPage } from '../../support/helpers/findings-page.ts'
import { findings } from '../../fidelity/real/findings.ts'
import { postgresFindings } from '../../fidelity/real/postgres-findings.ts'
import { queueFindings } from '../../fidelity/real/queue-findings.ts'

const inPackages = findingsOnPage.filter(({ packageName }) => packageName !== undefined)

it('each finding in a package has a tested plan of its own', () => {
  const tested = Object.keys({ ...findings, ...queueFindings, ...postgresFindings })
  const plans = inPackages.map(({ plan }) => plan)
  expect(tested).toEqual(expect.arrayContaining(plans))
  expect(new Set(plans).size).toBe(plans.length)
})

it('the README gives the numbers of findings and of packages', () => {
  const packages = new Set(inPackages.map(({ packageName }) => packageName))
  const phrase = /\d+ findings in \d+ published packages/.exec(unwrappedPage('README.md'))?.[0]
  expect(phrase).toBe(`${inPackages.length} findings in ${packages.size} published packages`)
})
