/** Faults for real processes: signals, cut, slow and broken connections, killed processes. */

import type { ChildProcess } from 'node:child_process'
import type { Fact } from '#sim'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import type { Link } from './link.ts'

export type Fault = Plan['faults'][number]
type FaultOf<Kind extends Fault['kind']> = Extract<Fault, { readonly kind: Kind }>

/** The processes and links that faults affect. */
export interface Scene {
  readonly clients: ReadonlyMap<string, ChildProcess>
  linkBetween(client: string, server: string): Link | undefined
  readonly servers: readonly string[]
  stopServer(name: string): void
  startServer(name: string): void
  state(node: string, fact: Fact): void
}

const pause = ({ clients, state }: Scene, { node }: FaultOf<'pause'>): (() => void) => {
  const client = clients.get(node)
  client?.kill('SIGSTOP')
  state(node, { kind: 'paused', clocksStop: false })
  return () => {
    client?.kill('SIGCONT')
    state(node, { kind: 'resumed' })
  }
}

const partition = (scene: Scene, { groups }: FaultOf<'partition'>): (() => void) => {
  const sideOf = (node: string): number => groups.findIndex((group) => group.includes(node))
  const isCut = (client: string, server: string): boolean =>
    sideOf(client) >= 0 && sideOf(server) >= 0 && sideOf(client) !== sideOf(server)
  const links = [...scene.clients.keys()].flatMap((client) =>
    scene.servers
      .filter((server) => isCut(client, server))
      .map((server) => scene.linkBetween(client, server)),
  )
  for (const link of links) link?.cut()
  return () => {
    for (const link of links) link?.join()
  }
}

const message = (scene: Scene, fault: FaultOf<'message'>): void => {
  const { from, to, operation, action, byMs = 0, nth = 1, count = 1 } = fault
  const isLost = action === 'lose'
  if (action !== 'delay' && !isLost) throw new Error(`messages of real processes cannot ${action}`)
  const isRequest = scene.clients.has(from)
  const link = isRequest ? scene.linkBetween(from, to) : scene.linkBetween(to, from)
  const direction = isRequest ? 'request' : 'reply'
  link?.rules.push({
    direction,
    operation,
    byMs: isLost ? 0 : byMs,
    isLost,
    passing: nth - 1,
    left: count,
  })
}

const crash = (scene: Scene, { node, forMs }: FaultOf<'crash'>): (() => void) | undefined => {
  const client = scene.clients.get(node)
  if (client !== undefined) {
    if (forMs !== undefined) throw new Error('real clients cannot restart')
    client.kill('SIGKILL')
    return undefined
  }
  scene.stopServer(node)
  scene.state(node, { kind: 'crashed', silent: false })
  return () => scene.startServer(node)
}

/** Begins a fault. The returned function ends it. */
export const beginFault = (scene: Scene, fault: Fault): (() => void) | undefined => {
  switch (fault.kind) {
    case 'pause':
      return pause(scene, fault)
    case 'partition':
      return partition(scene, fault)
    case 'message':
      message(scene, fault)
      return undefined
    // These runs end before the grace period does.
    case 'stop':
      scene.clients.get(fault.node)?.kill('SIGTERM')
      return undefined
    case 'crash':
      return crash(scene, fault)
    default:
      throw new Error(`real processes do not support the fault "${fault.kind}"`)
  }
}
