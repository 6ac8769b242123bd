/** The cases of advice, and the edited modules that follow it. */

import { mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import { advise } from '../../../runs/explain/answer/advise.ts'
import { REPAIRS } from '../../../runs/explain/answer/repairs.ts'
import { diagnose } from '../../../runs/explain/diagnosis/diagnose.ts'
import { HINTS } from '../../../runs/engine/endings/hints.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { omitted } from '../../../runs/engine/plan/defaults.ts'
import { PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { statedFor } from '../../../runs/engine/plan/service-options.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { backends } from '../../../runs/real-code/adapter/backends/index.ts'
import { adviceText } from '../../../runs/output/text/answer-text.ts'
import { onStatedServers } from '../../../runs/plans/scenarios/stated-servers.ts'
import { restoredPlan, savedFile } from '../saved-file.ts'
import { FLAW_CASES, HINT_CASES } from './hint-cases.ts'
import { REPAIR_CASES } from './repair-cases.ts'
import type { AdviceCase, CasesOf, Edit, Version } from './versions.ts'

type CaseRun = NonNullable<AdviceCase['run']>

export const saved = savedFile<CaseRun>('advice', 'test/answers/advice')

const folder = mkdtempSync(join(tmpdir(), 'locksim-advice-'))
symlinkSync(
  join(import.meta.dirname, '../../../node_modules'),
  join(folder, 'node_modules'),
  'junction',
)

const applyEdit = (source: string, [text, replacement]: Edit): string => {
  const isFound = typeof text === 'string' ? source.includes(text) : source.search(text) >= 0
  if (!isFound) throw new Error(`the module has no ${String(text)}`)
  return source.replace(text, replacement)
}

/** The file of each edited text. */
const files = new Map<string, string>()

const editedFile = (original: string, edits: readonly Edit[]): string => {
  const source = edits.reduce(applyEdit, readFileSync(original, 'utf8'))
  const file = files.get(source) ?? join(mkdtempSync(join(folder, 'edit-')), basename(original))
  writeFileSync(file, source)
  files.set(source, file)
  return file
}

export const load = async ({ module, edits }: Version): Promise<AnyAlgorithm> => {
  const [path = '', ...exported] = module.split('#')
  const original = join(import.meta.dirname, '../..', path)
  const file = edits === undefined ? original : editedFile(original, edits)
  return (await loadAlgorithms([[file, ...exported].join('#')]))[0] as AnyAlgorithm
}

export const planFor = (
  lock: AnyAlgorithm,
  { service, fencing }: Version,
  plan: CaseRun['plan'],
): Plan => {
  const fields = { ...omitted(plan, 'statedOptions'), ...(fencing && { store: { fencing } }) }
  return onStatedServers(
    restoredPlan({ format: PLAN_FORMAT, ...fields }, lock),
    statedFor(lock, service),
  )
}

/** What locksim says about the failing run, and the version that follows it. */
export const follow = async (
  { before, after }: AdviceCase,
  { guarantee, plan: fields }: CaseRun,
) => {
  const algorithm = await load(before)
  const [target, plan] = [
    { runner: new Runner(algorithm), guarantee },
    planFor(algorithm, before, fields),
  ]
  const found = diagnose(target, plan)
  if (found === undefined) throw new Error(`the run does not violate ${guarantee}`)
  const { ending } = found
  const { repair, evidence } = advise(target, found.plan, ending, { isQuick: true })
  const advice = adviceText(repair, 'docs/')
  return {
    plan,
    ending,
    repair,
    evidence,
    advice,
    version: typeof after === 'function' ? after(advice) : after,
  }
}

/** The longest part of a text that is the same for all locks. */
const wordsOf = (text: string | ((detail: never) => string)): string =>
  typeof text === 'string'
    ? text
    : text('\n' as never)
        .split('\n')
        .reduce((one, other) => (other.length > one.length ? other : one))

export const KINDS: readonly (readonly [
  string,
  readonly (readonly [string, string])[],
  CasesOf<string>,
])[] = [
  ['repair', Object.entries(REPAIRS).map(([name, { text }]) => [name, text]), REPAIR_CASES],
  ['hint', Object.entries(HINTS).map(([name, text]) => [name, wordsOf(text)]), HINT_CASES],
  [
    'flaw',
    Object.values(backends).flatMap(({ service, complaints }) => [
      [`${service} none`, complaints.none],
      [`${service} stays`, wordsOf((name) => complaints.stays(name))],
    ]),
    FLAW_CASES,
  ],
]

/** Each case after its title, with the words of its advice and its failing run. */
export const ADVICE_CASES = KINDS.flatMap(([kind, texts, cases]) =>
  texts.flatMap(([name, words]) =>
    (cases[name] ?? []).map((one, index) => {
      const title = `${kind} ${name} ${index + 1}`
      const failingRun = (): CaseRun => one.run ?? (saved.read(title)[0] as CaseRun)
      return [title, { words, one, failingRun }] as const
    }),
  ),
)
