/** Gives sessions and errors the same names, whether the server or the model answered. */

import type { Answer, SessionNumber } from './steps.ts'

const UNKNOWN = '00000000-0000-0000-0000-000000000000'

/** The ids of the sessions that a sequence has created. */
export class Sessions {
  private readonly ids = ['']

  add(id: string): SessionNumber {
    return this.ids.push(id) - 1
  }

  idOf(session: SessionNumber): string {
    return this.ids[session] ?? UNKNOWN
  }

  numberOf(id: string): SessionNumber {
    return this.ids.indexOf(id)
  }
}

/** The kind of an error, without the values in its message. */
export const errorOf = (message: string): Answer => ({
  error: /(invalid|missing) session( ttl)?/.exec(message.toLowerCase())?.[0] ?? message,
})
