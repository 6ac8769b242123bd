/** The result of a check as annotations of GitHub Actions. */

import type { CheckResult } from '../../commands/check/check-folder.ts'
import { shardText } from '../../commands/check/shard.ts'
import { checkFindings } from './check-findings.ts'
import { byPlace, textOf } from './finding.ts'
import { annotationLines } from './workflow-commands.ts'
import { warningsOfCheck } from '../operation-warnings.ts'
import type { CheckFailures } from '../text/check-text.ts'
import { moduleStart } from './place.ts'

const listOnce = (texts: readonly string[]): string => [...new Set(texts)].join(', ')

const warningLines = ({ locks }: CheckResult): string =>
  annotationLines(
    locks.flatMap((lock) =>
      warningsOfCheck(lock).map((message) => ({
        level: 'warning' as const,
        place: moduleStart(lock.algorithm),
        title: lock.algorithm,
        message,
      })),
    ),
  )

/** An error for each line that a difference is about, and the warnings on operations. */
export const checkGithub = (result: CheckResult, failures: CheckFailures): string =>
  annotationLines(
    byPlace(checkFindings(result, failures)).map((group) => {
      const locks = listOnce(group.map(({ lock }) => lock.algorithm))
      const [{ place }] = group
      const shard = result.shard === undefined ? '' : ` (shard ${shardText(result.shard)})`
      return {
        place,
        title: `${locks}: ${listOnce(group.map(({ about }) => about))}${shard}`,
        message: textOf(group),
      }
    }),
  ) + warningLines(result)
