/** The answers of the model in the form of recorded answers. */

import type { Reply } from '../../../../sim/kernel/index.ts'
import type { Answer, Ask, Stat } from '../../../../sim/services/zookeeper/protocol.ts'
import type { Created } from '../../../../sim/services/zookeeper/tree.ts'
import type { Request } from './requests.ts'

type Part = Extract<Ask, { readonly op: 'multi' }>['parts'][number]

/**
 * Sessions are numbered in the order in which they began. The numbers of transactions differ on both sides: they must
 * only correspond and have the same order. They are a bigint until the real server's number is known.
 */
export class RecordedAnswers {
  private readonly base: string
  private readonly sessions: number[] = []
  private readonly known: (readonly [real: number, model: bigint])[] = []

  constructor(base: string) {
    this.base = base
  }

  noteSession(session: number): void {
    if (!this.sessions.includes(session)) this.sessions.push(session)
  }

  /** The answer of the model with the numbers of the real server. */
  translate(model: unknown, real: unknown): unknown {
    if (Array.isArray(model)) {
      const others: readonly unknown[] = Array.isArray(real) ? real : []
      return model.map((each, at) => this.translate(each, others[at]))
    }
    if (typeof model === 'string') return model.replace(this.base, '')
    if (typeof model !== 'bigint') return model
    if (typeof real !== 'number') return 'a transaction'
    const isAlike = this.known.every(
      ([theirs, ours]) => Math.sign(real - theirs) === Math.sign(Number(model - ours)),
    )
    if (!isAlike) return 'another transaction'
    this.known.push([real, model])
    return real
  }

  /** An answer in recorded form; nothing if the connection ended before it. */
  answerOf(request: Request, reply: Reply<Answer>): unknown {
    if (!reply.ok) return undefined
    const { code, value } = reply.value
    return code === undefined ? this.valueOf(request, value) : { error: code }
  }

  private valueOf(request: Request | Part, value: unknown): unknown {
    switch (request.op) {
      case 'create': {
        const { path, czxid } = value as Created
        return [path, BigInt(czxid)]
      }
      case 'exists':
        return value === undefined ? null : this.statOf(value as Stat)
      case 'setData':
        return this.statOf(value as Stat)
      case 'getData': {
        const { data, stat } = value as { readonly data: string; readonly stat: Stat }
        return [data, ...this.statOf(stat)]
      }
      case 'getChildren':
        return value
      case 'multi': {
        const values = value as readonly unknown[]
        return request.parts.map((part, at) =>
          part.op === 'create' ? [(values[at] as Created).path] : this.valueOf(part, values[at]),
        )
      }
      default:
        return true
    }
  }

  private statOf(stat: Stat): unknown[] {
    const { czxid, mzxid, pzxid, version, cversion, ephemeralOwner, numChildren } = stat
    const owner = this.sessions.indexOf(ephemeralOwner) + 1
    return [BigInt(czxid), BigInt(mzxid), BigInt(pzxid), version, cversion, owner, numChildren]
  }
}
