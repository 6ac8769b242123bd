/** invariant: the user's own function accepts the data after all jobs. */

import { defineChecker } from './checker.ts'
import { held, inconclusive, notOffered, untested, violated } from './verdict.ts'
import { countOf } from './words.ts'

/** The workload calls the function, and states its result as a fact. */
export const invariant = defineChecker({
  guarantee: 'invariant',
  code: 'in',
  about: 'operations',
  kind: 'safety',
  summary: 'the function `invariant` of the module accepts the data after all jobs',
  violation: 'the data were wrong after the jobs',
  source: 'the module of the operation',
  sees: [],
  start: ({ operation }, { facts, clients }) => ({
    see() {},
    end() {
      if (operation === undefined) return notOffered('it has no `invariant`')
      const jobs = facts.filter(({ kind }) => kind === 'job-began').length
      const returned = facts.filter(
        (one) => one.kind === 'job-ended' && one.outcome === 'ok',
      ).length
      const measures = { jobs, returned }
      if (facts.length === 0) return untested('nothing happened', measures)
      const checked = facts.findLast((one) => one.kind === 'data-checked')
      if (checked === undefined) {
        const { why } = facts.find((one) => one.kind === 'data-prepared') ?? {}
        const early = 'the run ended before the invariant'
        return inconclusive(why === undefined ? early : `setup threw: ${why}`, measures)
      }
      const count = `${returned} of ${countOf(jobs, 'job')} returned`
      if (checked.why !== undefined) {
        const first = facts.filter(({ kind }) => kind === 'job-began').slice(0, 1)
        const proof = [`${count}.`, `The invariant failed: ${checked.why.replace(/\.$/, '')}.`]
        return violated(checked.why, measures, { events: [...first, checked], proof })
      }
      if (returned === 0) return untested('no job returned', measures)
      if (clients.began() === undefined && facts.every(({ kind }) => kind !== 'fault-began'))
        return untested('one job at a time, and no fault', measures)
      return held(count, measures)
    },
  }),
})
