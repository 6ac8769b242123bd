/** Replays a recording on the memcached model. */

import type { Reply } from '../../../../sim/kernel/index.ts'
import type { Outbox } from '../../../../sim/services/index.ts'
import type { MemcachedRequest } from '../../../../sim/services/memcached/client.ts'
import { memcached as service } from '../../../../sim/services/memcached/memcached.ts'
import { compareAnswers } from '../comparison.ts'
import type { Difference } from '../comparison.ts'
import { Seen } from './server.ts'
import type { RecordedStep } from './server.ts'

/** The model, which answers at once. */
class Model {
  nowMs = 0
  private readonly state
  private others = 0
  private reply: Reply<unknown> | undefined
  private readonly out = {
    reply: (_request: unknown, given: Reply<unknown>) => (this.reply = given),
    changed: () => undefined,
  } as unknown as Outbox

  constructor(itemsMax: number) {
    this.state = service.create({
      index: 0,
      size: 1,
      options: { ...service.options, itemsMax },
      choice: { stream: () => ({ pick: () => 0 }) },
    })
  }

  pass(ms: number): void {
    this.nowMs += ms
    service.step(this.state, { kind: 'tick' }, this.nowMs, this.out)
  }

  ask(client: string, body: MemcachedRequest): unknown {
    const connection = { client, number: 0 }
    const origin = { client, hold: `${client}#1`, activity: 'acquiring' } as const
    service.step(this.state, { kind: 'request', connection, body, origin }, this.nowMs, this.out)
    const { reply } = this
    return reply?.ok === true ? reply.value : { error: reply?.code }
  }

  storeOthers(count: number): void {
    for (let store = 0; store < count; store++) {
      const key = `other-${++this.others}`
      this.ask('others', { op: 'set', key, value: '', exptimeSeconds: 0 })
    }
  }
}

export const replay = (recording: readonly RecordedStep[]): Difference | undefined => {
  const [begin] = recording
  const room = begin !== undefined && 'isFull' in begin ? (begin.room ?? 0) : 0
  const model = new Model(room)
  model.storeOthers(room)
  const seen = new Seen()
  for (const [index, step] of recording.entries()) {
    if ('passMs' in step) model.pass(step.passMs)
    else if ('others' in step) model.storeOthers(step.others)
    else if ('request' in step) {
      const { client, request, answer } = step
      const unique = seen.of(client, request)
      let answered = model.ask(`client-${client}`, { ...request, unique } as MemcachedRequest)
      if (request.op === 'gets' && answered !== null) {
        const found = answered as { readonly value: string; readonly unique: number }
        seen.note(client, request.key, found.unique)
        answered = found.value
      }
      const difference = compareAnswers(index, request.op, answer, answered)
      if (difference !== undefined) return difference
    }
  }
  return undefined
}
