/** Lua's own patterns (manual, 5.4.1): `%d+`, `(.-)`, `%b()` and so on. Follows lstrlib.c. */

import type { LuaValue, Run } from './values.ts'

const CLASSES: Readonly<Record<string, RegExp>> = {
  a: /[A-Za-z]/,
  c: /[^ -~\x80-\xff]/,
  d: /\d/,
  l: /[a-z]/,
  p: /[!-/:-@[-`{-~]/,
  s: /[ \t-\r]/,
  u: /[A-Z]/,
  w: /[A-Za-z\d]/,
  x: /[\dA-Fa-f]/,
  z: /\0/,
}

interface Capture {
  readonly start: number
  /** Undefined while it is open; `position` for `()`. */
  end: number | undefined | 'position'
}

/** One attempt to match a pattern. */
export class Matcher {
  readonly captures: Capture[] = []
  private readonly run: Run
  private readonly text: string
  private readonly pattern: string

  constructor(run: Run, text: string, pattern: string) {
    this.run = run
    this.text = text
    this.pattern = pattern
  }

  /** The end of the match for the pattern from `at` on. */
  match(at: number, from = 0): number | undefined {
    this.run.step()
    const { pattern } = this
    if (from >= pattern.length) return at
    switch (pattern[from]) {
      case '(':
        return pattern[from + 1] === ')'
          ? this.capture(at, from + 2, 'position')
          : this.capture(at, from + 1, undefined)
      case ')':
        return this.endCapture(at, from + 1)
      case '$':
        if (from + 1 === pattern.length) return at === this.text.length ? at : undefined
        break
      case '%': {
        const kind = pattern[from + 1] ?? ''
        if (kind === 'b') return this.balanced(at, from + 2)
        if (kind === 'f') return this.frontier(at, from + 2)
        if (/\d/.test(kind)) return this.repeated(at, Number(kind), from + 2)
        break
      }
      default:
    }
    return this.single(at, from)
  }

  /** The value of a capture; the whole match from `start` to `end` if the pattern has no captures. */
  value(index: number, start: number, end: number): LuaValue {
    const capture = this.captures[index]
    if (capture === undefined) {
      if (index === 0) return this.text.slice(start, end)
      throw this.run.error('invalid capture index')
    }
    if (capture.end === undefined) throw this.run.error('unfinished capture')
    return capture.end === 'position'
      ? capture.start + 1
      : this.text.slice(capture.start, capture.end)
  }

  /** All captures, or the whole match. */
  values(start: number, end: number): LuaValue[] {
    const count = Math.max(1, this.captures.length)
    return Array.from({ length: count }, (_, index) => this.value(index, start, end))
  }

  private single(at: number, from: number): number | undefined {
    const next = this.endOfClass(from)
    const fits = (where: number): boolean =>
      where < this.text.length && this.fits(where, from, next)
    const suffix = this.pattern[next]
    if (suffix === '?') {
      const taken = fits(at) ? this.match(at + 1, next + 1) : undefined
      return taken ?? this.match(at, next + 1)
    }
    if (suffix === '-') {
      for (let end = at; ; end++) {
        const found = this.match(end, next + 1)
        if (found !== undefined || !fits(end)) return found
      }
    }
    if (suffix === '*' || suffix === '+') {
      const least = suffix === '+' ? at + 1 : at
      let end = at
      while (fits(end)) end++
      for (; end >= least; end--) {
        const found = this.match(end, next + 1)
        if (found !== undefined) return found
      }
      return undefined
    }
    return fits(at) ? this.match(at + 1, next) : undefined
  }

  private endOfClass(from: number): number {
    const { pattern } = this
    let at = from + 1
    if (pattern[from] === '%') {
      if (at >= pattern.length) throw this.run.error("malformed pattern (ends with '%')")
      return at + 1
    }
    if (pattern[from] !== '[') return at
    if (pattern[at] === '^') at++
    do {
      if (at >= pattern.length) throw this.run.error("malformed pattern (missing ']')")
      if (pattern[at++] === '%') at++
    } while (pattern[at] !== ']')
    return at + 1
  }

  private fits(at: number, from: number, end: number): boolean {
    const { pattern } = this
    const character = this.text.charAt(at)
    if (pattern[from] === '.') return true
    if (pattern[from] === '%') return fitsClass(character, pattern.charAt(from + 1))
    return pattern[from] === '['
      ? fitsSet(character, pattern.slice(from + 1, end - 1))
      : pattern[from] === character
  }

  private capture(at: number, next: number, end: Capture['end']): number | undefined {
    const { length } = this.captures
    this.captures.push({ start: at, end })
    const found = this.match(at, next)
    if (found === undefined) this.captures.length = length
    return found
  }

  private endCapture(at: number, next: number): number | undefined {
    const open = this.captures.findLast(({ end }) => end === undefined)
    if (open === undefined) throw this.run.error('invalid pattern capture')
    open.end = at
    const found = this.match(at, next)
    if (found === undefined) open.end = undefined
    return found
  }

  private balanced(at: number, from: number): number | undefined {
    const [open, close] = [this.pattern[from], this.pattern[from + 1]]
    if (close === undefined) throw this.run.error('unbalanced pattern')
    if (this.text[at] !== open) return undefined
    let depth = 1
    for (let end = at + 1; end < this.text.length; end++) {
      if (this.text[end] === close) {
        if (--depth === 0) return this.match(end + 1, from + 2)
      } else if (this.text[end] === open) depth++
    }
    return undefined
  }

  private frontier(at: number, from: number): number | undefined {
    if (this.pattern[from] !== '[') throw this.run.error("missing '[' after '%f' in pattern")
    const end = this.endOfClass(from)
    const set = this.pattern.slice(from + 1, end - 1)
    const isEdge = !fitsSet(this.text[at - 1] ?? '\0', set) && fitsSet(this.text[at] ?? '\0', set)
    return isEdge ? this.match(at, end) : undefined
  }

  private repeated(at: number, number: number, next: number): number | undefined {
    const capture = this.captures[number - 1]
    if (capture === undefined || typeof capture.end !== 'number') {
      throw this.run.error('invalid capture index')
    }
    const again = this.text.slice(capture.start, capture.end)
    return this.text.startsWith(again, at) ? this.match(at + again.length, next) : undefined
  }
}

const fitsClass = (character: string, name: string): boolean => {
  const known = CLASSES[name.toLowerCase()]
  if (known === undefined) return character === name
  return known.test(character) === (name === name.toLowerCase())
}

/** `[a-z%d_]`, without its brackets. */
const fitsSet = (character: string, set: string): boolean => {
  const isInverted = set.startsWith('^')
  for (let at = isInverted ? 1 : 0; at < set.length; at++) {
    const first = set.charAt(at)
    if (first === '%') {
      if (fitsClass(character, set.charAt(++at))) return !isInverted
    } else if (set[at + 1] === '-' && at + 2 < set.length) {
      if (first <= character && character <= set.charAt(at + 2)) return !isInverted
      at += 2
    } else if (first === character) return !isInverted
  }
  return isInverted
}
