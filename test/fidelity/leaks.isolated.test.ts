/** Values that differ from run to run outside of a simulation: a user's code does not see them, or their use is reported. */

import { basename, dirname } from 'node:path'
import { describe, expect, it } from 'vitest'
import { simulate } from '../support/helpers/program.ts'
import { realModule } from '../support/helpers/real-module.ts'

/** A program that prints the value of an expression twice, with `before` at the top of its module. */
const program = (expression: string, before = ''): string =>
  realModule({
    'leak.cjs': `${before}
exports.acquire = async () => {
  for (const round of [1, 2]) console.log(await (${expression}))
}
exports.release = () => undefined
`,
  })

/** Expressions whose values would differ in each run, or in a thread that has made other runs. */
const KEPT_OUT: Readonly<Record<string, readonly [expression: string, before?: string]>> = {
  'the date': ['[Date.now(), new Date(), Date()]'],
  'the date in another form': [
    'new Intl.DateTimeFormat(undefined, { timeStyle: "full" }).format()',
  ],
  'clocks that only go forward': [
    '[performance.now(), process.hrtime(), process.hrtime.bigint(), process.uptime()]',
  ],
  'the start of the process': ['performance.timeOrigin'],
  'clocks of node:perf_hooks': ['require("perf_hooks").performance.now()'],
  'clocks of node:process': ['require("process").hrtime()'],
  chance: ['[Math.random(), crypto.randomUUID(), require("crypto").randomBytes(4)]'],
  'the environment': ['[process.env.LEAK, process.env.PATH, Object.keys(process.env)]'],
  'the environment of node:process': ['[require("process").env.LEAK, require("process").argv]'],
  'the machine': [
    '[require("os").hostname(), require("os").freemem(), require("os").userInfo(), process.pid]',
  ],
  'files of the operating system': [
    'require("fs/promises").readFile("/etc/hostname").catch((error) => error.message)',
  ],
  'files that are not there, such as a `.env` beside a project': [
    'require("fs/promises").readFile("/data/leak.txt").catch((error) => error.message)',
  ],
  'memory in use': ['[process.memoryUsage(), process.cpuUsage()]'],
  'the state of a module': ['++count', 'let count = 0'],
  'a new global': ['globalThis.count = (globalThis.count ?? 0) + 1'],
  'a global that was there': [
    'String(setTimeout.count = (setTimeout.count ?? 0) + 1)',
    'const before = setTimeout; globalThis.setTimeout = (...given) => before(...given)',
  ],
  'a patched class': [
    '[].count()',
    'const old = Array.prototype.count?.() ?? 0; Array.prototype.count = () => old + 1',
  ],
  'a class that is patched later': ['Map.prototype.count = (Map.prototype.count ?? 0) + 1'],
  'a patched module of Node': [
    'require("os").count',
    'const os = require("os"); os.count = (os.count ?? 0) + 1',
  ],
  'listeners of the process': ['process.listenerCount("exit")', 'process.on("exit", () => 0)'],
  'counters of the console': ['typeof console.count()'],
  'the length of stacks': ['++Error.stackTraceLimit'],
  'the limit of listeners': ['++require("events").defaultMaxListeners'],
  'a patched class of a module of Node': [
    'require("net").Socket.prototype.count',
    'const { prototype } = require("net").Socket; prototype.count = (prototype.count ?? 0) + 1',
  ],
  'a class of a module of Node that is patched later': [
    'require("events").prototype.count = (require("events").prototype.count ?? 0) + 1',
  ],
  'a patched client library': [
    'require("ioredis").prototype.count',
    'const { prototype } = require("ioredis"); prototype.count = (prototype.count ?? 0) + 1',
  ],
  'a command of a client library that is replaced later': [
    '(() => { const base = Object.getPrototypeOf(require("ioredis").prototype); const { echo } = base; base.echo = () => 0; return String(echo).length })()',
  ],
  'the default options of a client library that are changed later': [
    'require("ioredis").defaultOptions.port++',
  ],
  'how a client library transforms arguments': [
    'Object.keys(Command._transformer.argument)',
    'const { Command } = require("ioredis"); Command.setArgumentTransformer(`a${Object.keys(Command._transformer.argument)}`, () => [])',
  ],
  'a function of the language that is replaced later': [
    '(() => { const { abs } = Math; Math.abs = (a) => abs(a) + 1; return Math.abs(0) })()',
  ],
  'the settings of a library that all processes share': [
    'before',
    'const debug = require("debug"); const before = debug.enabled("a"); debug.enable("a")',
  ],
  'the connections of the global agent': [
    '(require("http").get("http://host").on("error", () => 0).destroy(), require("http").globalAgent.totalSocketCount)',
  ],
  'the settings of the global agent': ['--require("https").globalAgent.maxFreeSockets'],
  'a replaced global agent': [
    '(http.globalAgent = new http.Agent({ maxFreeSockets: http.globalAgent.maxFreeSockets + 1 })).maxFreeSockets',
    'const http = require("http")',
  ],
  'the default limit of agents': [
    'Agent.defaultMaxSockets = Math.min(Agent.defaultMaxSockets, 9) - 1',
    'const { Agent } = require("http")',
  ],
  'the numbers of timers': ['Number(setTimeout(() => 0, 1))'],
  'the data for worker threads': [
    'setEnvironmentData("count", (getEnvironmentData("count") ?? 0) + 1) ?? getEnvironmentData("count")',
    'const { getEnvironmentData, setEnvironmentData } = require("worker_threads")',
  ],
  'the lines of a stack in a format that stays': [
    'new Error("here").stack',
    'Error.prepareStackTrace = (_, sites) => sites.length',
  ],
  'the garbage collector': ['new WeakRef({ a: 1 }).deref()'],
  'the lines of a stack': ['new Error("here").stack'],
  'the lines of a stack that a library has made longer': [
    'new Error("here").stack',
    'Error.stackTraceLimit = 9',
  ],
  'the lines of a stack that Node has made': [
    '(() => { try { new URL("nope") } catch (error) { return error.stack } })()',
  ],
}

