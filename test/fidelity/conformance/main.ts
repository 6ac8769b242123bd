/** `npm run conformance`: plays drawn sequences on real servers and compares the answers with those of the models. */

import { parseArgs } from 'node:util'
import { watch } from '../../support/runner/watchdog.ts'
import type { AnyComparison, Difference } from './comparison.ts'
import { comparisons } from './index.ts'
import { howToInstall, missingPackages } from './installation.ts'
import { findMistake } from './planted.ts'
import { Selection, writeRecorded } from './recorded.ts'
import { FAILURES_MAX, survey } from './survey.ts'
import type { Finding } from './survey.ts'

const USAGE = `npm run conformance -- [service …] [options]

Plays random sequences on real servers and compares every answer with the models.
Services: ${comparisons.map(({ name }) => name).join(', ')}; all if none is named.

  --runs <n>    sequences per service (default 1000)
  --seed <n>    the first sequence; a difference names its own (default 1)
  --subject <s> only the subjects whose names contain this string
  --record      save about 300 of them, with the answers, for the tests
  --mistakes    put deliberate errors into the models and say when each is found
  --missing     only print the Debian packages that are not installed
  --conda-forge with --missing: those of conda-forge, for servers that Debian lacks`

const RECORDED_MAX = 300

interface Settings {
  readonly runs: number
  readonly seed: number
  readonly subject: string
  readonly record: boolean
  readonly mistakes: boolean
}

/** The steps up to the difference, and both answers to the last one. */
const findingText = (
  comparison: AnyComparison,
  { subject, seed, recording, difference }: Finding,
  only: string,
): string => {
  const { step, kind, real, model }: Difference = difference
  const steps = comparison.lines(recording).slice(0, step + 1)
  return [
    `\n  ${kind} (${subject})`,
    ...steps.map((line) => `    ${line}`),
    `    real:  ${JSON.stringify(real)}`,
    `    model: ${JSON.stringify(model)}`,
    `  Again: npm run conformance -- ${comparison.name} --runs 1 --seed ${seed}${only && ` --subject '${only}'`}`,
  ].join('\n')
}

const plantMistakes = async (
  comparison: AnyComparison,
  recordings: readonly unknown[],
): Promise<boolean> => {
  let isAllFound = true
  for (const mistake of comparison.mistakes) {
    watch(`the mistake "${mistake.fault}"`)
    const found = await findMistake(comparison, mistake, recordings)
    if (typeof found !== 'number') isAllFound = false
    const text = found === undefined ? `not found in ${recordings.length}` : `found after ${found}`
    console.log(`  ${typeof found === 'string' ? found : text}: ${mistake.fault}`)
  }
  return isAllFound
}

/** Runs one comparison and prints the result. Returns whether everything was as expected. */
const compare = async (comparison: AnyComparison, settings: Settings): Promise<boolean> => {
  watch(`the start of ${comparison.name}`)
  const server = await comparison.start()
  try {
    const selection = new Selection(comparison, RECORDED_MAX)
    if (settings.record) {
      for (const [title, sequence] of Object.entries(comparison.examples)) {
        watch(`the example "${title}"`)
        const recording = await server.play(sequence, { lane: 0, alone: true })
        selection.offer({ title, isExample: true, recording })
      }
    }
    const recordings: unknown[] = []
    const result = await survey(comparison, server, settings, (played) => {
      watch(`a sequence on ${comparison.name}`)
      const { subject, recording, difference } = played
      if (settings.mistakes) recordings.push(recording)
      if (settings.record && difference === undefined) {
        selection.offer({ title: subject, isExample: false, recording })
      }
    })
    const { sequences, steps, seconds, known, unsteady, findings, failures } = result
    const listed = [...known.values()].reduce((sum, count) => sum + count, 0)
    const counts = [
      `${sequences} sequences, ${steps} steps, ${seconds.toFixed(0)} s`,
      `${findings.length || 'no'} unlisted difference${findings.length > 1 ? 's' : ''}`,
      ...(listed > 0 ? [`${listed} listed`] : []),
      ...(unsteady > 0 ? [`${unsteady} did not come again`] : []),
      ...(failures.length > 0 ? [`${failures.length} not played: ${failures.at(-1)}`] : []),
    ]
    console.log(`${comparison.name}: ${counts.join('; ')}`)
    for (const finding of findings) console.log(findingText(comparison, finding, settings.subject))
    if (settings.record) {
      writeRecorded(comparison, selection.chosen)
      console.log(`  ${selection.chosen.length} recorded`)
    }
    const isAllFound = !settings.mistakes || (await plantMistakes(comparison, recordings))
    return findings.length === 0 && isAllFound && failures.length < FAILURES_MAX
  } finally {
    await server.end()
  }
}

const withSubjects = (comparison: AnyComparison, part: string): AnyComparison => {
  const all = Object.entries(comparison.subjects)
  const chosen = all.filter(([name]) => name.includes(part))
  if (chosen.length > 0) return { ...comparison, subjects: Object.fromEntries(chosen) }
  throw new Error(`no subject has "${part}"; there are ${all.map(([name]) => name).join(', ')}`)
}

const wholeNumber = (name: string, text: string): number => {
  const value = Number(text)
  if (Number.isSafeInteger(value) && value > 0) return value
  throw new Error(`--${name} must be an integer above 0, not "${text}"`)
}

const main = async (words: readonly string[]): Promise<number> => {
  const { positionals, values } = parseArgs({
    args: [...words],
    allowPositionals: true,
    options: {
      runs: { type: 'string', default: '1000' },
      seed: { type: 'string', default: '1' },
      subject: { type: 'string', default: '' },
      record: { type: 'boolean', default: false },
      mistakes: { type: 'boolean', default: false },
      missing: { type: 'boolean', default: false },
      'conda-forge': { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) {
    console.log(USAGE)
    return 0
  }
  const settings = {
    ...values,
    runs: wholeNumber('runs', values.runs),
    seed: wholeNumber('seed', values.seed),
  }
  const names = comparisons.map(({ name }) => name)
  const unknown = positionals.find((each) => !names.includes(each))
  if (unknown !== undefined) {
    throw new Error(`unknown service "${unknown}"; there are ${names.join(', ')}`)
  }
  const asked = comparisons.filter(
    ({ name }) => positionals.length === 0 || positionals.includes(name),
  )
  if (values.missing) {
    const needs = Object.assign({}, ...asked.map((each) => each.needs)) as AnyComparison['needs']
    const { debian, condaForge } = missingPackages(needs)
    console.log((values['conda-forge'] ? condaForge : debian).join(' '))
    return 0
  }
  let isFine = true
  for (const comparison of asked) {
    const installation = howToInstall(comparison.needs)
    if (installation !== undefined) {
      console.log(`not tested: the real ${comparison.name}; to install it: ${installation}`)
      continue
    }
    try {
      if (!(await compare(withSubjects(comparison, settings.subject), settings))) isFine = false
    } catch (error) {
      // The other comparisons still run.
      console.error(`${comparison.name}: ${error instanceof Error ? error.message : String(error)}`)
      isFine = false
    }
  }
  return isFine ? 0 : 1
}

try {
  process.exitCode = await main(process.argv.slice(2))
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
}
// A client library may keep a timer.
process.exit()
