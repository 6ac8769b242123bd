/** Compares the parts of a kit with what the release itself has recorded in `expected/parts.json`. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isRecording, only, report } from './user-project.mjs'

/** The JSON that a command has printed. */
export const jsonOf = ({ out, err, code }) => {
  if (![0, 1, 4].includes(code) || !out.startsWith('{'))
    throw new Error(/\w*Error: .*/.exec(err)?.[0] ?? (err || out).trim())
  return JSON.parse(out)
}

/** What is gone or different. New fields and new names in lists are allowed, and in a shape so is a value that is null now. */
const changes = (where, then, now, isShape = false) => {
  if (then === undefined) return []
  if (now === undefined) return [`${where} is gone`]
  if (then === null || (isShape && now === null)) return []
  if (typeof then !== 'object' || typeof now !== 'object' || now === null) {
    return then === now
      ? []
      : [`${where} was ${JSON.stringify(then)}, and is ${JSON.stringify(now)}`]
  }
  if (Array.isArray(then) && Array.isArray(now) && then.every((one) => typeof one === 'string')) {
    return then.filter((one) => !now.includes(one)).map((one) => `${where}: ${one} is gone`)
  }
  return Object.keys(then).flatMap((key) =>
    changes(`${where}: ${key}`, then[key], now[key], isShape),
  )
}

/**
 * Runs the parts, and reports. A part gets what was recorded of it. It returns `same` and `shape`,
 * which must never change, `results`, which may be corrected, and `failed`.
 */
export const checkParts = async (kit, parts) => {
  const path = join(kit, 'expected/parts.json')
  const expected = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {}
  const chosen = Object.keys(parts).filter((name) => name.includes(only ?? ''))
  const broken = chosen.length === 0 ? [`no part has "${only}" in its name`] : []
  const notes = []
  for (const name of chosen) {
    const where = name.split(' --')[0]
    try {
      const { failed = {}, ...now } = await parts[name](isRecording ? undefined : expected[name])
      if (isRecording) expected[name] = now
      const then = expected[name]
      broken.push(...Object.entries(failed).map(([use, message]) => `${where}: ${use}: ${message}`))
      broken.push(
        ...changes(where, then.same, now.same),
        ...changes(where, then.shape, now.shape, true),
      )
      notes.push(...changes(where, then.results, now.results))
    } catch (error) {
      broken.push(`${where}: ${error.message}`)
    }
  }
  if (isRecording) {
    const lines = Object.keys(parts).flatMap((name) =>
      name in expected ? `${JSON.stringify(name)}: ${JSON.stringify(expected[name])}` : [],
    )
    writeFileSync(path, `{\n${lines.join(',\n')}\n}\n`)
  }
  report(
    broken.map((one) => one.replaceAll('\n', ' ')),
    notes,
  )
}
