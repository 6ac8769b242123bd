/** Finds out what a stuck peer waits for, by giving a copy of it the messages that let nodes enter in other runs. */

import type { PeerLock } from '#algorithms'
import { kindOfMessage, listOf, messageText } from '#sim'
import type { TraceEvent } from '#sim'
import { idOfPeer } from '../../engine/plan/peer-names.ts'
import { stateAfter } from '../../engine/requests/peer-words.ts'
import type { PeerStep } from '../../engine/requests/peer-words.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { tryTrial } from '../../engine/runner/trial.ts'
import { waitersIn } from '../../engine/workloads/peers/peer-facts.ts'
import { busyPeers, peersInTurn } from '../../engine/workloads/peers/peer-plans.ts'
import { PeerStepper } from '../../engine/workloads/peers/peer-step.ts'
import { copyOfData } from '../../engine/workloads/peers/plain-data.ts'

const TRIAL = { gapMs: 200, rounds: 3, eventsMax: 20_000 }

const kindOf = (body: unknown): string => kindOfMessage(body) ?? messageText(body)

const arrivalsIn = (events: readonly TraceEvent[]): readonly PeerStep[] =>
  events.flatMap((one) => (one.kind === 'peer-stepped' && one.handler === 'receive' ? one : []))

/** For each kind of message on whose arrival a node has entered, the last such message. */
const admittingIn = (events: readonly TraceEvent[]): ReadonlyMap<string, unknown> =>
  new Map(arrivalsIn(events).flatMap(({ enters, body }) => (enters ? [[kindOf(body), body]] : [])))

/** The senders that are needed, preferably the first ones; undefined if all of them are not enough. */
const neededOf = (
  senders: readonly string[],
  isEnough: (some: readonly string[]) => boolean,
): readonly string[] | undefined => {
  if (!isEnough(senders)) return undefined
  let needed = senders
  for (const sender of senders.toReversed()) {
    const fewer = needed.filter((one) => one !== sender)
    if (isEnough(fewer)) needed = fewer
  }
  return needed
}

/** For each waiting node for which it can be found: `reply from client-2`, or only `token` if any node could send that. */
export const findAwaited = (
  lock: PeerLock,
  runner: Runner,
  { plan, setup }: Pick<RunResult, 'plan' | 'setup'>,
  events: readonly TraceEvent[],
): ReadonlyMap<string, string> => {
  const { clients } = setup.nodes
  const { gapMs, rounds, eventsMax } = TRIAL
  const known = [...events]
  for (const calm of [
    peersInTurn(clients.length, rounds, gapMs),
    busyPeers(clients.length, rounds),
  ])
    tryTrial(
      runner,
      { ...calm, parameters: plan.parameters, eventsMax },
      { record: (one) => known.push(one), lines: 'none' },
    )
  const admitting = admittingIn(known)

  const awaitedBy = (node: string): string | undefined => {
    const stepper = new PeerStepper(
      lock.peers,
      idOfPeer(node),
      clients.length,
      setup.lock.parameters,
    )
    const asked = events.findLastIndex((one) => one.node === node && one.kind === 'acquiring')
    const answers = [...admitting].flatMap(([kind, body]) => {
      const hasSent = (some: readonly TraceEvent[], sender: string): boolean =>
        arrivalsIn(some).some(
          (one) => one.node === node && one.from === sender && kindOf(one.body) === kind,
        )
      const isEnough = (senders: readonly string[]): boolean => {
        const state = copyOfData(stateAfter(events, node), 'state')
        return senders.some(
          (sender) =>
            stepper.step(state, { handler: 'receive', from: idOfPeer(sender), body }).entries > 0,
        )
      }
      const possible = clients.filter((sender) => hasSent(known, sender))
      const silent = possible.filter((sender) => !hasSent(events.slice(asked), sender))
      const senders = [...new Set([...silent, ...possible])]
      // A node may need its own vote, too, which no trace shows as a message.
      const needed =
        neededOf(senders, isEnough) ??
        (senders.length > 0 ? neededOf([...senders, node], isEnough) : undefined)
      if (needed === undefined) return []
      const names = [
        ...clients.filter((one) => one !== node && needed.includes(one)),
        ...(needed.includes(node) ? ['itself'] : []),
      ]
      // The trials may not have shown every node that can send it.
      const others = clients.filter((one) => one !== node && !hasSent(events.slice(asked), one))
      const isAnySender = others.some(
        (one) => !needed.includes(one) && isEnough([one, ...needed.slice(1)]),
      )
      return { count: needed.length, text: isAnySender ? kind : `${kind} from ${listOf(names)}` }
    })
    return answers.toSorted((one, other) => one.count - other.count)[0]?.text
  }
  return new Map(
    waitersIn(events).flatMap((node) => {
      const text = awaitedBy(node)
      return text === undefined ? [] : [[node, text] as const]
    }),
  )
}
