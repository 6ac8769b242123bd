/** Generates the reference of the locks: a page for each, and the table with links to them. */

import { algorithms, isProtocol, PEER_FAULTS } from '#algorithms'
import type { AnyAlgorithm, ParameterDefinition } from '#algorithms'
import { servicesOf } from '../../runs/engine/plan/lock-setup.ts'
import { modelSource } from './model-sources.ts'
import { planScenario, scenarios } from '../../runs/plans/scenarios/index.ts'
import { EVIDENCE_LEGEND, matrixEvidence } from '../../runs/output/markdown/matrix-markdown.ts'
import { runsOf } from '../../runs/output/text/matrix-text.ts'
import { cell, code, page, sentence, table } from './markdown.ts'
import { recordedRow } from '../../runs/commands/matrix/recorded-table.ts'
import { findExamples } from '../../runs/commands/matrix/examples.ts'
import { rowOf, rowOfPage, TABLE_DATA, tableData, tableOfLocks } from './table-of-locks.ts'
import { ASSUMPTIONS } from '../../runs/engine/endings/ending-words.ts'

const needsText = (algorithm: AnyAlgorithm): string => {
  const parts = [...servicesOf(algorithm)].map(
    ([service, { servers }]) =>
      `${servers} × [${service}](../services.md#${service})${service === algorithm.scales ? ' (or as many as `--servers` says)' : ''}`,
  )
  return parts.length === 0 ? 'no servers' : parts.join(', ')
}

const typeText = (definition: ParameterDefinition): string => {
  switch (definition.type) {
    case 'duration':
      return 'ms'
    case 'count':
      return 'integer'
    case 'flag':
      return 'true or false'
    case 'choice':
      return definition.words.map(code).join(', ')
  }
}

const claimsOf = ({ claims, canary }: AnyAlgorithm): readonly string[] => {
  if (claims.length === 0) return ['- Documents no guarantee.']
  return claims.map(({ guarantee, from }) => {
    const checker = `[${guarantee}](../checkers.md#${guarantee.replace('/', '')})`
    return canary === true
      ? `- Wrong on purpose: must violate ${checker}`
      : `- Documents ${checker}: ${from}`
  })
}

/** The guarantees of peers hold only under their assumptions. */
const toleratedBy = ({ peers }: AnyAlgorithm): readonly string[] => {
  if (peers === undefined) return []
  const assumed = PEER_FAULTS.filter((fault) => peers.tolerates?.includes(fault) !== true)
  return [
    `- [Assumes](../peers.md#assumptions): ${assumed.map((fault) => ASSUMPTIONS[fault].words).join('; ')}`,
  ]
}

/** The scenarios that do not apply to this lock, with the reasons. */
const skippedOf = (algorithm: AnyAlgorithm): readonly string[] =>
  scenarios
    .filter(({ about }) => (about === 'commits') === isProtocol(algorithm))
    .flatMap((scenario) => {
      const plan = planScenario(scenario, algorithm, 0)
      return 'skip' in plan
        ? [
            `- Scenario [${scenario.name}](../scenarios.md#${scenario.name}) does not apply: ${plan.skip}`,
          ]
        : []
    })

const parametersOf = ({ parameters }: AnyAlgorithm): string => {
  const rows = Object.entries(parameters).map(([name, definition]) => [
    code(name),
    typeText(definition),
    code(definition.default),
    cell(sentence(definition.about)),
  ])
  return rows.length === 0
    ? 'No parameters.'
    : table(['parameter', 'type', 'default', 'meaning'], rows)
}

const examples = new WeakMap<AnyAlgorithm, ReturnType<typeof findExamples>>()

/** They take many runs, so they are kept for a caller that generates the pages twice. */
const examplesOf = (algorithm: AnyAlgorithm): ReturnType<typeof findExamples> => {
  const found = examples.get(algorithm) ?? findExamples(algorithm, rowOf(algorithm))
  examples.set(algorithm, found)
  return found
}

const lockPage = (algorithm: AnyAlgorithm): string => {
  const { name, summary, sources } = algorithm
  const row = recordedRow(algorithm)
  const path = modelSource(`${name}.ts`)
  return page(name, sentence(summary), [
    [
      `- Steps: [\`${path}\`](../../../${path})`,
      `- Runs on: ${needsText(algorithm)}`,
      `- Based on: ${sources.join('; ')}`,
      ...claimsOf(algorithm),
      ...toleratedBy(algorithm),
      ...skippedOf(algorithm),
    ].join('\n'),
    parametersOf(algorithm),
    ...(row === undefined
      ? [`This lock has not been measured yet. To measure it, run \`npm run table -- ${name}\`.`]
      : [
          ...rowOfPage(algorithm),
          '## Results for each fault class',
          `A fault class is one kind of fault, injected at random moments; \`npx locksim list classes\` describes them all. Each class was tested in ${runsOf([row])}, and in the prepared runs whose faults all belong to that class.`,
          EVIDENCE_LEGEND,
          matrixEvidence({ ...row, examples: examplesOf(algorithm) }),
        ]),
  ])
}

const overview = (): string =>
  page(
    'The table of locks',
    `Each row of this table is a built-in lock, and each column is a fault. A cell says what keeps your data safe when that fault hits that lock.
To see the run behind a cell, name its lock and its column: \`npx locksim run redlock --column late-write\`.`,
    [
      ...tableOfLocks(),
      '## The pages of the locks',
      `Each lock’s name links to a page with its sources, its documented guarantees, its parameters and the violations that locksim found. Set a parameter
with \`--set name=value\`, or under \`parameters\` in a [plan](../guides/plans.md).

A run fails if the lock violates a required guarantee. These guarantees are required:

- every guarantee that the lock documents;
- \`exclusion/effect\`, because every user of a lock needs it;
- \`once\`, if the lock guards [scheduled work](../real-code/schedulers.md);
- \`agreement\`, if the model is a commit protocol.

For a commit protocol, each client in a plan is a coordinator, and each round is a transaction. The participants are simulated as a [service](services.md#participant).`,
    ],
  )

/**
 * The pages of these locks and the table of all locks, by their path in docs/reference. Each is a function, because measuring a row
 * takes seconds. The table comes last, when the rows have been measured.
 */
export const lockPages = (
  locks: readonly AnyAlgorithm[] = algorithms,
): ReadonlyMap<string, () => string> =>
  new Map([
    ...locks.map((lock) => [`locks/${lock.name}.md`, () => lockPage(lock)] as const),
    ['locks.md', overview],
    [TABLE_DATA, tableData],
  ])
