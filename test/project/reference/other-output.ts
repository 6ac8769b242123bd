/** Generates the sections about JSON values that have no published schema, from their sources. */

import { checkers } from '#checkers'
import { code } from '../../../docs/generate/markdown.ts'
import { about, declared, fieldList, fieldsOf, list, sourceAt } from './fields.ts'
import { commentsIn } from '../../support/helpers/comments.ts'

/** All values have a `format`, which the introduction of the page explains. */
const fieldsIn = (path: string, name: string) =>
  fieldsOf(declared(sourceAt(`runs/${path}`), name)).filter((field) => field.name !== 'format')

const costs = (type: string): string =>
  fieldList(fieldsIn('commands/matrix/costs.ts', type)).replaceAll('undefined', 'null')

const describeSections = (): readonly string[] => {
  const fields = fieldsIn('output/text/describe-text.ts', 'describeJson')
  return [
    '## describe',
    fieldList(fields.filter(({ syntax }) => syntax.type === 'Property')),
    ...fields.filter(({ syntax }) => syntax.type !== 'Property').map(about),
    'The `costs` of a lock are measured with a one-way latency of 1 ms, and have these fields:',
    costs('LockCosts'),
    'The `costs` of a commit protocol have these fields:',
    costs('CommitCosts'),
    'If you ask `describe` about a term instead of a lock, the format is `locksim-word/1`. The output has the `word` and a list of its `meanings`, each with these fields:',
    fieldList(fieldsIn('output/text/term-text.ts', 'Term')),
  ]
}

const measureItems = (): readonly string[] =>
  checkers.flatMap(({ guarantee }) => {
    const { text } = sourceAt(`checkers/${guarantee.replace('/', '-')}.ts`)
    const comment = commentsIn(text).get('measures')
    return comment === undefined ? [] : `${code(guarantee)}: ${comment}`
  })

export const otherOutputSections = (): readonly string[] => [
  '## list',
  'Each field is a list of objects with `name` and `summary`. With an argument, as in `list faults`, only that list is printed.',
  fieldList(fieldsIn('output/json/catalogue.ts', 'catalogue')),
  '## shrink',
  fieldList(fieldsIn('output/text/shrink-report.ts', 'ShrinkJson')),
  ...describeSections(),
  '## new',
  fieldList(fieldsIn('output/json/new-json.ts', 'NewJson')),
  '## Measures',
  'The `measures` of a verdict depend on its guarantee, and those that do not apply to a run are left out. The following measures are useful for comparing locks:',
  list(measureItems()),
  '## Record files',
  '`check --update` writes one file per lock, in the format `locksim-record/1`.',
  fieldList(fieldsIn('files/record-file.ts', 'schema')),
  'The fields of `verdicts`:',
  fieldList(fieldsIn('files/record-file.ts', 'verdicts')),
]
