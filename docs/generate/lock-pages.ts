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
    `- [Assumes](../guides/peers.md): ${assumed.map((fault) => ASSUMPTIONS[fault].words).join('; ')}`,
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
      ? [`Not measured yet: \`npm run table -- ${name}\`.`]
      : [
          ...rowOfPage(algorithm),
          '## Results for each fault class',
          `${runsOf([row])} for each class (see \`npx locksim list classes\`), and the prepared runs that have only such faults. ${EVIDENCE_LEGEND}`,
          matrixEvidence({ ...row, examples: findExamples(algorithm, rowOf(algorithm)) }),
        ]),
  ])
}

const overview = (): string =>
  page(
    'The table of locks',
    `Each cell says what keeps the data safe if a lock meets that fault. \`npx locksim run redlock --column late-write\` shows the run behind a cell.`,
    [
      ...tableOfLocks(),
      '## The pages of the locks',
      `Every lock has a page with its sources, documented guarantees, parameters and violations. Set a parameter with \`--set name=value\`, or
under \`parameters\` in a [plan](../guides/plans.md). A run fails if a lock violates a required guarantee: one that it documents, \`exclusion/effect\`, which
every user of a lock needs, or \`once\` if [work is due](../real-code/schedulers.md).
For a commit protocol, each client of a plan is a coordinator and each round is a transaction.
Its \`agreement\` is always required, and its participants are a [service](services.md#participant).`,
    ],
  )

/** The pages of these locks and the table of all locks, by their path in docs/reference. */
export const lockPages = (
  locks: readonly AnyAlgorithm[] = algorithms,
): ReadonlyMap<string, string> =>
  new Map([
    ['locks.md', overview()],
    [TABLE_DATA, tableData()],
    ...locks.map((lock) => [`locks/${lock.name}.md`, lockPage(lock)] as const),
  ])
