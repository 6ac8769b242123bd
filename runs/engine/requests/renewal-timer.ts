/** Finds the timer of a renewal that has sent nothing. */

// In a run, such a timer looks like one that watches a deadline or prints a line, so only its source
// can tell them apart. It counts if its code, or a function that this calls, extends a lease.

import type { HoldRecord } from '../endings/hold-records.ts'
import { currentHost } from '../plan/host.ts'
import { moduleOf } from '../plan/loaded.ts'
import type { LoggedTimer, RequestLog } from './request-log.ts'
import { isRead } from './traced-requests.ts'

/** A command of Redis in a script, or an UPDATE that computes a later time. */
const RENEWING_TEXT =
  /call\(\s*\\?['"]p?expire|['"]XX['"]|\bXX: true|\bUPDATE\b[^;]{1,80}?\bSET\b[^;]{0,200}?(?:\+|(?:expir|until|deadline)\w*"? ?= ?\$)/i
const RENEWING_NAME = /^(?:(?:renew|extend|prolong)(?:Lock|Lease|Ttl)?|refresh(?:Lock|Lease|Ttl))$/i
const EXPIRY_COMMAND = /^p?expire(?:at)?$/i
const RELEASING_NAME = /release|unlock/i

/** A name that is called, bound, or passed to a timer. */
const CALLED =
  /(?:setTimeout|setInterval|then)\((?:[\w$]+\.#?)*([\w$]+)\s*[,)]|([\w$]+)(?:\?\.)?(?:\(|\.bind\()/g
const QUOTED = /'[^'\n]*'|"[^"\n]*"|`[^`]*`/g
const TIMER = /\bset(?:Timeout|Interval)\(/
const LOOP = /^\s*(?:while|for|do)\b/
const KEYWORD = /^(?:if|for|while|switch|catch|async|function|return|constructor)$/

/** Some lines of a file, from the one with this number. */
interface Block {
  readonly file: string
  readonly line: number
  readonly lines: readonly string[]
}

const indentOf = (line = ''): number => line.search(/\S/)

/** A line with all that is indented below it, or continues it. */
const blockAt = (file: string, all: readonly string[], line: number): Block => {
  const indent = indentOf(all[line - 1])
  const isInTemplate = (to: number): boolean =>
    all
      .slice(line - 1, to)
      .join()
      .split('`').length %
      2 ===
    0
  const goesOn = (text: string): boolean =>
    indentOf(text) < 0 ||
    indentOf(text) > indent ||
    (indentOf(text) === indent && /^\s*[)}\]]/.test(text))
  let to = line
  while (to < all.length && (goesOn(all[to] as string) || isInTemplate(to))) to++
  return { file, line, lines: all.slice(line - 1, to) }
}

/** The lines that begin the blocks around one, the innermost first. */
const headsAbove = (all: readonly string[], line: number): readonly number[] => {
  const indent = indentOf(all[line - 1])
  const at = all
    .slice(0, line - 1)
    .findLastIndex((one) => indentOf(one) >= 0 && indentOf(one) < indent)
  return at < 0 ? [] : [at + 1, ...headsAbove(all, at + 1)]
}

const codeOf = ({ lines }: Block): string =>
  lines.map((line) => line.replace(/^\s*(?:\*|\/\*).*|(?:^|\s)\/\/.*/, '')).join('\n')

/** The text up to the bracket that closes its first one. */
const firstCallIn = (code: string): string => {
  let depth = 0
  const end = code
    .split('')
    .findIndex((one) => (one === '(' ? ++depth : one === ')' ? --depth : 1) === 0)
  return end < 0 ? code : code.slice(0, end + 1)
}

const calledIn = (code: string): readonly string[] =>
  [...code.replaceAll(QUOTED, '').matchAll(CALLED)]
    .map(([, passed, called]) => called ?? passed ?? '')
    .filter((name) => !KEYWORD.test(name))

/** The user's files that a run has passed through, with their functions and texts by name. */
class Sources {
  private readonly files = new Map<string, readonly string[]>()
  private readonly definitions = new Map<
    string,
    { file: string; line: number; isText: boolean }[]
  >()
  /** The lines that have sent a request, other than a read during the work. Their code is no renewal that is never sent. */
  private readonly sending: ReadonlySet<string | undefined>

  constructor(
    module: string,
    places: readonly (string | undefined)[],
    sending: ReadonlySet<string | undefined>,
  ) {
    this.sending = sending
    for (const file of new Set(places.flatMap((place) => (place ? placeOf(place).file : [])))) {
      const { lines = [] } = currentHost().readSource(module, file) ?? {}
      this.files.set(file, lines)
      for (const [at, text] of lines.entries()) {
        const [, ofText] = TEXT.exec(`${text} ${lines[at + 1] ?? ''}`) ?? []
        const name = ofText ?? FUNCTION.exec(text)?.slice(1).find(Boolean)
        if (name === undefined) continue
        const known = this.definitions.get(name) ?? []
        this.definitions.set(name, [...known, { file, line: at + 1, isText: ofText !== undefined }])
      }
    }
  }

  /** The line of a timer at which it is given code that can extend a lease. */
  renewingLine([place, ...callers]: readonly string[]): string | undefined {
    if (place === undefined) return undefined
    const { file, line } = placeOf(place)
    const all = this.files.get(file) ?? []
    const heads = headsAbove(all, line)
    const statement = blockAt(file, all, line)
    const code = codeOf(statement)
    const isWait = /\bawait\b|\bnew Promise\b/.test(`${all[(heads[0] ?? 0) - 1]} ${all[line - 1]}`)
    const loop = heads
      .map((head) => blockAt(file, all, head))
      .find(({ lines }) => LOOP.test(lines[0] ?? ''))
    // A loop that returns something is that of an acquire.
    const body = isWait && loop && !/\breturn \S/.test(codeOf(loop)) ? loop : statement
    const timer = body === statement && !isWait ? code.search(TIMER) : -1
    const run = timer < 0 ? codeOf(body) : firstCallIn(code.slice(timer))
    if (!this.hasSent(body) && this.renews(run, new Set())) return place
    // A helper such as `sleep(ms)` or `every(ms, task)` runs the code of its caller.
    const header = [...heads, line].map((head) => all[head - 1]).join()
    const takesTask = calledIn(run).some((name) =>
      new RegExp(`[(,] ?${name.replaceAll('$', '\\$')}[,):]`).test(
        header.replace(/set(?:Timeout|Interval)\(.*/, ''),
      ),
    )
    return takesTask || /\bnew Promise\b/.test(header) ? this.renewingLine(callers) : undefined
  }

  private hasSent({ file, line, lines }: Block): boolean {
    return lines.some((_text, at) => this.sending.has(`${file}:${line + at}`))
  }

  private renews(code: string, seen: Set<string>): boolean {
    if (RENEWING_TEXT.test(code)) return true
    const called = calledIn(code)
    return (code.match(/[\w$]+/g) ?? []).some((name) => {
      if (seen.has(name) || RELEASING_NAME.test(name)) return false
      const isCalled = called.includes(name)
      const found = (this.definitions.get(name) ?? []).filter(({ isText }) => isText || isCalled)
      if (found.length === 0)
        return isCalled && (RENEWING_NAME.test(name) || EXPIRY_COMMAND.test(name))
      seen.add(name)
      return found
        .map(({ file, line }) => blockAt(file, this.files.get(file) ?? [], line))
        .some(
          (block) =>
            !this.hasSent(block) && (RENEWING_NAME.test(name) || this.renews(codeOf(block), seen)),
        )
    })
  }
}

/** The definition of a constant that is a text, and that of a function, a method or a command of ioredis. */
const TEXT = /^\s*(?:(?:export|const|let|var|private|static|readonly) )+([\w$]+) =\s+\w*['"`]/
const FUNCTION =
  /\bfunction\*? ([\w$]+)|defineCommand\(['"](\w+)|([\w$]+)(?: =|:) (?:async )?(?:function\b|(?:\(.*\)|\w+)(?::.*)? =>)|^\s*(?:(?:private|public|protected|static|async) )*#?([\w$]+)\([^()]*\)(?::.*)? \{/

const placeOf = (place: string) => {
  const [, file = '', line] = /^(.+):(\d+)$/.exec(place) ?? []
  return { file, line: Number(line) }
}

/** The timer with which a hold means to renew its lease, although that has sent nothing up to this time. */
export const unsentRenewalIn = (
  { result, timers, requests }: RequestLog,
  { name, client, enteredMs = Infinity }: HoldRecord,
  untilMs: number,
): (LoggedTimer & { readonly line: string }) | undefined => {
  const module = moduleOf(result.algorithm)
  const own = timers.filter(
    ({ setMs, fired, cleared, ...job }) =>
      setMs < untilMs &&
      (fired ?? cleared ?? Infinity) > enteredMs &&
      (cleared ?? Infinity) >= untilMs &&
      // One timer may serve all holds of a process. But what it sets at its start and does not run is for something else.
      (job.activity === 'opening'
        ? job.client === client && fired !== undefined
        : job.hold === name && job.activity === 'acquiring'),
  )
  if (module === undefined || own.length === 0) return undefined
  const sending = new Set(
    requests.flatMap((one) =>
      one.client === client && one.atMs < untilMs && !(one.stage === 'work' && isRead(one))
        ? [one.line]
        : [],
    ),
  )
  const sources = new Sources(module, [...own.flatMap(({ lines }) => lines), ...sending], sending)
  const distinct = own.filter(
    (one) => own.find(({ lines }) => lines.join() === one.lines.join()) === one,
  )
  return distinct.flatMap((timer) => {
    const line = sources.renewingLine(timer.lines)
    return line === undefined ? [] : { ...timer, line }
  })[0]
}
