/** States that a model's own work waits for a reply that does not come, in a run without faults. */

import type { Node, World } from '#sim'

/** The first look at the work comes after this time, and each later one after twice as long. */
const LOOK_MS = 500

/** Watches the work of a hold until the returned function is called. The checker decides whether the wait is too long. */
export const watchWork = (world: World, node: Node, hold: string): (() => void) => {
  let isOver = false
  const look = (afterMs: number, before: readonly unknown[]): void => {
    const fire = (): void => {
      if (isOver || !node.up) return
      const open = world.servers.flatMap(({ outstanding, node: { name } }) =>
        outstanding.filter(({ origin }) => origin.hold === hold).map((call) => ({ call, name })),
      )
      const stuck = open.findLast(({ call }) => before.includes(call))
      if (stuck === undefined)
        return look(
          2 * afterMs,
          open.map(({ call }) => call),
        )
      world.state(node, {
        kind: 'work-blocked',
        hold,
        on: `a reply of ${stuck.name}`,
        timedOut: false,
      })
    }
    world.kernel.at(world.kernel.nowMs + afterMs, { fire }, 0, undefined)
  }
  look(LOOK_MS, [])
  return () => void (isOver = true)
}
