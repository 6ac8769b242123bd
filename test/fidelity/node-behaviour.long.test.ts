/** Small programs print the same in a simulated process as in Node, whose output is recorded beside them. */

// `UPDATE=1 npx vitest run test/fidelity/node-behaviour.long.test.ts` records the output of those that need no server. It needs Node 20.
// For a new program, create an empty `.log` first. The others are recorded by hand: those that start with `net-` or `fault-`
// need Redis, and those that start with `http-` need `node real-server.mjs`.

import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type * as Library from 'locksim'
import { realModule } from '../support/helpers/real-module.ts'

const FOLDER = join(import.meta.dirname, 'node-behaviour')

const PROGRAMS = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.log'))
  .map((file) => basename(file, '.log'))

const NEEDS_NETWORK = /^(?:dns|fault|http|net|tls)-/

/** Programs that start with `fault-` print `kill` at this time, and their server is back a second later. */
const KILL = { kind: 'crash', node: 'redis', at: 501, forMs: 1000 }

interface Difference {
  /** Why it stays, and why no lock can notice it. */
  readonly because: string
  readonly prints: readonly string[]
}

/** Programs that print something else in a simulated process. */
const DIFFERENCES: Readonly<Record<string, Difference>> = {
  'error-stack': {
    because:
      'printed stacks are part of the hash of a run, and their frames depend on the machine; packages that look up their caller get frames (error-caller)',
    prints: ['false 0', 'false'],
  },
  'fault-node-redis-killed': {
    because:
      'in the recording, the last reply of the handshake and that to PING came in one packet. Node prints these lines if they come in two, so no lock can tell the difference from a real network',
    prints: [
      ...['connect', 'ready', 'kill', 'error Error undefined Socket closed unexpectedly'],
      ...['command Error Socket closed unexpectedly', 'refused', 'connect', 'ready', 'again PONG'],
      'end',
    ],
  },
}

const overflow = (ms: number): string =>
  `TimeoutOverflowWarning: ${ms} does not fit into a 32-bit signed integer. Timeout duration was set to 1.`

/** The notes for the warnings of a program. Node prints them on standard error, which is not recorded. */
const WARNINGS: Readonly<Record<string, readonly string[]>> = {
  'events-max-listeners': [
    'MaxListenersExceededWarning: Possible EventEmitter memory leak detected. 11 x listeners added. MaxListeners is 10.',
  ],
  'process-deprecation': ['DeprecationWarning: [A1] old', 'DeprecationWarning: older'],
  'process-warning': ['one', 'two', 'three', 'TypeError: four'],
  'timer-clamping': [overflow(2 ** 31), overflow(Infinity)],
}

const textOf = (file: string): string => readFileSync(join(FOLDER, file), 'utf8')

/** The library as the package has it: bundling can change the order in which modules are evaluated. */
const BUNDLE = join(import.meta.dirname, '../../dist/bundle/library.js')
const { loadAlgorithms, parsePlan, run } = (await import(BUNDLE)) as typeof Library

/** The library only loads a module that works as a lock. So it is one, except on a client that no trial run has. */
const CLIENTS = 9
const HORIZON_MS = 20_000

const moduleFor = (name: string): string => `import { createRequire } from 'node:module'
import { hostname } from 'node:os'
import { answer } from './answers.mjs'
export const services = { localhost: answer }

const load = createRequire(import.meta.url)
const isProgram = hostname() === 'client-${CLIENTS}'
if (isProgram) load('./${name}.mjs')
const redis = isProgram ? undefined : new (load('ioredis'))('redis://redis', { lazyConnect: true })
export const acquire = () => redis?.set('lock', 'held', 'PX', 1000, 'NX') ?? new Promise(() => undefined)
export const release = () => redis.del('lock')`

/** What a program prints until its process ends. */
const simulated = async (name: string): Promise<readonly string[]> => {
  const file = realModule({
    // A name of its own, because compiled modules are cached by name.
    [`${name}.sim.mjs`]: moduleFor(name),
    ...Object.fromEntries([`${name}.mjs`, 'answers.mjs'].map((each) => [each, textOf(each)])),
  })
  await loadAlgorithms([file])
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: file,
    clients: CLIENTS,
    workload: { startMs: [...Array(CLIENTS - 1).fill(2 * HORIZON_MS), 0], retryMs: HORIZON_MS },
    horizonMs: HORIZON_MS,
    faults: name.startsWith('fault-') ? [KILL] : [],
  })
  const lines: string[] = []
  let hasEnded = false
  run(plan, {
    checkers: [],
    record(event) {
      if (event.kind === 'note' && !hasEnded) lines.push(event.text)
      if (event.kind === 'crashed' && event.why !== undefined) hasEnded = true
    },
  })
  return lines
}

/** Runs a program in Node, and saves its output without spaces at the ends of lines, as in notes. */
const record = (name: string): void => {
  if (!process.version.startsWith('v20.')) throw new Error('recording needs Node 20')
  const output = execFileSync(process.execPath, ['--no-warnings', join(FOLDER, `${name}.mjs`)], {
    encoding: 'utf8',
    env: {},
  })
  writeFileSync(join(FOLDER, `${name}.log`), output.replaceAll(/ +$/gm, ''))
}

const recorded = (name: string): readonly string[] => {
  if (process.env['UPDATE'] === '1' && !NEEDS_NETWORK.test(name)) record(name)
  return textOf(`${name}.log`).trimEnd().split('\n')
}

describe('a simulated process prints what Node printed', () => {
  it.each(PROGRAMS.filter((name) => !(name in DIFFERENCES)))('for %s', async (name) => {
    const expected = recorded(name)
    const lines = await simulated(name)
    const warnings = WARNINGS[name] ?? []
    expect(lines.filter((line) => !warnings.includes(line))).toEqual(expected)
    expect(lines.filter((line) => warnings.includes(line))).toEqual(warnings)
  })

  it.each(Object.entries(DIFFERENCES))('except for %s', async (name, { because, prints }) => {
    expect(prints).not.toEqual(recorded(name))
    expect({ because, prints: await simulated(name) }).toEqual({ because, prints })
  })
})
