/** The worker of the page: runs the core, one request after the other. */

import { algorithms } from '#algorithms'
import '../../../../sim/wire/redis-wire.ts'
import { findCounterexample } from '../../../commands/play/find.ts'
import { lockChoiceOf } from '../../../commands/play/lock-menu.ts'
import { playRun } from '../../../commands/play/play-run.ts'
import type { WorkerAnswer, WorkerRequest } from './protocol.ts'
import { loadLockSources } from './lock-sources.ts'

const say = (answer: WorkerAnswer): void => postMessage(answer)

const answerTo = (asked: WorkerRequest): unknown => {
  switch (asked.kind) {
    case 'locks':
      return algorithms.map(lockChoiceOf)
    case 'simulate':
      return playRun(asked.request, asked.request.isDraft)
    case 'find':
      return findCounterexample(asked.request, (progress) => say({ progress }))
  }
}

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  try {
    say({ answer: answerTo(data) })
  } catch (error) {
    say({ error: error instanceof Error ? error.message : String(error) })
  }
})
void loadLockSources().then(() => say({ ready: true }))
