/** Connections to a directory of servers, such as Sentinel, which is always available. */

import { ok } from '#sim'
import type { Line, ServiceName, Wire } from '#sim'
import type { Life } from './life.ts'
import type { Heard, Pipe } from './outside.ts'

/** Time until a reply arrives. */
const ROUND_TRIP_MS = 1

/** Opens a connection to the directory of a service. */
export const connectToDirectory = (
  life: Life,
  name: ServiceName,
  wire: Wire,
  hear: (heard: Heard) => void,
): Pipe => {
  const { machine } = life.environment
  const { frame } = life.realm
  const hangUp = (): void => void life.soon(() => hear({ kind: 'end' }))
  const line: Line = {
    memory: life.memory(),
    ask: (_, done) => life.later(ROUND_TRIP_MS, () => done(ok(machine.directory(name)))),
    say: (bytes) => hear({ kind: 'data', bytes: Buffer.from(bytes, 'latin1') }),
    hear: (_, heard) =>
      machine.onNewLeader(name, (directory) =>
        life.inbox.put({ frame, run: () => heard(directory) }),
      ),
    hangUp,
    giveUp: (why) => life.giveUp(why),
  }
  const take = wire.open(line)
  life.later(ROUND_TRIP_MS, () => hear({ kind: 'connect' }))
  return {
    write: (bytes) => take(bytes.toString('latin1')),
    end: hangUp,
    close: () => undefined,
  }
}
