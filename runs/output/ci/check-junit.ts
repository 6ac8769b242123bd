/** The result of a check as JUnit XML: a suite for each lock, a case for each counterexample and each guarantee. */

import type { CheckResult } from '../../commands/check/check-folder.ts'
import type { CheckDifference } from '../../commands/check/differences.ts'
import type { LockCheck } from '../../commands/check/lock-task.ts'
import { shardText } from '../../commands/check/shard.ts'
import { splitPath } from '../../files/json-file.ts'
import { printableLines } from '../../engine/plan/printable.ts'
import type { CheckFailures } from '../text/check-text.ts'
import { checkFindings } from './check-findings.ts'
import { textOf } from './finding.ts'
import { inRepository } from './repository-path.ts'
import { shortened } from './shortened.ts'
import { xmlDocument } from './xml.ts'
import type { XmlElement } from './xml.ts'

/** Lists of failed tests show this attribute in a line or two. The complete text is in the failure itself. */
const MESSAGE_MAX = 500

interface Case {
  readonly name: string
  readonly file: string | undefined
  readonly failures: readonly CheckDifference[]
}

const casesOf = ({ files, verdicts, differences }: LockCheck): readonly Case[] => [
  ...files.map(({ path, counterexample: { guarantee } }) => ({
    name: `${guarantee}: ${path}`,
    file: path,
    failures: differences.filter(({ file }) => file === path),
  })),
  ...Object.keys(verdicts).map((guarantee) => ({
    name: `${guarantee} in fresh runs`,
    file: undefined,
    failures: differences.filter((one) => one.file === undefined && one.guarantee === guarantee),
  })),
  {
    name: 'its own code runs',
    file: undefined,
    failures: differences.filter(({ guarantee }) => guarantee === undefined),
  },
]

type Findings = ReturnType<typeof checkFindings>

const failureOf = (
  failures: readonly CheckDifference[],
  findings: Findings,
): readonly XmlElement[] =>
  failures.slice(0, 1).map(({ message, kind }) => ({
    name: 'failure',
    attributes: { message: shortened(printableLines(message), MESSAGE_MAX), type: kind },
    inside: findings
      .filter(({ difference }) => failures.includes(difference))
      .map((finding) => printableLines(textOf([finding])))
      .join('\n\n'),
  }))

const countsOf = (cases: readonly Case[]) => ({
  tests: cases.length,
  failures: cases.filter(({ failures }) => failures.length > 0).length,
  errors: 0,
  skipped: 0,
})

const suiteOf = (lock: LockCheck, findings: Findings): XmlElement => {
  const algorithm = printableLines(lock.algorithm)
  const cases = casesOf(lock)
  return {
    name: 'testsuite',
    attributes: { name: algorithm, ...countsOf(cases) },
    inside: cases.map(({ name, file, failures }) => ({
      name: 'testcase',
      attributes: {
        classname: algorithm,
        name: printableLines(name),
        file: file === undefined ? undefined : printableLines(inRepository(splitPath(file).file)),
      },
      inside: failureOf(failures, findings),
    })),
  }
}

export const checkJunit = (result: CheckResult, failures: CheckFailures): string => {
  const findings = checkFindings(result, failures)
  const name = result.shard && `locksim, shard ${shardText(result.shard)}`
  return xmlDocument({
    name: 'testsuites',
    attributes: { name, ...countsOf(result.locks.flatMap(casesOf)) },
    inside: result.locks.map((lock) => suiteOf(lock, findings)),
  })
}
