/** Drawn mutants that no test needs to detect, by file, with the reasons. */

import type { Change } from './change.ts'

/** A surviving mutant with the reason. */
interface Accepted extends Change {
  readonly why: string
}

const TYPE_ONLY = 'The condition is always true; only the compiler needs it.'
const PLACES = 'No two events have the same place.'
const EVERY_CHECKER = 'Every guarantee has a checker.'

/** The lines are copied from the output of `npm run mutants:drawn`. */
export const accepted: Readonly<Record<string, readonly Accepted[]>> = {
  'checkers/blocking.ts': [
    {
      from: 'if (longest !== undefined && !forEver && ms <= blockedMs) continue',
      to: 'if (true && !forEver && ms <= blockedMs) continue',
      why: 'A doubt of 0 ms is not reported.',
    },
    {
      from: 'if (violations === 0 || longest === undefined) return held(evidence, measures)',
      to: 'if (violations === 0 || false) return held(evidence, measures)',
      why: TYPE_ONLY,
    },
    {
      from: 'if (clash.length < 2 && last !== undefined) clash.push(last)',
      to: 'if (clash.length < 2 && true) clash.push(last)',
      why: TYPE_ONLY,
    },
  ],
  'checkers/commit-validity.ts': [
    {
      from: "} else if (event.kind === 'decided' && event.decision === 'commit') {",
      to: "} else if (true && event.decision === 'commit') {",
      why: TYPE_ONLY,
    },
  ],
  'checkers/contention.ts': [
    {
      from: ": held(`${began.node} competed with ${clients.against() ?? ''} at ${inMs(began.atMs)}`, {",
      to: ': held(`${began.node} competed with ${clients.against() ?? "Stryker was here!"} at ${inMs(began.atMs)}`, {',
      why: TYPE_ONLY,
    },
  ],
  'checkers/doubts.ts': [
    {
      from: "if (event.kind !== 'decided') return ''",
      to: "if (false) return ''",
      why: TYPE_ONLY,
    },
    {
      from: "if (event.kind !== 'decided') return ''",
      to: 'if (event.kind !== \'decided\') return "Stryker was here!"',
      why: TYPE_ONLY,
    },
    {
      from: "`${crash.node} crashed${crash.kind === 'crashed' && crash.losesDisk === true ? ' and lost its disk' : ''} at ${inMs(crash.atMs)}.`",
      to: "`${crash.node} crashed${true && crash.losesDisk === true ? ' and lost its disk' : ''} at ${inMs(crash.atMs)}.`",
      why: TYPE_ONLY,
    },
  ],
  'checkers/exclusion-effect.ts': [
    {
      from: "const late = sentMs !== undefined && sentMs < between.atMs ? `, sent at ${inMs(sentMs)}` : ''",
      to: "const late = true && sentMs < between.atMs ? `, sent at ${inMs(sentMs)}` : ''",
      why: TYPE_ONLY,
    },
    {
      from: 'if (write !== undefined && write.place > start.place) {',
      to: 'if (write !== undefined && write.place >= start.place) {',
      why: PLACES,
    },
    {
      from: 'return operation.place > startWrite.place',
      to: 'return operation.place >= startWrite.place',
      why: PLACES,
    },
  ],
  'checkers/exclusion-service.ts': [
    {
      from: 'let lost = false',
      to: 'let lost = true',
      why: 'Only holds that were granted are looked up.',
    },
  ],
  'checkers/fairness.ts': [
    {
      from: 'if (waiter.client === event.node || placeOf(waiter) > place) continue',
      to: 'if (waiter.client === event.node || placeOf(waiter) >= place) continue',
      why: 'Two clients never have the same place.',
    },
  ],
  'checkers/fencing.ts': [
    {
      from: 'if (other.place < one.place) compare(other, one)',
      to: 'if (other.place <= one.place) compare(other, one)',
      why: 'Two grants never have the same place.',
    },
    {
      from: 'else if (other.place > one.place) compare(one, other)',
      to: 'else if (true) compare(one, other)',
      why: 'Two grants never have the same place.',
    },
    {
      from: 'else if (other.place > one.place) compare(one, other)',
      to: 'else if (other.place >= one.place) compare(one, other)',
      why: 'Two grants never have the same place.',
    },
  ],
  'checkers/intervals.ts': [
    {
      from: 'if (earlier !== undefined) {',
      to: 'if (true) {',
      why: TYPE_ONLY,
    },
    {
      from: 'const list = standingOf.get(client) ?? []',
      to: 'const list = standingOf.get(client) ?? ["Stryker was here"]',
      why: 'The added value is not a hold, so it is never found.',
    },
  ],
  'checkers/ownership.ts': [
    {
      from: 'askedAt < (crashes.get(client) ?? -1)',
      to: 'askedAt <= (crashes.get(client) ?? -1)',
      why: PLACES,
    },
    {
      from: 'askedAt < (crashes.get(client) ?? -1)',
      to: 'askedAt < (crashes.get(client) ?? +1)',
      why: 'Places are counted from 1.',
    },
    {
      from: 'return victim.leftAt < sinceWhen',
      to: 'return victim.leftAt <= sinceWhen',
      why: PLACES,
    },
  ],
  'checkers/starvation.ts': [
    {
      from: 'const grants: FactEvent[] = []',
      to: 'const grants: FactEvent[] = ["Stryker was here"]',
      why: 'An event without a time is before every wait.',
    },
    {
      from: "`Other clients were granted the lock ${countOf(past, 'time')}, first at ${inMs(first?.atMs ?? 0)}, last at ${inMs(last?.atMs ?? 0)}.`,",
      to: "`Other clients were granted the lock ${countOf(past, 'time')}, first at ${inMs(first.atMs ?? 0)}, last at ${inMs(last?.atMs ?? 0)}.`,",
      why: TYPE_ONLY,
    },
    {
      from: "`Other clients were granted the lock ${countOf(past, 'time')}, first at ${inMs(first?.atMs ?? 0)}, last at ${inMs(last?.atMs ?? 0)}.`,",
      to: "`Other clients were granted the lock ${countOf(past, 'time')}, first at ${inMs(first?.atMs ?? 0)}, last at ${inMs(last.atMs ?? 0)}.`,",
      why: TYPE_ONLY,
    },
  ],
  'checkers/termination.ts': [
    {
      from: 'if (violations === 0 || worst === undefined) {',
      to: 'if (violations === 0 || false) {',
      why: TYPE_ONLY,
    },
    {
      from: 'if (clash.length < 2 && last !== undefined) clash.push(last)',
      to: 'if (clash.length < 2 && true) clash.push(last)',
      why: TYPE_ONLY,
    },
  ],
  'runs/engine/run/outcome.ts': [
    {
      from: 'checkers.find((checker) => checker.guarantee === guarantee)?.occasional === true',
      to: 'checkers.find(checker => checker.guarantee === guarantee).occasional === true',
      why: EVERY_CHECKER,
    },
  ],
}
