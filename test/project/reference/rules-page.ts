/** Generates the page about rules, defects and limits, from their registries. */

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
    'Rules and limits',
    `A **defect** is a broken rule that violates a [guarantee](checkers.md) in some run. A **limit** is a failure that every correct lock
of the same kind has. In JSON, \`ending.name\` has the name of the defect or limit, and \`ending.rule\` the rule.`,
    [
      '## Rules',
      'The same rules apply to [fixed](systematic-search.md) and random runs, and to real code and models. If a failure breaks several, the first one names the defect.',
      list(files.map(ruleItem)),
      'An [operation](../real-code/operations.md) is judged by its invariant instead, and has these defects:',
      fieldList(
        endingsIn('DEFECTS').filter(({ name }) => !files.some((file) => reports(file, name))),
      ),
      '## Limits',
      'A limit does not fail [`fuzz`](../guides/fuzzing.md) if you name it in `--accept` or in the [setting](module.md#settings) `accepts`.',
      fieldList(endingsIn('LIMITS')),
    ],
  )
}
