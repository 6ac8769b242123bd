/** Every word that locksim prints, with its meaning from the registries and the manual. */

import { ASSUMPTION_NAMES } from '#algorithms'
import { checkers, guaranteeNames, isGroup, membersOf, VERDICTS, withGroups } from '#checkers'
import { faults } from '#sim'
import { endingWords } from '../../runs/engine/endings/ending-words.ts'
import { ENDING_NAMES, isDefect } from '../../runs/engine/endings/endings.ts'
import { RULES } from '../../runs/engine/endings/rules/index.ts'
import { given } from '../../runs/engine/plan/defaults.ts'
import { commandLine } from '../../runs/engine/plan/repeat.ts'
import { assumptionTexts } from '../../runs/engine/run/assumptions.ts'
import { dueOnce } from '../../runs/engine/workloads/scheduler/due-once.ts'
import { capitalised } from '../../runs/explain/story/wording.ts'
import type { Term } from '../../runs/output/text/term-text.ts'
import {
  KIND_MEANINGS,
  STUCK_MEANING,
  VERDICT_MEANINGS,
} from '../../runs/output/verdict-meanings.ts'
import { sequences } from '../../runs/plans/published/index.ts'
import { allFaultClasses } from '../../runs/plans/random/classes/index.ts'
import { scenarios } from '../../runs/plans/scenarios/index.ts'
import { columns } from '../../runs/plans/table/columns.ts'
import { OUTCOMES } from '../../runs/plans/table/table-row.ts'
import { classesOfKind } from '../options/fault-flags.ts'
import { entriesIn } from './manual-entries.ts'

type Entries = ReadonlyMap<string, string>

/** The lock in examples. It has a lease, several servers and a clock, so most faults apply to it. */
const LOCK = 'redlock'

const term = (
  kind: string,
  name: string,
  summary: string,
  details: Readonly<Record<string, string | undefined>> = {},
  example?: readonly string[],
): Term => ({
  name,
  kind,
  summary: capitalised(summary).replace(/(?<![.!?])$/, '.'),
  details: given(details) as Term['details'],
  example: example === undefined ? null : commandLine(example),
})

const namesOf = (entries: readonly { readonly name: string }[]): string | undefined =>
  entries.map(({ name }) => name).join(', ') || undefined

const guaranteeTerms = (glossary: Entries): readonly Term[] => [
  ...withGroups(guaranteeNames)
    .filter(isGroup)
    .map((name) => {
      const members = checkers.filter(({ guarantee }) => membersOf(name).includes(guarantee))
      const checks = members.map(({ guarantee, summary }) => `${guarantee}: ${summary}`)
      const summary = glossary.get(name.replace('-', ' ')) ?? name
      return term('main guarantee', name, summary, { 'judged by': checks.join('\n') })
    }),
  ...checkers.map(({ guarantee, summary, kind, violation, testedBy, source }) =>
    term('guarantee', guarantee, summary, {
      kind: `${kind} (${KIND_MEANINGS[kind]})`,
      'if violated': violation,
      'tested by': testedBy,
      source,
    }),
  ),
]

const verdictTerms = (): readonly Term[] => [
  ...VERDICTS.map((name) =>
    term('verdict', name, VERDICT_MEANINGS[name], {
      'of liveness': name === 'violated' ? STUCK_MEANING : undefined,
    }),
  ),
  ...Object.entries(OUTCOMES).map(([name, meaning]) =>
    term('cell of the table of locks', name, meaning),
  ),
]

const faultTerms = (): readonly Term[] => [
  ...Object.values(faults).map(({ kind, summary }) =>
    term('fault', kind, summary, { classes: namesOf(classesOfKind(kind)) }),
  ),
  ...allFaultClasses.map(({ name, summary }) =>
    term('fault class', name, summary, {}, ['matrix', LOCK, '--faults', name]),
  ),
]

const planTerms = (): readonly Term[] => [
  ...scenarios.map(({ name, summary, source }) =>
    term('scenario', name, summary, { source }, ['run', '--scenario', name]),
  ),
  ...columns.map(({ name, summary }) =>
    term('column of the table of locks', name, summary, {}, ['run', LOCK, '--column', name]),
  ),
  ...sequences.map(({ row, tells, lock, repaired, note }) => {
    const details = { lock, repair: repaired?.how, note }
    return term('published sequence', row, tells, details, ['run', '--sequence', row])
  }),
]

const assumptionTerms = (): readonly Term[] =>
  ASSUMPTION_NAMES.map((name) =>
    term(
      'assumption',
      name,
      `a model with it in \`assumes\` takes for granted that ${assumptionTexts({ assumes: [name] }).join('')}`,
    ),
  )

/** The reference has longer texts than the registries, and says which rule reports which defect. */
const endingTerms = (reference: Entries): readonly Term[] => {
  const rules = [...RULES, dueOnce]
  const ending = (name: (typeof ENDING_NAMES)[number]): Term => {
    const summary = reference.get(name) ?? endingWords(name)
    if (!isDefect(name)) {
      const accept = `even a correct lock of this kind has this limitation; with --accept ${name}, fuzz does not fail because of it`
      return term('known limitation', name, summary, { note: accept })
    }
    const broken = rules.filter((rule) => reference.get(rule.name)?.includes(`\`${name}\``))
    const breaks = broken.map((rule) => `${rule.name}: ${rule.demand}`).join('\n')
    return term('defect', name, summary, { 'breaks the rule': breaks || undefined })
  }
  return [
    ...ENDING_NAMES.map(ending),
    ...rules.map(({ name, demand }) => term('rule', name, reference.get(name) ?? demand)),
  ]
}

/** All meanings of all words. */
export const allTerms = (): readonly Term[] => {
  const glossary = entriesIn('reference/glossary.md')
  return [
    ...guaranteeTerms(glossary),
    ...verdictTerms(),
    ...faultTerms(),
    ...planTerms(),
    ...assumptionTerms(),
    ...endingTerms(entriesIn('reference/rules.md')),
    ...[...glossary]
      .filter(([name]) => !isGroup(name.replace(' ', '-')))
      .map(([name, meaning]) => term('term', name, meaning)),
  ]
}
