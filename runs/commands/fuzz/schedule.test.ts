/** The scheduler: answers in the order of the items, an end that loses nothing, and parts without the runs that end their worker. */

import { describe, expect, it } from 'vitest'
import { checkTask } from '../check/check-lock.ts'
import { planOfRun, runCampaign } from './campaign.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { Runner } from '../../engine/runner/runner.ts'
import type { TaskEnd } from '../../user-code/threads/pool.ts'
import {
  counterexampleOfRun,
  inOrder,
  LOST_MAX,
  partTask,
  smallestTask,
  sumOfPart,
} from './schedule.ts'
import { thisThread } from './workers.ts'
import type { WorkerTask, Workers } from './workers.ts'

/** The answers to these numbers, in the order in which they are taken. */
const takenOf = async (
  items: Iterable<number>,
  run: (item: number) => Promise<string>,
  isOver: () => boolean = () => false,
): Promise<readonly string[]> => {
  const taken: string[] = []
  await inOrder(items, run, { lanes: 3, isOver, taken: (answer) => taken.push(answer) })
  return taken
}

describe('answers', () => {
  it('are taken in the order of the items, whichever is done first', async () => {
    const release: (() => void)[] = []
    const run = (item: number): Promise<string> =>
      new Promise((resolve) => {
        release.push(() => resolve(String(item)))
        if (release.length === 3) for (const go of release.toReversed()) go()
      })
    expect(await takenOf([0, 1, 2], run)).toEqual(['0', '1', '2'])
  })

  it('are taken of all that was begun when it is over, and nothing more is begun', async () => {
    const numbers = function* (): Generator<number, void, void> {
      for (let number = 0; ; number++) yield number
    }
    let begun = 0
    const run = async (item: number): Promise<string> => {
      begun++
      return String(item)
    }
    const taken = await takenOf(numbers(), run, () => begun >= 5)
    expect(taken).toEqual(['0', '1', '2', '3', '4'])
  })
})

describe('a part of a campaign', () => {
  const lock = algorithmNamed('redis-set-px')
  const part = { source: { seed: 3 }, from: 0, to: 12 }

  /** Workers that are lost in each of these runs, unless it is left out; undefined stands for the loading of the module. */
  const lostIn = (runs: readonly (number | undefined)[]): Workers => ({
    ...thisThread,
    async run<Input, Answer>(
      { work }: WorkerTask<Input, Answer>,
      algorithm: typeof lock,
      input: Input,
    ): Promise<TaskEnd<Answer>> {
      const { skip = [] } = input as { readonly skip?: readonly number[] }
      const left = runs.filter((run) => run === undefined || !skip.includes(run))
      if (left.length === 0) return { answer: work(new Runner(algorithm), input, []) }
      return { lockError: { kind: 'stalled', beat: left[0], message: 'did not end' } }
    },
  })

  it('is run without the runs that take their worker with them, which are errors of the lock', async () => {
    const others = runCampaign(new Runner(lock), part.source, { ...part, skip: [7, 9] })
    const sum = await sumOfPart(lostIn([7, 9]), lock, part)
    expect(sum).toEqual({
      ...others,
      brokenOff: 2,
      lost: 2,
      errors: 2,
      firstErrors: [7, 9].map((run) => ({
        run,
        seed: expect.any(Number) as number,
        message: 'its code did not end',
      })),
    })
  })

  it('is given up where too many do', async () => {
    const sum = await sumOfPart(lostIn([1, 2, 3, 4]), lock, part)
    expect(sum).toMatchObject({ runs: 0, lost: LOST_MAX, errors: LOST_MAX })
  })

  it('is bad input where the module does not even load', async () => {
    const lost = sumOfPart(lostIn([undefined]), lock, part)
    await expect(lost).rejects.toThrow(new InputError('redis-set-px: its module did not end'))
  })

  it('has no counterexample if the thread ends each time that the run is repeated', async () => {
    const { source } = part
    const failure = {
      plan: planOfRun(lock, source, 4),
      run: 4,
      guarantee: 'exclusion/effect',
    } as const
    expect(await counterexampleOfRun(lostIn([4]), lock, { failure, source })).toEqual({
      unrepeatable: expect.stringMatching(
        /^redis-set-px, seed \d+: violated exclusion\/effect in run 5, and its thread ended/,
      ) as string,
    })
  })
})

describe('a job', () => {
  it.each([partTask, smallestTask, checkTask])(
    'is exported as $name by the module that it names, where other threads look for it',
    async (job) => {
      const module = (await import(job.module)) as Readonly<Record<string, unknown>>
      expect(module[job.name]).toBe(job)
    },
  )
})
