/** `new`: writes a model of a lock with its test, a copy of a built-in one, the module that runs a real lock or job, or the check for CI. */

import type { Workflow } from '../../runs/commands/new/create-ci.ts'
import { createLock } from '../../runs/commands/new/create-model.ts'
import { SHARDS_MAX } from '../../runs/commands/new/workflow-template.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'
import { newJson } from '../../runs/output/json/new-json.ts'
import { recordedLines } from '../../runs/output/text/check-text.ts'
import { hanging, indented } from '../../runs/output/text/style.ts'
import { EXIT } from '../../runs/engine/run/outcome.ts'
import { defineCommand } from '../command.ts'
import { START_HELP } from '../terminal/docs.ts'
import { writeJson } from '../terminal/io.ts'
import type { Io } from '../terminal/io.ts'
import { wholeNumber } from '../options/option-values.ts'
import { styleOf, writePage } from '../terminal/paint.ts'
import { liveCampaign } from '../terminal/progress.ts'
import { askService, SERVICE } from '../options/service-flag.ts'
import { warn } from '../../runs/engine/plan/warn.ts'
import { warningsOfCheck } from '../../runs/output/operation-warnings.ts'

interface NewOptions {
  readonly from?: string
  readonly real?: string
  readonly job?: string
  readonly dump?: string
  readonly ci?: string | true
  readonly shards?: number
  readonly service?: readonly string[]
  readonly dir?: string
  readonly js?: boolean
  readonly json?: boolean
}

const loadCreateReal = () => import('../../runs/real-code/new/create-real.ts')

type CreateRealLock = Awaited<ReturnType<typeof loadCreateReal>>['createRealLock']
type NewRealLock = Awaited<ReturnType<CreateRealLock>>

/** The folder that `--ci` records in. */
const CI_FOLDER = 'counterexamples'

const nextLines = (next: readonly string[]): readonly string[] => [
  '',
  'next:',
  ...next.map((command) => `  ${command}`),
]

const writeLines = (lines: readonly string[], io: Io): void =>
  writePage(lines.map((line) => `${line}\n`).join(''), io)

const guessLines = ({ guesses }: NewRealLock, io: Io): readonly string[] =>
  guesses.length === 0
    ? []
    : [
        '',
        'locksim guessed the following; edit the module where a guess is wrong:',
        ...guesses.flatMap((guess) => hanging('  - ', guess, styleOf(io))),
      ]

/** What a job did in its trial run, and what is left to write. */
const jobLines = (created: NewRealLock, io: Io): readonly string[] => {
  const { file, steps, problem, toChange, next } = created
  const style = styleOf(io)
  return [
    `${file}  ${problem === undefined ? 'runs your job; now write its invariant' : 'is written, but its job does not work yet'}`,
    ...[...(problem?.split('\n') ?? []), ...steps].flatMap((text) => indented(2, text, style)),
    ...(toChange.length === 0 ? [] : ['', 'to do:']),
    ...toChange.flatMap(({ line, code }) =>
      hanging(`  line ${line}: `, code.replace(/^.*TODO: /, ''), style),
    ),
    ...guessLines(created, io),
    ...nextLines(next),
  ]
}

/** The result of trying real code, or the reason why it does not run yet. */
const realLines = (created: NewRealLock, io: Io): readonly string[] => {
  const { file, dump, steps, problem, toChange, next } = created
  const style = styleOf(io)
  const answer =
    problem === undefined
      ? [`${file}  runs your lock; this is what it did:`, ...indented(2, steps.join(' '), style)]
      : [
          `${file}  to be completed: it does not run yet`,
          ...problem.split('\n').flatMap((text) => indented(2, text, style)),
          ...(dump === undefined ? [] : indented(2, `Its tables are in ${dump}.`, style)),
          ...toChange.flatMap(({ line, code }) => hanging(`  change line ${line}: `, code, style)),
          ...indented(
            2,
            'If the cause is in your project, fix it, delete the module and try again.',
            style,
          ),
        ]
  return [...answer, ...guessLines(created, io), ...nextLines(next)]
}

/** `--real` and `--job`: returns the exit code. */
const writeReal = async (
  request: Parameters<CreateRealLock>[0],
  json: boolean,
  io: Io,
): Promise<number> => {
  const { createRealLock } = await loadCreateReal()
  const { signal, follow, clear, exitCode } = liveCampaign(io)
  const { what, isJob = false } = request
  follow(() => ({ subject: what, phase: isJob ? 'trying the job' : 'trying its functions' }))
  const created = await createRealLock({ ...request, signal })
    .catch((error: unknown) => {
      if (!signal.aborted) throw error
    })
    .finally(clear)
  if (created === undefined) return exitCode(EXIT.inconclusive)
  const { file, dump = [], problem = null, steps, guesses, toChange, next } = created
  const files = [file, dump].flat()
  const help = problem === null ? [] : ['', START_HELP]
  if (json) writeJson(newJson({ files, problem, steps, guesses, toChange, next }), io)
  else writeLines([...(isJob ? jobLines : realLines)(created, io), ...help], io)
  return problem === null || isJob ? EXIT.held : EXIT.input
}

