/** The contract that every checker of the registry keeps. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import type { Checker, Verdict } from './checker.ts'
import {
  deadHolder,
  examples,
  failover,
  goodRun,
  loneRun,
  pausedHolder,
} from '../test/support/helpers/traces/traces.ts'
import type { Example } from '../test/support/helpers/traces/traces.ts'
import {
  deadCoordinator,
  goodCommit,
  outvoted,
  twoMinds,
} from '../test/support/helpers/traces/commits.ts'
import { startJudging } from './fold.ts'
import { newHistory } from './shared-history.ts'
import { checkers, commitCheckers, lockCheckers } from './index.ts'

const judge = (checker: Checker, { header, events, end }: Example): Verdict => {
  const judging = startJudging([checker], header)
  for (const event of events) judging.see(event)
  return judging.end(end)[0] as Verdict
}

const allTraces = [
  goodRun,
  pausedHolder,
  failover,
  deadHolder,
  loneRun,
  goodCommit,
  deadCoordinator,
  twoMinds,
  outvoted,
]

describe('checkers', () => {
  it('are listed once each', () => {
    const guarantees = checkers.map(({ guarantee }) => guarantee)
    expect(new Set(guarantees).size).toBe(guarantees.length)
    expect([...guarantees].sort()).toEqual(Object.keys(examples).sort())
  })

  it('find nothing wrong with a good run', () => {
    const withoutItsCase = ['starvation', 'fairness', 'reentrancy', 'availability', 'once']
    const verdicts = lockCheckers
      .filter(({ guarantee }) => !withoutItsCase.includes(guarantee))
      .map((checker) => judge(checker, goodRun).verdict)
    expect(new Set(verdicts)).toEqual(new Set(['held']))
    expect(checkers.map((checker) => judge(checker, goodRun).verdict)).not.toContain('violated')
    const ofCommit = commitCheckers.map((checker) => judge(checker, goodCommit).verdict)
    expect(new Set(ofCommit)).toEqual(new Set(['held']))
  })
})

it('have a code each, for tables with narrow columns', () => {
  expect(new Set(checkers.map(({ code }) => code)).size).toBe(checkers.length)
})

describe.each(checkers.map((checker) => [checker.guarantee, checker] as const))(
  '%s',
  (name, checker) => {
    const { holds, breaks } = examples[name]

    it('holds on its good trace, and can explain its bad one', () => {
      expect(judge(checker, holds).verdict).toBe('held')
      const verdict = judge(checker, breaks)
      expect(verdict.verdict).toBe(checker.kind === 'coverage' ? 'untested' : 'violated')
      if (checker.kind === 'coverage') return
      const { events, proof } = verdict.witness ?? { events: [], proof: [] }
      expect(events.length).toBeGreaterThanOrEqual(2)
      const places = events.map((event) => breaks.events.indexOf(event))
      expect(places).toEqual([...places].sort((a, b) => a - b))
      expect(places[0]).toBeGreaterThanOrEqual(0)
      expect(proof.length).toBeGreaterThan(1)
      expect(proof.length).toBeLessThanOrEqual(8)
      for (const sentence of proof) expect(sentence).toMatch(/^\S.*\.$/)
      // It is the headline of reports, without the sentences before it.
      expect(proof.at(-1)).toMatch(
        checker.about === 'operations'
          ? /\b(?:job|invariant)\b/
          : /\b(?:client|participant)(?:-\d|\b)/,
      )
      expect(proof.at(-1)).not.toMatch(/^(?:However|Then|It|They|Both|This)\b/)
    })

    it('has a witness exactly when violated, and one line of evidence', () => {
      for (const trace of allTraces) {
        const verdict = judge(checker, trace)
        expect(verdict.witness === undefined).toBe(verdict.verdict !== 'violated')
        expect(verdict.evidence).toMatch(/^[^\n]+$/)
        expect(verdict.guarantee).toBe(name)
      }
    })

    it('says nothing about a run in which nothing happened', () => {
      expect(judge(checker, { ...holds, events: [] })).toMatchObject({ verdict: 'untested' })
    })

    it('needs no kind of fact that it does not declare', () => {
      for (const trace of allTraces) {
        const reference = judge(checker, trace)
        const history = newHistory()
        const everything = checker.start(trace.header, history)
        for (const event of trace.events) {
          history.see(event)
          everything.see(event)
        }
        expect({ guarantee: name, promise: name, ...everything.end(trace.end) }).toEqual(reference)
      }
    })

    it('has the same verdict on a saved trace as during the run', () => {
      for (const trace of allTraces) {
        const saved = JSON.parse(JSON.stringify(trace)) as Example
        const live = judge(checker, trace)
        expect(judge(checker, saved)).toEqual(live)
        // A verdict can be saved as JSON without changes.
        expect(JSON.parse(JSON.stringify(live))).toEqual(live)
      }
    })

    it('does not change the events and keeps nothing from run to run', () => {
      const freeze = (event: FactEvent) => Object.freeze({ ...event })
      const frozen = { ...breaks, events: breaks.events.map(freeze) }
      const first = judge(checker, frozen)
      judge(checker, holds)
      expect(judge(checker, frozen)).toEqual(first)
    })
  },
)
