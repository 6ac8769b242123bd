/** A project of a user of a release, in which another version of locksim is installed. */
import { spawn } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'

const TIME_MAX_MS = 300_000

/** The words after `node check.mjs`: the checkout, and the options. */
export const {
  positionals: [checkout],
  values: { only, record: isRecording },
} = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string' }, record: { type: 'boolean', default: false } },
})

/**
 * Copies the project of a release to a temporary folder, and installs the checkout and its test tools in it.
 *
 * @param kit the folder of the release
 */
export const openProject = (kit) => {
  if (checkout === undefined || !existsSync(join(checkout, 'bin/locksim.js'))) {
    console.error(
      'usage: node check.mjs CHECKOUT [--only PART]   (a checkout of locksim that was built)',
    )
    process.exit(2)
  }
  const root = realpathSync(checkout)
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'released-')))
  cpSync(join(kit, 'project'), folder, { recursive: true })
  const packages = join(folder, 'node_modules')
  mkdirSync(join(packages, '@types'), { recursive: true })
  symlinkSync(root, join(packages, 'locksim'), 'junction')
  for (const name of ['ioredis', 'pg', 'vitest', '@types/node']) {
    symlinkSync(join(root, 'node_modules', name), join(packages, name), 'junction')
  }

  /** Runs Node in the project. A command that does not end by itself has done its job when its output matches `until`. */
  const run = (words, { until } = {}) =>
    new Promise((resolve) => {
      const env = { ...process.env, NO_COLOR: '1', FORCE_COLOR: '0', CI: '1' }
      const stdio = ['ignore', 'pipe', 'pipe']
      const child = spawn(process.execPath, words, { cwd: folder, env, stdio })
      const said = { out: '', err: '' }
      let isDone = false
      const timer = setTimeout(() => child.kill('SIGKILL'), TIME_MAX_MS)
      const hear = (name) => (text) => {
        said[name] += text
        if (until?.test(said.out)) isDone = child.kill('SIGINT')
      }
      child.stdout.setEncoding('utf8').on('data', hear('out'))
      child.stderr.setEncoding('utf8').on('data', hear('err'))
      child.on('close', (code) => {
        clearTimeout(timer)
        resolve({ code: isDone ? 0 : code, ...said })
      })
    })

  return {
    folder,
    run,
    locksim: (words, options) => run([join(packages, 'locksim/bin/locksim.js'), ...words], options),
    /** Errors of the compiler in the programs of the project. */
    typeErrors: async () => {
      const { code, out } = await run([join(root, 'node_modules/typescript/bin/tsc'), '-p', '.'])
      return code === 0 ? [] : out.trim().split('\n').slice(0, 20)
    },
    /** The failed tests of a file, each with its name and the reason. */
    failedTests: async (file) => {
      const words = ['node_modules/vitest/vitest.mjs', 'run', file, '--reporter=json']
      const { out, err } = await run(words)
      const begin = out.indexOf('{')
      if (begin < 0) return [`${file}: ${firstLineOf({ out, err })}`]
      const { testResults, numPassedTests } = JSON.parse(out.slice(begin))
      if (numPassedTests === 0) return [`${file}: no test passed`]
      return testResults.flatMap(({ assertionResults }) =>
        assertionResults
          .filter(({ status }) => status !== 'passed')
          .map(({ title, failureMessages: [why] }) => `${file}, ${title}: ${why?.split('\n')[0]}`),
      )
    },
    remove: () => rmSync(folder, { recursive: true, force: true }),
  }
}

/** The first line that a process has printed, of its errors if there are any. */
export const firstLineOf = ({ out, err }) => (err.trim() || out.trim()).split('\n')[0]

/** What a program prints as its last line, which is JSON; or else the error that ended it. */
export const resultOf = (said) => {
  try {
    return { value: JSON.parse(said.out.trim().split('\n').at(-1)) }
  } catch {
    return { error: /(\w*Error: .*)/.exec(said.err)?.[1] ?? firstLineOf(said) }
  }
}

/** Runs the parts whose names contain the text of `--only`, or `otherwise` if there are none. */
export const runParts = async (parts, otherwise) => {
  const chosen = Object.keys(parts).filter((name) => only === undefined || name.includes(only))
  for (const name of chosen.length > 0 ? chosen : [otherwise]) await parts[name]()
}

/** Prints what broke, and sets the exit code. */
export const report = (broken, notes = []) => {
  for (const note of notes) console.log(`note   ${note}`)
  for (const one of broken) console.log(`BROKEN ${one.slice(0, 300)}`)
  console.log(broken.length === 0 ? 'nothing broke' : `${broken.length} broke`)
  process.exitCode = broken.length === 0 ? 0 : 1
}
