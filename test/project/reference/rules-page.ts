/** Generates the page about rules, defects and known limitations, from their registries. */

import { code, page, sentence } from '../../../docs/generate/markdown.ts'
import type { SourceFile } from '../../support/helpers/declarations.ts'
import { declared, fieldList, fieldsOf, list, sourceAt } from './fields.ts'

/** The registered rules, and the one that only the workload of schedulers applies. */
const ruleFiles = (): readonly SourceFile[] => {
  const index = sourceAt('runs/engine/endings/rules/index.ts')
  return [
    ...fieldsOf(declared(index, 'RULES')).map(({ name }) => declared(index, name).file),
    sourceAt('runs/engine/workloads/scheduler/due-once.ts'),
  ]
}

const endingsIn = (name: string) =>
  fieldsOf(declared(sourceAt('runs/engine/endings/endings.ts'), name))

const reports = ({ text }: SourceFile, defect: string): boolean =>
  text.includes(`name: '${defect}'`)

const ruleItem = (file: SourceFile): string => {
  const [, rule, demand] = /^\/\*\* ([\w-]+): (.+) \*\//.exec(file.text) ?? []
  if (demand === undefined) throw new Error(`${file.path} does not begin with its name and demand`)
  const defects = endingsIn('DEFECTS').flatMap(({ name }) =>
    reports(file, name) ? code(name) : [],
  )
  return `${code(rule)}: ${sentence(demand)} Reported as ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(defects)}.`
}

export const rulesPage = (): string => {
  const files = ruleFiles()
  return page(
    'Rules and known limitations',
    `When a run violates a [guarantee](checkers.md), locksim tells you which of two kinds of failure it has found. The failure is a **defect** if the lock
broke one of the rules below, which every correct lock follows. It is a **known limitation** if every correct lock of the same kind fails in the same
way. For example, any lease can expire while its holder is paused.

In the JSON output, \`ending.name\` is the name of the defect or known limitation, and \`ending.rule\` is the name of the broken rule.`,
    [
      '## Rules',
      'The same rules apply to [systematic runs](systematic-search.md) and to random runs, whether the lock is a model or real code. If a run breaks several rules, locksim reports the one that comes first in this list.',
      list(files.map(ruleItem)),
      'These rules do not apply to an [operation](../real-code/operations.md), which is a function of your application with an invariant on its data. locksim checks that invariant instead, and can report these defects:',
      fieldList(
        endingsIn('DEFECTS').filter(({ name }) => !files.some((file) => reports(file, name))),
      ),
      '## Known limitations',
      'If you can live with a known limitation, name it in `--accept` or in the [setting](module.md#settings) `accepts`. It then does not make [`fuzz`](../guides/fuzzing.md) fail.',
      fieldList(endingsIn('LIMITS')),
    ],
  )
}
