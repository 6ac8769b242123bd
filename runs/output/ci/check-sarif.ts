/** The result of a check as SARIF 2.1.0: a rule for each guarantee, a result for each line that a difference is about. */

import { isAbsolute } from 'node:path'
import { pathToFileURL } from 'node:url'
import { checkers } from '#checkers'
import type { CheckResult } from '../../commands/check/check-folder.ts'
import { VERSION } from '../../files/version.ts'
import { printableLines } from '../../engine/plan/printable.ts'
import type { CheckFailures } from '../text/check-text.ts'
import { checkFindings } from './check-findings.ts'
import type { CheckFinding } from './check-findings.ts'
import { byPlace, textOf } from './finding.ts'

/** The rule for locks whose own code fails. */
const OWN_CODE = 'own-code'

const ruleOf = ({ difference: { guarantee } }: CheckFinding): string => guarantee ?? OWN_CODE

/**
 * Braces stand for arguments (SARIF 2.1.0, 3.11.5), and `[text](target)` is a link (3.11.6). Brackets elsewhere stay as they are,
 * because many viewers show the backslashes.
 */
const asMessage = (text: string): string => {
  const plain = printableLines(text).replace(/[{}]/g, (brace) => brace + brace)
  return plain.includes('](') ? plain.replace(/[\\[\]]/g, String.raw`\$&`) : plain
}

const asUri = (path: string): string =>
  isAbsolute(path) ? pathToFileURL(path).href : path.split('/').map(encodeURIComponent).join('/')

/** An upload replaces the results of its category, so each shard has its own. GitHub reads it from the id, up to the last slash. */
const categoryOf = ({ shard }: CheckResult) =>
  shard && { automationDetails: { id: `locksim/shard-${shard.index}-of-${shard.count}/` } }

export const checkSarif = async (result: CheckResult, failures: CheckFailures): Promise<string> => {
  // Loaded only when SARIF is requested.
  const { SarifBuilder, SarifResultBuilder, SarifRuleBuilder, SarifRunBuilder } =
    await import('node-sarif-builder')
  const found = checkFindings(result, failures)
  const run = new SarifRunBuilder({
    columnKind: 'utf16CodeUnits',
    ...categoryOf(result),
  }).initSimple({
    toolDriverName: 'locksim',
    toolDriverVersion: VERSION,
  })
  const rules = [
    ...checkers.map(({ guarantee, summary }) => ({
      id: guarantee as string,
      summary,
      page: 'reference/checkers.md',
    })),
    {
      id: OWN_CODE,
      summary: 'the code of a lock runs without breaking the rules of the simulation',
      page: 'guides/write-a-model.md#errors-in-the-code-of-a-lock',
    },
  ]
  for (const { id, summary, page } of rules) {
    const own = found.filter((finding) => ruleOf(finding) === id)
    if (own.length === 0) continue
    // GitHub requires all three texts.
    const rule = new SarifRuleBuilder({
      help: { text: `See docs/${page} in the package locksim.` },
    })
    run.addRule(
      rule.initSimple({ ruleId: id, shortDescriptionText: summary, fullDescriptionText: summary }),
    )
    // GitHub identifies an alert by its rule and its line, so several results for the same line would replace each other.
    for (const group of byPlace(own)) {
      const [{ lock, place }] = group
      const text = textOf(group)
      const one = new SarifResultBuilder().initSimple({
        ruleId: id,
        level: 'error',
        messageText: asMessage(
          text.startsWith(`${lock.algorithm} `) ? text : `${lock.algorithm}: ${text}`,
        ),
        fileUri: asUri(place.file),
      })
      // Without its last column, the region is the whole line.
      one.setLocationRegion({ startLine: place.line, startColumn: 1, endLine: place.line })
      run.addResult(one)
    }
  }
  const sarif = new SarifBuilder()
  sarif.addRun(run)
  return `${sarif.buildSarifJsonString({ indent: true })}\n`
}
