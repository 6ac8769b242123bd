/** `process`: each simulated process has its own. */

import { host, outside } from './environment.ts'
import type { EventEmitter as Emitter } from 'node:events'
import { EventEmitter } from './events.ts'
import { EXITED } from './failures.ts'
import { checkFunction } from './node-errors.ts'
import { refused } from './partial-modules.ts'
import { loadingNow } from './loading.ts'
import { emitWarning } from './process-warnings.ts'
import { print } from './program-output.ts'
import { kill } from './signals.ts'
import { hrtime } from './time.ts'

const MEGABYTE = 2 ** 20

const outlet = (fd: number): object =>
  Object.assign(new EventEmitter(), {
    fd,
    isTTY: false,
    writable: true,
    write(text: unknown, ...rest: readonly unknown[]): boolean {
      print(String(text))
      const done = rest.at(-1)
      if (typeof done === 'function') outside.nextTick(done as () => void)
      return true
    },
    end: () => undefined,
  })

const LOADS = { because: 'reaches into Node itself', instead: 'a package written in JavaScript' }

/** Properties that all processes share. */
const common = Object.setPrototypeOf(
  {
    title: 'node',
    pid: 1,
    ppid: 0,
    platform: 'linux',
    arch: 'x64',
    // Libraries decide by it which functions they can call.
    version: host.version,
    versions: host.versions,
    release: { name: 'node' },
    config: { target_defaults: {}, variables: {} },
    features: {},
    execArgv: [],
    execPath: 'node',
    argv0: 'node',
    stdin: Object.assign(new EventEmitter(), { fd: 0, isTTY: false, resume: () => undefined }),
    stdout: outlet(1),
    stderr: outlet(2),
    nextTick(task: (...given: readonly unknown[]) => void, ...given: readonly unknown[]) {
      checkFunction('callback', task)
      outside.nextTick(given.length === 0 ? task : () => task(...given))
    },
    hrtime,
    uptime: () => outside.monotonicMs() / 1_000,
    cwd: () => host.view().folder,
    umask: () => 18,
    getuid: () => 1_000,
    geteuid: () => 1_000,
    getgid: () => 1_000,
    getegid: () => 1_000,
    cpuUsage: () => ({ user: 0, system: 0 }),
    memoryUsage: Object.assign(
      () => ({
        rss: 64 * MEGABYTE,
        heapTotal: 32 * MEGABYTE,
        heapUsed: 16 * MEGABYTE,
        external: MEGABYTE,
        arrayBuffers: 0,
      }),
      { rss: () => 64 * MEGABYTE },
    ),
    // The type of the machine, which packages with native parts read.
    report: { getReport: () => ({ header: { glibcVersionRuntime: '2.36' }, sharedObjects: [] }) },
    emitWarning,
    kill,
    binding: refused('process.binding()', LOADS),
    dlopen: refused('process.dlopen()', LOADS),
    [Symbol.toStringTag]: 'process',
  },
  EventEmitter.prototype,
) as Emitter

/** The name of an environment variable, as opposed to properties that are read from any object. */
const VARIABLE = /^[A-Z][A-Z\d_]*$/

const noteMissing = (target: object, key: string | symbol): void => {
  if (!(key in target) && VARIABLE.test(String(key))) loadingNow()?.missing.add(String(key))
}

/** Environment variables: values become strings, and those of the real machine are not included. */
const environment = (): Record<string, string> =>
  new Proxy<Record<string, string>>(
    { NODE_ENV: 'production' },
    {
      get(target, key) {
        noteMissing(target, key)
        return Reflect.get(target, key)
      },
      has(target, key) {
        noteMissing(target, key)
        return Reflect.has(target, key)
      },
      set(target, key, value) {
        loadingNow()?.missing.delete(String(key))
        return Reflect.set(target, key, String(value))
      },
    },
  )

/** Creates a `process` for one simulated process. */
export const makeProcess = () => {
  const made = Object.assign(Object.create(common) as Emitter, {
    argv: ['node', 'client'],
    env: environment(),
    exitCode: undefined as number | undefined,
    exit(code: number | undefined = made.exitCode): never {
      const loading = loadingNow()
      if (loading !== undefined) loading.exitStack = new Error('exit').stack
      made.exitCode = code ?? 0
      made.emit('exit', made.exitCode)
      outside.exit(`process.exit(${made.exitCode})`)
      throw EXITED
    },
    abort(): never {
      outside.exit('process.abort()')
      throw EXITED
    },
  })
  EventEmitter.call(made)
  return made
}
