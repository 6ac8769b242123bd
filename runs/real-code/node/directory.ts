/** Connections to a directory of servers, such as Sentinel, which is always available. */

import { ok } from '#sim'
import type { Line, ServiceName, Wire } from '#sim'
import type { NodeProcess } from './node-process.ts'
import type { SocketEvent, Pipe } from './outside.ts'

/** Time until a reply arrives. */
const ROUND_TRIP_MS = 1

/** Opens a connection to the directory of a service. */
export const connectToDirectory = (
  nodeProcess: NodeProcess,
  name: ServiceName,
  wire: Wire,
  onEvent: (event: SocketEvent) => void,
): Pipe => {
  const { machine } = nodeProcess.environment
  const { frame } = nodeProcess.realm
  const hangUp = (): void => void nodeProcess.setImmediate(() => onEvent({ kind: 'end' }))
  const line: Line = {
    memory: nodeProcess.memory(),
    ask: (_, done) =>
      nodeProcess.setTimeout(ROUND_TRIP_MS, () => done(ok(machine.directory(name)))),
    say: (bytes) => onEvent({ kind: 'data', bytes: Buffer.from(bytes, 'latin1') }),
    hear: (_, listener) =>
      machine.onNewLeader(name, (directory) =>
        nodeProcess.inbox.put({ frame, run: () => listener(directory) }),
      ),
    hangUp,
    giveUp: (why) => nodeProcess.giveUp(why),
  }
  const take = wire.open(line)
  nodeProcess.setTimeout(ROUND_TRIP_MS, () => onEvent({ kind: 'connect' }))
  return {
    write: (bytes) => take(bytes.toString('latin1')),
    end: hangUp,
    close: () => undefined,
  }
}
