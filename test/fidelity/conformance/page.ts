/** Generates docs/reference/conformance.md: which servers are compared, what the recordings cover, and the remaining differences. */

import { cell, code, page, sentence, table } from '../../../docs/generate/markdown.ts'
import type { AnyComparison } from './comparison.ts'
import { comparisons } from './index.ts'
import { packagesOf } from './installation.ts'
import { readRecorded } from './recorded.ts'

/** The situations in which each command was recorded. */
const coveredBy = (comparison: AnyComparison): ReadonlyMap<string, ReadonlySet<string>> => {
  const commands = new Map<string, Set<string>>()
  for (const { recording } of readRecorded(comparison)) {
    for (const [command, situation] of comparison.covers(recording)) {
      commands.set(command, (commands.get(command) ?? new Set()).add(situation))
    }
  }
  return commands
}

/** With more columns than this, situations are listed in one cell. */
const COLUMNS_MAX = 10

/** One row for all commands that were recorded in the same situations. */
const coverage = (comparison: AnyComparison): string => {
  const commands = coveredBy(comparison)
  // The most common situation first.
  const counts = new Map<string, number>()
  for (const covered of commands.values()) {
    for (const situation of covered) counts.set(situation, (counts.get(situation) ?? 0) + 1)
  }
  const situations = [...counts]
    .sort(([one, many], [other, few]) => few - many || (one < other ? -1 : 1))
    .map(([situation]) => situation)
  const rows = new Map<string, { readonly names: string[]; readonly covered: readonly string[] }>()
  for (const [command, all] of commands) {
    const covered = situations.filter((each) => all.has(each))
    const row = rows.get(covered.join('\n')) ?? { names: [], covered }
    rows.set(covered.join('\n'), row)
    row.names.push(command)
  }
  const isWide = situations.length > COLUMNS_MAX
  return table(
    ['commands', ...(isWide ? ['situations'] : situations.map(cell))],
    [...rows.values()]
      .sort((one, other) => other.covered.length - one.covered.length)
      .map(({ names, covered }) => [
        names
          .sort((one, other) => (one < other ? -1 : 1))
          .map(code)
          .join(', '),
        ...(isWide
          ? [covered.map(cell).join(', ')]
          : situations.map((each) => (covered.includes(each) ? '✓' : ''))),
      ]),
  )
}

const section = (comparison: AnyComparison): string => {
  const { name, server, subjects, known } = comparison
  return [
    `## ${name}`,
    `Compared with ${server}. Sequences are about: ${Object.keys(subjects).join(', ')}.`,
    coverage(comparison),
    ...(known.length === 0
      ? []
      : [
          table(
            ['known difference', 'why no lock notices it'],
            known.map(({ title, why }) => [cell(sentence(title)), cell(sentence(why))]),
          ),
        ]),
  ].join('\n\n')
}

const packagesCell = ({ needs }: AnyComparison): string => {
  const { debian, condaForge } = packagesOf(needs)
  return [...debian.map(code), ...condaForge.map((name) => `${code(name)} (conda-forge)`)].join(' ')
}

export const conformancePage = (): string =>
  page(
    'Comparison with real servers',
    `The simulated servers are compared with the real ones. A real server receives random sequences of requests, with clock changes, restarts, lost
connections and failovers in between, and all its replies are recorded. \`npm run test:long\` replays
the recordings on the models and needs no server. This command compares new sequences:

\`\`\`sh
npm run conformance -- memcached --runs 500
\`\`\`

Servers that are not installed are skipped; a line says which packages of Debian or conda-forge they need. \`--record\` saves new recordings.
\`--mistakes\` puts deliberate errors into the models and says after how many sequences each is found.

${table(
  ['name', 'real server', 'recorded', 'known differences', 'packages'],
  comparisons.map((each) => [
    `[${each.name}](#${each.name})`,
    cell(each.server),
    String(readRecorded(each).length),
    String(each.known.length),
    packagesCell(each),
  ]),
)}`,
    comparisons.map(section),
  )
