/** SIGTERM does the same to a simulated process as to Node itself, also as the first process of a container. */

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { describe, expect, it } from 'vitest'
import { simulate } from '../support/helpers/program.ts'
import { realModule } from '../support/helpers/real-module.ts'

/** Node as PID 1 of a new namespace, which `unshare` kills when it is killed itself. */
const CONTAINER = ['unshare', '--user', '--map-root-user', '--pid', '--kill-child'] as const
const hasContainers = spawnSync(CONTAINER[0], [...CONTAINER.slice(1), 'true']).status === 0

/** Much longer than any program needs to react, also on a busy machine. */
const GRACE_MS = 4_000

const RAISES_AGAIN = `process.once('SIGTERM', async (signal) => {
  await sleep(20)
  console.log('has cleaned up')
  process.kill(process.pid, signal)
  console.log('goes on')
})`

/** Programs, each with its output and its end. A timer keeps them alive. */
const PROGRAMS: Readonly<Record<string, { code: string; pid1?: boolean; does: string }>> = {
  'without a handler': { code: '', does: 'ends by the signal' },
  'without a handler, as PID 1': { code: '', pid1: true, does: 'is killed' },
  'with a handler for SIGINT': {
    code: `process.on('SIGINT', () => {})`,
    does: 'ends by the signal',
  },
  'with a handler that was removed': {
    code: `const never = () => {}; process.on('SIGTERM', never).off('SIGTERM', never)`,
    does: 'ends by the signal',
  },
  'with a handler that does nothing': {
    code: `process.on('SIGTERM', (...given) => console.log(given.join(' ')))`,
    does: 'SIGTERM 15; is killed',
  },
  'with a handler that clears the last timer': {
    code: `process.on('SIGTERM', () => clearInterval(alive))`,
    does: 'exit 0; exits',
  },
  'that has more to do before it exits': {
    code: `process.on('SIGTERM', () => clearInterval(alive))
process.once('beforeExit', () => sleep(20).then(() => (console.log('flushed'), (process.exitCode = 4))))`,
    does: 'flushed; exit 4; exits',
  },
  'with a handler that exits later': {
    code: `process.on('SIGTERM', () => sleep(20).then(() => process.exit(3)))`,
    does: 'exit 3; exits',
  },
  'with a handler that sends the signal again': {
    code: RAISES_AGAIN,
    does: 'has cleaned up; ends by the signal',
  },
  'with a handler that sends the signal again, as PID 1': {
    code: RAISES_AGAIN,
    pid1: true,
    does: 'has cleaned up; goes on; is killed',
  },
  'with a handler that sends another signal': {
    code: `process.on('SIGINT', (...given) => (console.log(given.join(' ')), process.exit()))
process.on('SIGTERM', () => (process.kill(process.pid, 'SIGINT'), console.log('sent')))`,
    does: 'sent; SIGINT 2; exit 0; exits',
  },
}

const fileOf = (code: string): string =>
  realModule({
    'program.cjs': `const { setTimeout: sleep } = require('node:timers/promises')
const alive = setInterval(() => {}, 1000)
process.on('exit', (code) => console.log('exit ' + code))
${code}
exports.acquire = () => undefined
console.log('ready')`,
  })

const inNode = async (file: string, pid1: boolean): Promise<string> => {
  const [command, ...given] = [...(pid1 ? CONTAINER : []), process.execPath, file]
  const child = spawn(command as string, given, { stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(child, 'close')
  const lines: string[] = []
  let kill: NodeJS.Timeout | undefined
  for await (const line of createInterface(child.stdout)) {
    if (line !== 'ready') lines.push(line)
    else {
      if (pid1) expect(spawnSync('pkill', ['-TERM', '-P', `${child.pid}`]).status).toBe(0)
      else child.kill('SIGTERM')
      kill = setTimeout(() => child.kill('SIGKILL'), GRACE_MS)
    }
  }
  const [, signal] = (await closed) as [number, string | null]
  clearTimeout(kill)
  const end = signal === null ? 'exits' : signal === 'SIGKILL' ? 'is killed' : 'ends by the signal'
  return [...lines, end].join('; ')
}

const inSimulation = (file: string, pid1: boolean): string => {
  const stop = { kind: 'stop', node: 'client-1', at: 100, graceMs: GRACE_MS, pid1 }
  const { lines, deaths } = simulate(file, 20_000, [stop])
  const [why = 'lives on'] = deaths
  const end = why.includes('grace period')
    ? 'is killed'
    : why.includes('no handler')
      ? 'ends by the signal'
      : 'exits'
  expect(deaths).toHaveLength(1)
  return [...lines.filter((line) => line !== 'ready'), end].join('; ')
}

const canSignalChild = hasContainers && spawnSync('pkill', ['--version']).status === 0

describe.each(Object.entries(PROGRAMS))('a program %s', (_name, { code, pid1 = false, does }) => {
  it(`in a simulated process: ${does}`, () => {
    expect(inSimulation(fileOf(code), pid1)).toBe(does)
  })

  it.skipIf(pid1 && !canSignalChild)('does the same in Node', async () => {
    expect(await inNode(fileOf(code), pid1)).toBe(does)
  })
})

describe('process.kill', () => {
  it('is refused for another process', () => {
    expect(() => simulate(fileOf('process.kill(4711)'))).toThrow(/would signal other processes/)
  })

  it('ends its own process without a fault, and the supervisor restarts it', () => {
    const { deaths } = simulate(fileOf('process.kill(process.pid)'), 250)
    expect(deaths).toEqual(['it has no handler for SIGTERM', 'it has no handler for SIGTERM'])
  })
})
