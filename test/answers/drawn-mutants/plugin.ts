/** Tells the mutation tool which mutants to ignore, and lists the survivors that are not accepted yet. */

import type { schema } from '@stryker-mutator/api/core'
import type { Ignorer } from '@stryker-mutator/api/ignore'
import { declareValuePlugin, PluginKind } from '@stryker-mutator/api/plugin'
import type { Reporter } from '@stryker-mutator/api/report'

import { accepted } from './accepted.ts'
import { changeOf } from './change.ts'

/** The part of a path in the syntax tree that is needed here. */
interface Path {
  readonly node: {
    readonly type: string
    readonly value?: unknown
    readonly key?: { readonly name?: string }
  }
  readonly parentPath: {
    readonly parent?: { readonly callee?: { readonly name?: string } }
  } | null
  readonly parent?: { readonly type: string }
}

/** A fixed text of three words or more: wrong wording is not a wrong verdict. Texts with numbers or names are templates. */
const isProse = ({ node }: Path): boolean =>
  node.type === 'StringLiteral' && /\S\s+\S+\s+\S/.test(String(node.value))

/** A name in a comparison. Another mutant already makes the comparison fail. */
const isCompared = ({ node, parent }: Path): boolean =>
  node.type === 'StringLiteral' &&
  (parent?.type === 'SwitchCase' || parent?.type === 'BinaryExpression')

/** A field that describes a checker. The contract tests check it, and these mutants would cost more than all others. */
const isLabel = ({ node, parentPath }: Path): boolean =>
  node.type === 'ObjectProperty' &&
  node.key?.name !== 'start' &&
  parentPath?.parent?.callee?.name === 'defineChecker'

const labels: Ignorer = {
  shouldIgnore(path) {
    if (isProse(path as Path)) return 'a text without numbers or names'
    if (isCompared(path as Path)) return 'a comparison that fails'
    return isLabel(path as Path) ? 'a description of a checker' : undefined
  },
}

const survived = ({ status }: schema.MutantResult): boolean =>
  status === 'Survived' || status === 'NoCoverage'

const survivors: Reporter = {
  onMutationTestReportReady({ files }) {
    let tried = 0
    let known = 0
    const unknown: string[] = []
    for (const [file, { source, mutants }] of Object.entries(files)) {
      tried += mutants.filter(({ status }) => status !== 'Ignored').length
      for (const mutant of mutants.filter(survived)) {
        const { from, to } = changeOf(source, mutant)
        if (accepted[file]?.some((entry) => entry.from === from && entry.to === to)) known++
        else unknown.push(`\n${file}:${mutant.location.start.line}\n- ${from}\n+ ${to}`)
      }
    }
    for (const text of unknown) console.log(text)
    console.log(`\n${tried} mutants tried; survivors: ${known} accepted, ${unknown.length} not`)
    if (unknown.length > 0) process.exitCode = 1
  },
}

/** The export that the tool expects from a plugin. */
export const strykerPlugins = [
  declareValuePlugin(PluginKind.Ignore, 'labels', labels),
  declareValuePlugin(PluginKind.Reporter, 'survivors', survivors),
]
