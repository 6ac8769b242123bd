/** Turns the permits on the servers into facts: which holds have one, when they renew it, and why it ends. */

import { ALMOST_OVER } from '#checkers'
import { leaseMsOf } from '#algorithms'
import type { Permit, PermitsInUse, Semaphore } from '#algorithms'
import type { Fact, Origin, RevokeCause, Server } from '#sim'
import { given } from '../../plan/defaults.ts'
import { STORE } from '../../plan/lock-setup.ts'
import type { GrantWatch } from '../lock/start-lock.ts'
import { followCount } from './counted-permits.ts'

interface OwnedPermit extends Pick<Permit, 'id'> {
  readonly owner: Origin
  readonly stamp: string | undefined
  readonly sinceMs: number
}

export const watchPermits =
  (semaphore: Semaphore): GrantWatch =>
  (world, lock, { parameters, groups }, members) => {
    const views = Object.fromEntries(
      groups.map(({ service }) => [service, world.views(service)]),
    ) as never
    const leaseMs = leaseMsOf(lock, parameters)
    const isWorking = ({ hold }: Origin): boolean =>
      members.some(({ believes }) => believes === hold)
    const isOver = (sinceMs: number): boolean =>
      world.kernel.nowMs - sinceMs >= ALMOST_OVER * leaseMs
    const ownersOfCount = followCount(isWorking)
    const entered = new Set<string>()
    /** By id. A permit stays here after it has ended, because a server may get it back from its disk. */
    const known = new Map<string, OwnedPermit>()
    /** By hold. */
    let granted = new Map<string, OwnedPermit>()
    let granting: Server | undefined

    /** The hold whose acquire has just returned. */
    let claiming: string | undefined
    const processOf = ({ client }: Origin) =>
      members.find(({ name }) => name === client)?.node.process

    /** One timer may renew the permits of all jobs in its process. So a job takes that of another only when its acquire returns. */
    const isTakenFrom = ({ owner, sinceMs }: OwnedPermit, writer: Origin): boolean => {
      if (writer.hold === claiming) return true
      const isInUse = isWorking(owner) || granted.has(owner.hold)
      const isTakeover =
        isOver(sinceMs) && members.some(({ origin }) => origin.hold === writer.hold)
      if (isInUse && !isTakeover && processOf(owner) === processOf(writer)) return false
      return writer.activity === 'acquiring' && !entered.has(writer.hold)
    }

    const owned = ({ id, writer, stamp, sinceMs = Infinity }: Permit): OwnedPermit => {
      const before = known.get(id)
      const owner =
        before === undefined || isTakenFrom(before, writer) ? { ...writer } : before.owner
      if (before?.owner.hold === owner.hold && before.stamp === stamp) return before
      const permit = { id, owner, stamp, sinceMs: Math.min(sinceMs, world.kernel.nowMs) }
      known.set(id, permit)
      return permit
    }

    /** The servers cannot expire one entry of a key, so any client may remove it when its lease is over. */
    const isSwept = ({ owner, stamp, sinceMs }: OwnedPermit, by: Origin | undefined): boolean =>
      semaphore.isPooled &&
      stamp !== undefined &&
      by !== undefined &&
      (by.hold !== owner.hold || by.activity !== 'releasing') &&
      isOver(sinceMs)

    /** A fact can trigger a crash of the server, and what that changes must follow the facts that are still to be stated. */
    const unstated: (readonly [Server, Fact])[] = []
    const stateAll = (): void => {
      for (let next = unstated.shift(); next !== undefined; next = unstated.shift())
        world.state(next[0].node, next[1])
    }

    const compare = (
      server: Server,
      inUse: PermitsInUse,
      cause: RevokeCause,
      by?: Origin,
    ): void => {
      const permits = typeof inUse === 'number' ? ownersOfCount(inUse, cause, by) : inUse
      const before = granted
      const now = new Map(permits.map(owned).map((one) => [one.owner.hold, one]))
      granted = now
      for (const [hold, permit] of before) {
        if (now.has(hold)) continue
        const hasExpired =
          by?.hold !== hold && semaphore.expired?.(views).some((one) => one.hold === hold) === true
        const end =
          hasExpired || isSwept(permit, by)
            ? ({ cause: 'expired' } as const)
            : { cause, ...given({ by }) }
        unstated.push([
          server,
          { kind: 'service-revoked', client: permit.owner.client, hold, ...end },
        ])
      }
      for (const [hold, { owner, stamp }] of now) {
        const { client } = owner
        const isRewritten =
          stamp === undefined ? by?.hold === hold : stamp !== before.get(hold)?.stamp
        if (!before.has(hold)) {
          granting = server
          unstated.push([server, { kind: 'service-granted', client, hold }])
        } else if (isRewritten && isWorking(owner))
          unstated.push([server, { kind: 'service-renewed', client, hold }])
      }
      stateAll()
    }

    /** Facts wait for the end of the input, because one of them can trigger a crash of the server. */
    const changes: Parameters<typeof compare>[] = []
    return {
      holders: () => [...granted.values()].map(({ owner }) => owner),
      acquired(me) {
        const origin = me.origin()
        const { hold } = origin
        entered.add(hold)
        const correct = lock.realCode?.hooks.reassign(me as never, views, granted.has(hold))
        const fire = (): void => {
          correct?.()
          if (granting === undefined) return
          claiming = hold
          if (correct === undefined) compare(granting, semaphore.inUse(views), 'request', origin)
          else compare(granting, semaphore.inUse(views), 'reassigned')
          claiming = undefined
        }
        if (!granted.has(hold)) world.kernel.at(world.kernel.nowMs, { fire }, 0, undefined)
      },
      remember: (server, cause, by) =>
        void changes.push([server, semaphore.inUse(views), cause, by]),
      look(server, cause, by) {
        if (server.node.name === STORE) return
        for (const change of changes.splice(0)) compare(...change)
        compare(server, semaphore.inUse(views), cause, by)
      },
    }
  }
