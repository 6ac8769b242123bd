/** Starts commands from V8's code cache. It is written after a command, so that it has all functions that ran. */

// Node has `module.enableCompileCache` only from version 22 on.

import { statSync } from 'node:fs'
import Module, { createRequire } from 'node:module'
import { dirname } from 'node:path'
import { Script } from 'node:vm'
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'
import { cacheEntry, cacheFolder } from './cache.ts'
import { isOwnCode } from './version.ts'

/** The large dependencies. None of these files has `import()`, which does not work in cached code. */
const LIBRARY =
  /[\\/]node_modules[\\/](?:commander[\\/]lib|@babel[\\/]parser|jiti[\\/]dist|fast-check)[\\/]/
/** A smaller file is compiled in less time than it takes to read another. */
const BYTES_MIN = 10_000

/** Threads get the cache of their command under this name. */
const SHARED = 'locksim.code-cache'

interface CommandCache {
  readonly folder: string
  readonly command: string
}

interface CompilingModule {
  readonly exports: unknown
  _compile(this: CompilingModule, text: string, file: string, ...rest: unknown[]): unknown
}

interface CachedScript {
  readonly script: Script
  readonly entry: ReturnType<typeof cacheEntry>
  /** The command lines whose functions it has, without their values. */
  readonly uses: readonly string[]
}

/** An entry has the code, and then one line with its uses. */
const compileCached = (
  { folder, command }: CommandCache,
  text: string,
  file: string,
): CachedScript => {
  const { ino, size, ctimeMs } = statSync(file)
  const name = [file, command, process.version, process.arch].join()
  const entry = cacheEntry(folder, name, [file, ino, size, ctimeMs].join())
  const data = entry.read()
  const end = data?.lastIndexOf('\n') ?? 0
  const script = new Script(
    `(function (exports, require, module, __filename, __dirname) {${text}\n})`,
    {
      filename: file,
      cachedData: data?.subarray(0, end),
    },
  )
  const isUsed = data !== undefined && script.cachedDataRejected !== true
  return { script, entry, uses: isUsed ? (JSON.parse(data.toString('utf8', end)) as string[]) : [] }
}

/** Returns the scripts, to which later ones are added. */
const compileFrom = (cache: CommandCache): readonly CachedScript[] => {
  const scripts: CachedScript[] = []
  const prototype = Module.prototype as unknown as CompilingModule
  const { _compile: compile } = prototype
  prototype._compile = function (text, file, ...rest) {
    const isWanted = isOwnCode(file) ? file.endsWith('.cjs') : LIBRARY.test(file)
    if (!isWanted || text.length < BYTES_MIN || rest[0] === 'module')
      return compile.call(this, text, file, ...rest)
    const cached = compileCached(cache, text, file)
    scripts.push(cached)
    const body = cached.script.runInThisContext() as Function
    return body.call(this.exports, this.exports, createRequire(file), this, file, dirname(file))
  }
  return scripts
}

/** After so many different uses, a cache has about all that its command runs. */
const USES_MAX = 12

/** For the main thread, with the words of its command line. */
export const useCodeCache = ([command = '', ...words]: readonly string[]): void => {
  const folder = /^[a-z]+$/.test(command) ? cacheFolder('code') : undefined
  if (folder === undefined) return
  setEnvironmentData(SHARED, { folder, command })
  const scripts = compileFrom({ folder, command })
  process.on('exit', (exitCode) => {
    const use = [exitCode, ...words.flatMap((word) => /^--[\w-]+|\.\w+$/.exec(word) ?? [])].join()
    for (const { script, entry, uses } of scripts) {
      if (uses.includes(use) || uses.length >= USES_MAX) continue
      entry.write(
        Buffer.concat([
          script.createCachedData(),
          Buffer.from(`\n${JSON.stringify([...uses, use])}`),
        ]),
      )
    }
  })
}

/** For other threads. They only read, because they are ended without notice. */
export const joinCodeCache = (): void => {
  const cache = getEnvironmentData(SHARED) as CommandCache | undefined
  if (cache !== undefined) compileFrom(cache)
}
