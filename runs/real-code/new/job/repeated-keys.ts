/** Decides whether jobs share a key that identifies their request, and writes what a module needs for that. */

import { sqlReplyOf } from '../../../engine/requests/sql-text.ts'
import { shapeOfText } from '../../../engine/requests/job-requests.ts'
import { KEY_QUESTION } from '../draft/example-values.ts'
import type { ModuleBuilder } from '../draft/module-builder.ts'
import type { JobTrial } from './job-trial.ts'

/** The parameters that may identify a request, and whether jobs share each. */
export const requestKeysIn = ({ questions, draft }: ModuleBuilder) =>
  [...questions.keys()]
    .filter((question) => question.startsWith(KEY_QUESTION))
    .map((question) => ({
      question,
      name: question.slice(KEY_QUESTION.length),
      isShared: (draft.choices[question] ?? 0) === 0,
    }))

/** Longer replies of Redis are data, which differ from key to key. */
const STATUS_LENGTH = 4

/** What the jobs of a trial did, without their values. */
export const behaviourIn = ({ requests, events }: JobTrial): string =>
  JSON.stringify([
    events.flatMap((event) => (event.kind === 'job-ended' ? event.outcome : [])),
    requests.map(({ asked, answered, reply = '' }) => [
      shapeOfText(asked),
      sqlReplyOf(answered).answers?.flatMap((one) => (one.type === 'complete' ? one.tag : [])) ??
        (reply.length <= STATUS_LENGTH && reply),
    ]),
  ])

/** If all jobs shared one key, no two different requests would ever compete. */
export const keyLines = (used: ReadonlySet<string>): readonly string[] => [
  ...(used.has('requestOf') || used.has('keyOf')
    ? [
        '// Jobs 1 and 2 are one request that is sent twice, as are jobs 3 and 4, and so on.',
        'const requestOf = (n«: number») => Math.ceil(n / 2)',
      ]
    : []),
  ...(used.has('keyOf')
    ? [
        "const keyOf = (n«: number») => `11111111-1111-4111-8111-${String(requestOf(n)).padStart(12, '0')}`",
      ]
    : []),
]

export const keyGuesses = (built: ModuleBuilder): readonly string[] =>
  requestKeysIn(built).map(({ name, isShared }) =>
    isShared
      ? `\`${name}\` identifies a request, and each request is sent twice: jobs 1 and 2 share it, then 3 and 4.`
      : `Each job has its own \`${name}\`, because a repeated one made no difference. So no request is sent twice.`,
  )