/** `--dump`: returns the exit code. */
const writeDump = async (module: string, json: boolean, io: Io): Promise<number> => {
  const { createDump } = await import('../../runs/real-code/dump/make-dump.ts')
  const { signal, follow, clear, exitCode } = liveCampaign(io)
  follow(() => ({ subject: module, phase: 'building its tables in PGlite' }))
  const created = await createDump(module, signal)
    .catch((error: unknown) => {
      if (!signal.aborted) throw error
    })
    .finally(clear)
  if (created === undefined) return exitCode(EXIT.inconclusive)
  const { file, steps, next } = created
  if (json) writeJson(newJson({ files: [file], steps, next }), io)
  else {
    const lines = steps.flatMap((text) => indented(2, text, styleOf(io)))
    writeLines([`${file}  is the dump; commit it`, ...lines, ...nextLines(next)], io)
  }
  return EXIT.held
}

const workflowLine = ({ path, isNew }: Workflow, shards = 1): string =>
  isNew
    ? `${path}  runs the check in each pull request${shards === 1 ? '' : `, in ${shards} shards`}`
    : `${path}  was there already, and is unchanged`

/** `--ci` without a lock: returns the exit code. */
const setUpShards = async (options: NewOptions, io: Io): Promise<number> => {
  const { dir = CI_FOLDER, shards, service, json = false } = options
  if (shards === undefined || service !== undefined) {
    throw new InputError('name the lock to record, e.g. `npx locksim new --ci ./my-lock.sim.ts`')
  }
  const { shardCi } = await import('../../runs/commands/new/create-ci.ts')
  const { workflow, next } = await shardCi(dir, shards)
  const files = workflow.isNew ? [workflow.path] : []
  if (json) writeJson(newJson({ files, next }), io)
  else writeLines([workflowLine(workflow, shards), ...nextLines(next)], io)
  return EXIT.held
}

/** `--ci`: returns the exit code. */
const setUpCi = async (lock: string, options: NewOptions, io: Io): Promise<number> => {
  const { createCi } = await import('../../runs/commands/new/create-ci.ts')
  const { signal, follow, clear, exitCode } = liveCampaign(io)
  const { dir: folder = CI_FOLDER, shards, service, json = false } = options
  follow(() => ({ subject: lock, phase: 'recording its verdicts' }))
  const request = { lock, folder, shards, signal, workers: 1, ...askService(service) }
  const { recorded, workflow, next } = await createCi(request).finally(clear)
  const [checked] = recorded.locks
  if (checked === undefined) return exitCode(EXIT.inconclusive)
  if (workflow === undefined) {
    const why = checked.differences.map(({ message }) => message).join('; ')
    throw new InputError(`${checked.algorithm} was not recorded: ${why}`)
  }
  const records = recorded.changes.filter(({ what }) => what === 'recorded').map(({ path }) => path)
  const files = [...new Set(records), ...(workflow.isNew ? [workflow.path] : [])]
  if (json) {
    warningsOfCheck(checked).forEach(warn)
    writeJson(newJson({ files, next }), io)
    return EXIT.held
  }
  const style = styleOf(io)
  writeLines(
    [
      ...recordedLines(checked, style),
      '',
      `${records[0]}  today’s results, with counterexamples`,
      workflowLine(workflow, shards),
      ...nextLines(next),
    ],
    io,
  )
  return EXIT.held
}

/** The options that `--from` cannot be used with, and why. */
const NOT_WITH_FROM = [
  ['real', 'it copies a model, and --real tests real code'],
  ['job', 'it copies a model, and --job tests real code'],
  ['ci', 'write the copy first, then record it with `npx locksim new --ci`'],
  ['js', 'the copy is TypeScript, which locksim runs in any project without a compiler'],
] as const

const NOT_WITH_DUMP = ['from', 'real', 'job', 'ci', 'shards', 'service', 'dir', 'js']

