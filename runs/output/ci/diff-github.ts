/** A comparison as annotations of GitHub Actions, at the lines of the new version. */

import { isPathReference } from '../../engine/plan/reference.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import { assumedOf } from '../../explain/answer/answer.ts'
import type { Story } from '../../explain/story/story.ts'
import { aboutDifference, diffSummary, similarText } from '../diff-report.ts'
import type { DiffReportInput } from '../diff-report.ts'
import { eventLines } from './finding.ts'
import { guiltyLine, moduleStart } from './place.ts'
import { annotationLines } from './workflow-commands.ts'

/** An error for each thing that makes the new version worse, or for the reason why the versions could not be compared. */
export const diffGithub = (input: DiffReportInput): string => {
  const { names, references, result, stories } = input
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
    worse.map((difference) => {
      const { guarantee, counterexample } = difference
      const story = stories.get(difference) as Story
      const similar = `${similarText(difference, names)}.`
      return {
        place: guiltyLine(story, guarantee, reference) ?? start,
        title: `${aboutDifference(difference)}: ${name} is worse than ${names.before}`,
        message: [
          counterexample.sentence,
          ...conditions,
          similar,
          '',
          ...eventLines(story, guarantee),
        ].join('\n'),
      }
    }),
  )
}
