/** A lock that breaks a rule gets the same defect as a model and as real code. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { RULES } from '../../../runs/engine/endings/rules/index.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { dueOnce } from '../../../runs/engine/workloads/scheduler/due-once.ts'
import { examine } from '../../../runs/explain/examine/examine.ts'
import { lockNamed } from '../answer-of.ts'

/** An export of both modules, the rule that it breaks, and the name of its defect. */
const MISTAKES = [
  ['clientClock', 'server-clock', 'client-clock'],
  ['goesOnAfterError', 'one-holder', 'without-lock'],
  ['blindDelete', 'hands-off', 'ends-other'],
  ['stopsAtError', 'hold-lasts', 'not-renewed'],
  ['ignoresLoss', 'is-told', 'never-told'],
  ['lateValidity', 'honest-validity', 'late-validity'],
  ['lateToken', 'tokens-grow', 'token-order'],
  ['twoSteps', 'dead-holder', 'never-expires'],
  ['otherKey', 'release-frees', 'not-released'],
  ['stopsAfterRelease', 'leaves-nothing', 'not-released'],
  ['staysBroken', 'recovers', 'nobody-gets-it'],
  ['waitsInWork', 'work-ends', 'work-hangs'],
  ['hangsInRelease', 'calls-return', 'never-returns'],
  ['claimsFairShare', 'serves-all', 'starves'],
  ['releasesDueWork', 'due-once', 'runs-twice'],
] as const

const FORMS = ['model.mjs', 'real.sim.mjs']

const examined = async (form: string, name: string) =>
  examine(new Runner(await lockNamed(`../both-forms/${form}#${name}`)), {
    effort: 0,
    endsAtDefect: true,
  })

describe.each(FORMS)('the lock of %s', (form) => {
  it.each(MISTAKES)('with the mistake %s breaks the rule %s', async (name, rule, defect) => {
    const [first] = (await examined(form, name)).defects
    expect(first?.diagnosis?.ending).toMatchObject({ rule, name: defect })
  })
})

it('the correct lock has no defect and the same limitations in both forms, although the model declares only its lease', async () => {
  const [model, real] = await Promise.all(FORMS.map((form) => examined(form, 'correct')))
  const namesIn = (one: typeof model) =>
    [...new Set(one?.limits.map(({ ending }) => String(ending)))].sort()
  expect([model?.defects, real?.defects]).toEqual([[], []])
  expect(namesIn(model)).toEqual(['clock', 'cut-off', 'failover', 'forgets', 'late'])
  expect(namesIn(real)).toEqual(namesIn(model))
})

it('the manual says why a rule applies to only one form, for each rule without such a lock', () => {
  const page = readFileSync(
    join(import.meta.dirname, '../../../docs/reference/systematic-search.md'),
    'utf8',
  )
  const [, section = ''] = /## Models and real code\n(.*?)\n## /s.exec(page) ?? []
  const others = [...RULES, dueOnce]
    .map(({ name }) => name)
    .filter((name) => MISTAKES.every(([, rule]) => rule !== name))
  expect(others).toEqual(['commits-first', 'reads-latest', 'handlers-behave', 'keeps-invariant'])
  expect(others.filter((name) => !section.includes(`\`${name}\``))).toEqual([])
})
