/** Records what the processes of a run send, and the paths that their jobs take. */

import { createHash } from 'node:crypto'
import type { ProcessActivity } from '#algorithms'
import type { Origin } from '#sim'
import type { HttpRequest } from './outside.ts'

/** The command of a request and its next word, without any data: `SET lock`, `INSERT INTO ticket`. */
const KIND = /^\w+(?: INTO| FROM)?(?: [a-z_]+\b(?!-))?/i

export class ActivityLog implements ProcessActivity {
  readonly steps = new Set<string>()
  isSuspect = false
  private readonly hash = createHash('sha1')
  private readonly lastSteps = new Map<string | undefined, string>()

  get sent(): string {
    return this.hash.copy().digest('hex')
  }

  /** Notes what a job does or meets, together with its step before. */
  step(origin: Origin | undefined, step: string): void {
    this.steps.add(`${this.lastSteps.get(origin?.hold)}, ${step}`)
    this.lastSteps.set(origin?.hold, step)
  }

  /** Its rough length tells a wait for a flag from the timeouts that every run has. */
  timer(origin: Origin | undefined, ms: number): void {
    this.step(origin, 'timer')
    this.steps.add(`timer of ${String(Math.round(ms)).length} digits`)
  }

  request(origin: Origin, text: string): void {
    this.step(origin, KIND.exec(text)?.[0] ?? 'request')
  }

  /** @param isOwn whether the process that sends it has opened the connection */
  send(data: Buffer | HttpRequest, isOwn: boolean): void {
    this.isSuspect ||= !isOwn
    if (ArrayBuffer.isView(data)) this.hash.update(data)
    else this.hash.update(JSON.stringify({ ...data, body: null })).update(data.body)
  }
}
