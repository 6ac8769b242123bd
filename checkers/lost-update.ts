/** lost-update: the protected counter ends with as many increments as were acknowledged. */

import type { FactEvent, FactOf } from '#sim'
import { defineChecker } from './checker.ts'
import type { Judgement, SharedHistory, Witness } from './checker.ts'
import { grantOf, lifeOf } from './history.ts'
import { held, untested, violated } from './verdict.ts'
import { countOf, inMs, numeral } from './words.ts'

type Written = FactOf<'store-written'>

const checkLostUpdate = ({ facts }: SharedHistory): Judgement => {
  const acknowledgements: FactEvent[] = []
  const writers = new Set<string>()
  let unknown = 0
  let overwrites = 0
  let base = 0
  let latest: Written | undefined
  /** Set if commits were lost after the latest write. */
  let reset: FactOf<'store-reset'> | undefined
  let overwriting: { readonly before: Written; readonly after: Written } | undefined

  const see = (event: Written): void => {
    writers.add(event.client)
    if (latest === undefined) base = event.before
    else if (event.value - 1 !== event.before) {
      overwrites++
      // A write that arrives twice overwrites itself. It is counted, but another overwrite is a better witness.
      const isBetter =
        overwriting?.before.hold === overwriting?.after.hold && event.hold !== latest.hold
      if (overwriting === undefined || isBetter) overwriting = { before: latest, after: event }
    }
    latest = event
    reset = undefined
  }

  const explain = (final: number): Witness => {
    const sum = `${countOf(acknowledgements.length, 'increment was', 'increments were')} acknowledged, but the counter ended at ${numeral(final)} instead of ${numeral(base + acknowledgements.length)}.`
    if (overwriting === undefined) {
      if (latest !== undefined && reset !== undefined)
        return { events: [latest, reset], proof: [`${reset.node} has lost a commit.`, sum] }
      return { events: acknowledgements.slice(-2), proof: ['No write overwrote another.', sum] }
    }
    const { before, after } = overwriting
    const whose =
      before.client === after.client
        ? 'its own earlier increment'
        : `the increment of ${before.client}`
    return {
      events: [before, after],
      proof: [
        ...lifeOf(facts, after.client, after.hold, after),
        grantOf(facts, before.client, before.hold),
        `${before.client} wrote ${numeral(before.value)} at ${inMs(before.atMs)}, and ${after.client}, which had read ${numeral(after.value - 1)} before, wrote ${numeral(after.value)} at ${inMs(after.atMs)}.`,
        sum,
        `${after.client} overwrote ${whose}.`,
      ],
    }
  }

  return {
    see(event) {
      switch (event.kind) {
        case 'store-written':
          see(event)
          break
        case 'store-reset':
          reset = event
          break
        case 'write-acknowledged':
          acknowledgements.push(event)
          break
        case 'write-unknown':
          unknown++
          break
        default:
      }
    },
    end() {
      const acknowledged = acknowledgements.length
      const final = (reset ?? latest)?.value ?? base
      const lost = Math.max(0, acknowledged - (final - base))
      const measures = { violations: lost, acknowledged, unknown, overwrites, final }
      const seen = `${countOf(acknowledged, 'acknowledged increment')}, ${numeral(unknown)} unknown, counter from ${numeral(base)} to ${numeral(final)}`
      if (lost > 0) return violated(`${seen}: ${numeral(lost)} lost`, measures, explain(final))
      if (acknowledged === 0) return untested(`${seen}; there was no increment to lose`, measures)
      if (writers.size < 2) return untested(`${seen}; only one client wrote`, measures)
      return held(seen, measures)
    },
  }
}

/**
 * Works like the counter workload of a Jepsen test: the final value must reach the number of acknowledged increments. A
 * write that timed out may or may not have been applied, so it is not counted as acknowledged. The witness is the first write that did
 * not add one to the value that it replaced, with the write before it.
 */
export const lostUpdate = defineChecker({
  guarantee: 'lost-update',
  code: 'up',
  kind: 'safety',
  summary: 'the protected counter ends with as many increments as were acknowledged',
  violation: 'the stored data ended up wrong',
  source: 'Jepsen, the analysis of etcd 3.4.3 (2020), on updates protected by a lock',
  fencingHelps: true,
  sees: ['store-written', 'store-reset', 'write-acknowledged', 'write-unknown'],
  start: (_header, history) => checkLostUpdate(history),
})
