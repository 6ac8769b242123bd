/** The real servers of a comparison. Each lane starts those that it needs. */

import type { RealServer } from '../comparison.ts'
import { Group } from './group.ts'
import { playPowerCut } from './power-cut.ts'
import type { Recording, Sequence } from './steps.ts'

export const start = async (): Promise<RealServer<Sequence, Recording>> => {
  const groups = new Map<string, Promise<Group>>()
  return {
    async play(sequence, playing) {
      if (sequence.persistence !== undefined) return playPowerCut(sequence, sequence.persistence)
      const name = `${playing.lane} ${sequence.servers}`
      const group = groups.get(name) ?? Group.start(sequence.servers)
      groups.set(name, group)
      return (await group).play(sequence, playing.alone)
    },
    async end() {
      for (const group of await Promise.all(groups.values())) await group.end()
    },
  }
}