/** Expressions that show the folder of the project, which is another one in each run. */
const FOLDERS: readonly string[] = [
  '[process.cwd(), __filename, __dirname, module.filename]',
  '[require.resolve("./leak.cjs"), Object.keys(require.cache), require.main.path]',
  '[path.resolve("a"), path.relative("/a", "b"), path.posix.resolve("c"), url.pathToFileURL("a/").href]',
  'import("./module.mjs").then((module) => module.default)',
  'failure(() => require("./nope"))',
  'failure(() => import("nope"))',
  'failure(() => require("./broken.cjs"))',
  'failure(() => fs.readFileSync("nope"))',
  'failure(() => fs.readdirSync(__filename))',
  '[fs.realpathSync("leak.cjs"), fs.readdirSync(__dirname, { withFileTypes: true })[0]]',
  'formatted((_, sites) => sites.join())',
  'formatted((_, sites) => sites.map((site) => [site.getFileName(), site.getLineNumber()]))',
]

/** Names that do not exist in a simulated process. */
const REPORTED: Readonly<Record<string, string>> = {
  "fs.readdirSync('/')": 'require("fs").readdirSync("/")',
  'fs.writeFileSync()': 'require("fs").writeFileSync("leak.txt", "")',
  'fs.writeSync()': 'require("fs").writeSync(3, "")',
  'fs/promises.writeFile()': 'require("fs/promises").writeFile("leak.txt", "")',
  'child_process.execSync()': 'require("child_process").execSync("date")',
  'worker_threads.Worker()': 'new (require("worker_threads").Worker)("0", { eval: true })',
  'dns.resolve4()': 'require("dns").resolve4("localhost", () => 0)',
  'crypto.generateKeyPairSync()': 'require("crypto").generateKeyPairSync("ed25519")',
  'crypto.subtle.generateKey()':
    'crypto.subtle.generateKey({ name: "HMAC", hash: "SHA-1" }, true, [])',
  'Atomics.wait()': 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1)',
  'inspector.console.log()': 'require("inspector").console.log("leak")',
  'vm.runInThisContext()': 'require("vm").runInThisContext("Date.now()")',
  'process.binding()': 'process.binding("fs")',
  'new BroadcastChannel()': 'new BroadcastChannel("leak")',
}

describe('what lies outside of a simulated process', () => {
  it.each(Object.entries(KEPT_OUT))('is not visible inside: %s', (_, [expression, before]) => {
    const file = program(expression, before)
    process.env['LEAK'] = 'first'
    const first = simulate(file)
    process.env['LEAK'] = 'second'
    // In another folder, as on another machine.
    const second = simulate(program(expression, before))
    delete process.env['LEAK']
    expect(first.deaths).toEqual([])
    expect(first.lines.length).toBeGreaterThan(1)
    expect(first.lines.filter((line) => line.includes('threw'))).toEqual([])
    expect(second.lines).toEqual(first.lines)
    expect(second.result.hash).toBe(first.result.hash)
  })

  it.each(FOLDERS)('does not contain the folder of the project: %s', (expression) => {
    const lines = [1, 2].map(() => {
      const file = realModule({
        'leak.cjs': `const [fs, path, url] = ['fs', 'path', 'url'].map(require)
const failure = async (call) => { try { await call() } catch (error) { return error } }
const formatted = (format) => {
  Object.assign(Error, { stackTraceLimit: 9, prepareStackTrace: format })
  return new Error('here').stack
}
exports.acquire = async () => console.log(await (${expression}))
exports.release = () => undefined`,
        'module.mjs':
          'export default [import.meta.url, import.meta.dirname, import.meta.resolve("./a.js"), import.meta]',
        'a.js': '',
        'broken.cjs': 'const = 1',
      })
      const { lines, deaths } = simulate(file)
      expect(deaths).toEqual([])
      expect(lines[0]).not.toContain(basename(dirname(file)))
      return lines
    })
    expect(lines[0]?.[0]).toMatch(/project|nope|leak/)
    expect(lines[1]).toEqual(lines[0])
  })

  it.each(Object.entries(REPORTED))('is reported by name: %s', (name, expression) => {
    // Even if the program catches the error.
    const file = program(`(async () => ${expression})().catch(() => 'nothing happened')`)
    expect(() => simulate(file)).toThrow(`called ${name}, which`)
  })
})
