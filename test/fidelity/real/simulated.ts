/** Runs the same plan with simulated processes, and returns every command that their servers received. */

import { services } from '#sim'
import type { Wire } from '#sim'
import type { AnyAlgorithm } from '#algorithms'
import type { Plan } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'
import type { RunResult } from '../../../runs/engine/run/run-plan.ts'
import { CommandReader } from '../../../sim/wire/redis/protocol/reader.ts'
import type { Conversation } from './link.ts'

/** Runs a plan and records its connections. */
export const simulate = (
  plan: Plan,
  algorithm: AnyAlgorithm,
): { readonly result: RunResult; readonly conversations: readonly Conversation[] } => {
  const conversations: Conversation[] = []
  const redis = services.redis as { wire: (port: number) => Wire }
  const { wire } = redis
  redis.wire = (port) => ({
    ...wire(port),
    open(line) {
      const reader = new CommandReader()
      const commands: (readonly string[])[] = []
      conversations.push(commands)
      const take = wire(port).open(line)
      return (bytes) => {
        commands.push(...reader.read(bytes))
        take(bytes)
      }
    },
  })
  try {
    return { result: run(plan, { algorithm }), conversations }
  } finally {
    redis.wire = wire
  }
}
