/** Finds out which lines of some files a function runs, with the coverage of V8. */

// V8 counts the branches of a function only if it is first called after counting has begun. Otherwise all its lines count as called.

import type { Profiler } from 'node:inspector'
import { Session } from 'node:inspector/promises'
import { fileURLToPath } from 'node:url'
import { nodesIn, parseFile } from '../../files/syntax-tree.ts'

/** `loaded` is for a line outside of all functions. */
type LineUse = 'called' | 'loaded' | 'unused'

/** The first and the last line of each function in a file. */
const functionsIn = (file: string): readonly (readonly [number, number])[] =>
  nodesIn(parseFile(file)).flatMap(({ type, loc }) =>
    /^(?:Arrow)?Function|Method$/.test(type) && loc
      ? [[loc.start.line, loc.end.line] as const]
      : [],
  )

/** The lines of a script whose first character has run. Loaders keep the lines of a file, but not its offsets. */
const calledLines = (source: string, { functions }: Profiler.ScriptCoverage): readonly number[] => {
  const innermostFirst = functions
    .flatMap(({ ranges }) => ranges)
    .toSorted(
      (one, other) => one.endOffset - one.startOffset - (other.endOffset - other.startOffset),
    )
  let offset = 0
  return source.split('\n').flatMap((text, index) => {
    const at = offset + Math.max(0, text.search(/[^\s})]/))
    offset += text.length + 1
    const range = innermostFirst.find(
      ({ startOffset, endOffset }) => startOffset <= at && at < endOffset,
    )
    return range !== undefined && range.count > 0 ? index + 1 : []
  })
}

/** Calls each function, and returns for each what it has done with a line of these files. */
export const withCoverage = async (files: readonly string[], bodies: readonly (() => void)[]) => {
  const functions = new Map(files.map((file) => [file, functionsIn(file)]))
  const session = new Session()
  session.connect()
  try {
    await session.post('Profiler.enable')
    await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true })
    const counts: (readonly Profiler.ScriptCoverage[])[] = []
    for (const body of bodies) {
      body()
      counts.push((await session.post('Profiler.takePreciseCoverage')).result)
    }
    await session.post('Debugger.enable')
    const uses: ((file: string, line: number) => LineUse)[] = []
    for (const scripts of counts) {
      const called = new Set<string>()
      for (const script of scripts) {
        const { url, scriptId } = script
        const file = url.startsWith('file:') ? fileURLToPath(url) : url
        if (!functions.has(file)) continue
        const { scriptSource } = await session.post('Debugger.getScriptSource', { scriptId })
        for (const line of calledLines(scriptSource, script)) called.add(`${file}:${line}`)
      }
      uses.push((file, line) => {
        // The first line of a function may be all of it, or declare what it is called with.
        if (!functions.get(file)?.some(([first, last]) => first < line && line <= last))
          return 'loaded'
        return called.has(`${file}:${line}`) ? 'called' : 'unused'
      })
    }
    return uses
  } finally {
    // This also ends the counting.
    session.disconnect()
  }
}