/** `--from`: returns the exit code. */
const writeCopy = async (
  name: string | undefined,
  from: string,
  { dir: folder = '.', json = false }: NewOptions,
  io: Io,
): Promise<number> => {
  const { createCopy } = await import('../../runs/commands/new/copy/create-copy.ts')
  const created = createCopy({ name, from, folder })
  if (json) writeJson(newJson(created), io)
  else
    writeLines(
      [`${created.files[0]}  a copy of ${from}, for you to change`, ...nextLines(created.next)],
      io,
    )
  return EXIT.held
}

export const command = defineCommand<NewOptions>({
  example:
    'npx locksim new --real ./my-lock.ts\nnpx locksim new --real ./locks.ts#withJobLock\nnpx locksim new --real redlock\nnpx locksim new --job ./bank.ts#withdraw\nnpx locksim new my-lock\nnpx locksim new my-lock --from redlock\nnpx locksim new --ci ./my-lock.sim.ts',
  declare(command) {
    command
      .argument('[name]', 'name of the lock, e.g. my-lock')
      .option(
        '--from <model>',
        'copy a built-in model to change it, e.g. redlock (see `npx locksim list algorithms`)',
      )
      .option(
        '--real <file or package>',
        'test real code on Redis or PostgreSQL: your own file (./file.ts#name chooses the function), or a package such as redlock; without it, a model is written',
      )
      .option(
        '--job <file#function>',
        'test a whole operation: write the module that runs this function or method (./bank.ts#Bank.withdraw) as a job; you add the invariant on its data',
      )
      .option(
        '--dump <module>',
        'let PGlite build the tables of a module from its migrations or entities, and write or refresh their dump; the module stays as it is',
      )
      .option(
        '--ci [lock]',
        `record what a lock does today in the folder ${CI_FOLDER} or in --dir, and write a workflow for GitHub Actions that checks it`,
      )
      .option(
        '--shards <n>',
        'with --ci: split the check among this many machines; without a lock, only the workflow is written',
        wholeNumber(1, SHARDS_MAX),
      )
      .option(...SERVICE)
      .option(
        '--dir <folder>',
        'where to write it (default: the current folder, or that of the file)',
      )
      .option('--js', 'write JavaScript instead of TypeScript')
      .option('--json', 'print the result as JSON')
      .addHelpText('after', '\nNo file that you wrote is ever overwritten.')
  },
  async run([name], options, io) {
    const { from, real, job, ci, service, dir, js = false, json = false } = options
    if (options.dump !== undefined) {
      const [other] = Object.keys(options).filter((flag) => NOT_WITH_DUMP.includes(flag))
      if (other === undefined && name === undefined) return writeDump(options.dump, json, io)
      throw new InputError(
        `--dump takes only a module that exists, and no ${other === undefined ? 'name' : `--${other}`}; --real and --job write a dump by themselves if they need one`,
      )
    }
    for (const [flag, why] of from === undefined ? [] : NOT_WITH_FROM) {
      if (options[flag] !== undefined)
        throw new InputError(`--from cannot be used with --${flag}: ${why}`)
    }
    if (job !== undefined && real !== undefined)
      throw new InputError(
        'use either --job, which tests the data of an operation, or --real, which tests a lock',
      )
    if (job !== undefined && ci !== undefined)
      throw new InputError(
        '--ci records a finished module; run --job without it, write the invariant, and then pass the module to `npx locksim new --ci`',
      )
    if (ci !== undefined) {
      const [lock, another] = ci === true ? [name] : [ci, name]
      if (real === undefined && another === undefined)
        return lock === undefined ? setUpShards(options, io) : setUpCi(lock, options, io)
      throw new InputError('--ci takes one lock that exists; write it first with `npx locksim new`')
    }
    if (options.shards !== undefined) {
      throw new InputError(
        `--shards needs --ci: \`npx locksim new --ci --shards ${options.shards}\``,
      )
    }
    if (service !== undefined) {
      throw new InputError(
        "--service needs --ci; a module says it with `export const locksim = { service: { persistence: 'always' } }`",
      )
    }
    if (from !== undefined) return writeCopy(name, from, options, io)
    const what = real ?? job
    if (what !== undefined)
      return writeReal(
        { what, isJob: job !== undefined, name, folder: dir, javascript: js },
        json,
        io,
      )
    if (name === undefined) {
      throw new InputError(
        'name the lock: `npx locksim new my-lock` writes a model of one, and `npx locksim new --real ./my-lock.ts` tests your own code',
      )
    }
    const created = createLock({ name, folder: dir ?? '.', javascript: js })
    if (json) {
      writeJson(newJson(created), io)
      return 0
    }
    const [lock = '', test = ''] = created.files
    writeLines(
      [
        `${lock}  the lock: a lease on one Redis key, as a start`,
        `${test}  its test`,
        ...nextLines(created.next),
      ],
      io,
    )
    return 0
  },
})
