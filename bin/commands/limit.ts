/** `limit`: the shortest pause that breaks a lock or an operation, or the TTL that pauses of some length need. */

import { InvalidArgumentError } from 'commander'
import { oneOfWords } from '../../runs/plans/random/request.ts'
import { PAUSE_KINDS, pauseExitCode } from '../../runs/commands/limit/pause-answer.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'
import { limitJson } from '../../runs/output/json/limit-json.ts'
import { limitText } from '../../runs/output/text/limit-text.ts'
import { limitWords } from '../../runs/output/text/ttl-words.ts'
import { askLimit } from '../../runs/commands/limit/ask-limit.ts'
import { defineCommand } from '../command.ts'
import { writeJson } from '../terminal/io.ts'
import { askFencing, FENCING_FLAG, SET_FLAG, TTL_FLAG } from '../options/lock-flags.ts'
import type { LockFlags } from '../options/lock-flags.ts'
import { duration } from '../options/option-values.ts'
import { styleOf, writePage } from '../terminal/paint.ts'
import { startProgress } from '../terminal/progress.ts'
import { askService, SERVICE } from '../options/service-flag.ts'

interface LimitOptions extends LockFlags {
  readonly pause?: number
  readonly work?: number
  readonly careful?: boolean
  readonly longest?: number
  readonly of?: string
  readonly ttl?: number
  readonly html?: string
  readonly json?: boolean
}

const DAY_MS = 86_400_000

/** Reads a time with its unit, in whole ms. */
const wholeTime = (text: string): number => {
  const ms = Math.ceil(duration(text))
  if (ms <= DAY_MS) return ms
  throw new InvalidArgumentError('Expected at most 24h.')
}

export const command = defineCommand<LimitOptions>({
  example: 'npx locksim limit redlock --work 5s\nnpx locksim limit redis-semaphore --pause 20s',
  declare(command) {
    command
      .argument('<lock>', 'the name of a lock, or a path to your own lock or operation')
      .option(
        '--pause <time>',
        'find the TTL for pauses of this length instead; for an operation, the same as --longest',
        wholeTime,
      )
      .option(
        '--work <time>',
        'the time from read to write (default: 100ms; two leases if the lock renews)',
        wholeTime,
      )
      .option(
        '--careful',
        'clients check their lease right before they write; --work is then the longest time that they work',
      )
      .option(
        '--longest <time>',
        'the longest pause that counts (default: 60s, and at least two leases)',
        wholeTime,
      )
      .option('--of <fault>', 'the kind of fault: pause, or suspend for a machine that sleeps')
      .option(...TTL_FLAG)
      .option(...FENCING_FLAG)
      .option(...SET_FLAG)
      .option(...SERVICE)
      .option('--trust', 'accepted as in run, but a path that you type is always trusted')
      .option(
        '--html <file>',
        'write the run with the shortest pause found as a page for the browser',
      )
      .option('--json', 'print the result as JSON')
  },
  async run([reference = ''], options, io) {
    const { pause, longest } = options
    if (pause !== undefined && longest !== undefined) {
      throw new InputError(
        'use only one of --pause, which finds a TTL, and --longest, which checks the TTL that the lock has',
      )
    }
    const task = {
      reference,
      wantsTtl: pause !== undefined,
      longestMs: pause ?? longest,
      workMs: options.work,
      careful: options.careful,
      kind: oneOfWords('--of', options.of ?? 'pause', PAUSE_KINDS),
      fencing: askFencing(options.fencing),
      ttlMs: options.ttl,
      settings: options.set,
      ...askService(options.service),
    }
    const page = options.html === undefined ? undefined : await import('../pages/limit-page.ts')
    const writeHtml = page?.prepareLimitPage(options, reference)
    const { follow, clear } = startProgress(io)
    follow(() => ({ phase: 'searching' }))
    const answer = await askLimit(task).finally(clear)
    if (options.json === true) writeJson(limitJson(answer), io)
    else writePage(limitText(limitWords(answer), answer.warnings, styleOf(io)), io)
    if (writeHtml !== undefined) io[options.json === true ? 'err' : 'out'](await writeHtml(answer))
    return pauseExitCode(answer)
  },
})
