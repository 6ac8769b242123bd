/** The progress line: its text, when it is drawn, and that it never mixes with other output. */

import { stripVTControlCharacters } from 'node:util'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { terminalLine } from './progress-output.ts'
import { clockOf, progressLine, shareActivity } from './progress-text.ts'
import { startProgress } from './progress.ts'

const activity = {
  subject: 'my-lock',
  phase: 'run 212 of 500',
  seen: 'two clients got in',
  hint: 'Ctrl-C shows it now',
}

describe('the text of the line', () => {
  it.each([
    [80, 'my-lock  0:12 - run 212 of 500  so far: two clients got in  Ctrl-C shows it now'],
    [75, '0:12 - run 212 of 500  so far: two clients got in  Ctrl-C shows it now'],
    [50, '0:12 - run 212 of 500  so far: two clients got in'],
    [40, '0:12 - run 212 of 500'],
  ])('fits into %i columns', (columns, line) => {
    expect(progressLine(activity, 12, columns)).toBe(line)
  })

  it('gives up the phase for the sentence of a defect', () => {
    expect(progressLine({ ...activity, isDefect: true }, 12, 40)).toBe(
      '0:12 - so far: two clients got in',
    )
  })

  it('has a bar and the time left for work that ends with its runs', () => {
    expect(shareActivity('redlock', 0.5, 10, true).phase).toBe(
      '██████████░░░░░░░░░░  50 %  0:10 left',
    )
    expect(shareActivity('redlock', 0.5, 10, false).phase).toContain('##########..........')
  })

  it('shows hours, minutes and seconds', () => {
    expect([0, 65, 3_661].map(clockOf)).toEqual(['0:00', '1:05', '1:01:01'])
  })
})

describe('while a command waits', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  const followed = (columns: number | undefined) => {
    const lines: string[] = []
    const { follow, clear } = startProgress({
      progress: { columns, show: (line) => lines.push(line) },
    })
    onTestFinished(clear)
    follow(() => activity)
    return { lines, follow, clear }
  }

  it('a log gets one line for a defect, without waiting for its turn', () => {
    const { lines, follow } = followed(undefined)
    vi.advanceTimersByTime(3_000)
    follow(() => ({ ...activity, isDefect: true }))
    vi.advanceTimersByTime(5_000)
    expect(lines).toEqual(['my-lock  0:03  run 212 of 500  so far: two clients got in'])
  })

  it('a terminal has a line at once, several each second, and none afterwards', () => {
    const { lines, clear } = followed(80)
    expect(lines).toHaveLength(1)
    vi.advanceTimersByTime(3_000)
    expect(new Set(lines).size).toBeGreaterThan(6)
    clear()
    vi.advanceTimersByTime(3_000)
    expect(lines.at(-1)).toBe('')
  })

  it('a log gets a line after 10 s, and then every 15 s', () => {
    const { lines, clear } = followed(undefined)
    vi.advanceTimersByTime(45_000)
    clear()
    expect(lines).toEqual(
      ['0:10', '0:25', '0:40'].map(
        (at) => `my-lock  ${at}  run 212 of 500  so far: two clients got in`,
      ),
    )
  })
})

describe('on a terminal', () => {
  it('the line is erased before other output, and waits for the end of its line', () => {
    let screen = ''
    const write = (text: string) => {
      const kept = text.startsWith('\r') ? screen.slice(0, screen.lastIndexOf('\n') + 1) : screen
      screen = kept + stripVTControlCharacters(text).replace('\r', '')
    }
    const [err, out] = [{ write }, { write }] as [NodeJS.WriteStream, NodeJS.WriteStream]
    const { show } = terminalLine(err, [out])
    show('loading')
    err.write('a warning\n')
    show('run 1')
    out.write('half ')
    show('run 2')
    out.write('a line\n')
    show('run 3')
    expect(screen).toBe('a warning\nhalf a line\nrun 3')
  })
})
