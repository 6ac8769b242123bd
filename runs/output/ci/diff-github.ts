/** A comparison as annotations of GitHub Actions, at the lines of the new version. */

import { titleOf } from '#checkers'
import { isPathReference } from '../../engine/plan/reference.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { assumedOf } from '../../explain/answer/answer.ts'
import { diffSummary, similarText } from '../diff-report.ts'
import type { DiffReportInput } from '../diff-report.ts'
import { headlineText } from '../text/counterexample-text.ts'
import { detailLines } from './finding.ts'
import { guiltyLine, moduleStart } from './place.ts'
import { annotationLines } from './workflow-commands.ts'

/** An error for each thing that makes the new version worse, or for the reason why the versions could not be compared. */
export const diffGithub = (input: DiffReportInput): string => {
  const { names, references, result, failures } = input
  const { after: reference } = references
  if (reference === undefined || !isPathReference(reference)) return ''
  const { worse, exitCode, conclusion, sign } = diffSummary(input)
  const { name } = result.versions.after
  const { conditions = [] } = assumedOf(result.versions.after)
  const start = moduleStart(reference)
  if (exitCode === EXIT.input || (exitCode === EXIT.broken && worse.length === 0)) {
    return annotationLines([{ place: start, title: name, message: `${name} ${conclusion}` }])
  }
  if (sign === 'aside')
    return annotationLines([
      { level: 'warning', place: start, title: name, message: `${name} ${conclusion}` },
    ])
  return annotationLines(
    worse.flatMap((difference) => {
      const failure = failures.get(difference)
      if (failure === undefined) return []
      const similar = `${similarText(difference, names)}.`
      return {
        place: guiltyLine(failure.story, difference.guarantee, reference) ?? start,
        title: `${titleOf(difference.guarantee)}: ${name} is worse than ${names.before}`,
        message: [headlineText(failure), ...conditions, similar, '', ...detailLines(failure)].join(
          '\n',
        ),
      }
    }),
  )
}
