/** invariant: the user's own function accepts the data, those of a model's servers at every step, and those of an operation after all jobs. */

import type { FactOf } from '#sim'
import { defineChecker } from './checker.ts'
import type { Finding, SharedHistory } from './checker.ts'
import { held, inconclusive, notOffered, untested, violated } from './verdict.ts'
import { countOf, inMs, waitWords } from './words.ts'

const judgeSteps = ({ facts, holds }: SharedHistory, servers: readonly string[]): Finding => {
  const failed = facts.find((one) => one.kind === 'invariant-failed')
  if (failed === undefined) {
    if (holds.began() === undefined) return untested('no two holds competed', { violations: 0 })
    // Peers have this verdict even without an `invariant`, because it also covers their handlers.
    const evidence =
      servers.length > 0 ? 'true after each step of a server' : 'no handler or invariant failed'
    return held(evidence, { violations: 0 })
  }
  const { node, atMs, by, why } = failed
  const asked = facts.filter((one) => one.kind === 'acquiring' && one.hold === by?.hold)
  const step = `${node} took a step at ${inMs(atMs)}${by ? `, for a request of ${by.client}` : ''}.`
  const what = `The invariant failed on ${node}${why ? `: ${why.replace(/\.$/, '')}` : ''}.`
  const events = [...(asked.length > 0 ? asked : facts.slice(0, 1)), failed]
  return violated(
    why ?? `failed at ${inMs(atMs)}`,
    { violations: 1 },
    { events, proof: [step, what] },
  )
}

/** Says that the invariant of an operation did not end, and where it was. */
export const unendedText = ({ waitedMs, source, request }: FactOf<'invariant-unended'>): string =>
  `the invariant did not end within ${waitWords(waitedMs)}${source ? ` (${source})` : ''}${request ? `; its last request was "${request}"` : ''}`

/** The workload calls the function, and states its result as a fact. */
export const invariant = defineChecker({
  guarantee: 'invariant',
  code: 'in',
  about: 'operations',
  kind: 'safety',
  summary:
    'the function `invariant` accepts the data: of a model after each step of a server, of an operation after all jobs',
  violation: 'the data were wrong',
  source: 'the model, or the module of the operation',
  offeredBy: 'add a function `invariant(views)`',
  sees: [],
  start: ({ operation, hasInvariant, servers }, history) => ({
    see() {},
    end() {
      const { facts, clients } = history
      if (hasInvariant === true) return judgeSteps(history, servers)
      if (operation === undefined) return notOffered('it has no `invariant`')
      const jobs = facts.filter(({ kind }) => kind === 'job-began').length
      const returned = facts.filter(
        (one) => one.kind === 'job-ended' && one.outcome === 'ok',
      ).length
      const measures = { jobs, returned }
      if (facts.length === 0) return untested('nothing happened', measures)
      const checked = facts.findLast((one) => one.kind === 'data-checked')
      const unended = facts.findLast((one) => one.kind === 'invariant-unended')
      if (unended !== undefined)
        return inconclusive(unendedText(unended), { ...measures, unendedMs: unended.waitedMs })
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
