/** Says which shortcuts the running test may take. The settings are in the environment, so that they reach its threads and processes. */

import { env } from 'node:process'
import { onTestFinished } from 'vitest'

interface Settings {
  /** The folder of the remembered results; nothing is remembered without it. */
  readonly results?: string | undefined
  /** The process of the test itself. */
  readonly testPid?: number
  /** Whether most of the saved quiet runs are left out. */
  readonly isSampled?: boolean
  /** The file to which `npm run quiet-runs` lets the tests write. */
  readonly quietLog?: string | undefined
  readonly clockRate?: number
}

export const setShortcuts = (settings: Settings): void => {
  env['LOCKSIM_SHORTCUTS'] = JSON.stringify(settings)
}

const current = (): Settings => JSON.parse(env['LOCKSIM_SHORTCUTS'] ?? '{}') as Settings

const duringTest = (settings: Settings): void => {
  const before = current()
  setShortcuts(settings)
  onTestFinished(() => setShortcuts(before))
}

/** In this file, every search is really made. Tests of determinism, threads, interruptions and progress need that. */
export const noShortcutsInFile = (): void => setShortcuts({})

/** The same for the running test. */
export const noShortcutsInTest = (): void => duringTest({})

/** In this test, the watch over threads takes a fraction of its time to notice a hang. */
export const hurryWatch = (clockRate = 4): void => duringTest({ ...current(), clockRate })

/** Keeps a lock that takes the place of a built-in one from getting the results of that. */
export const noteReplacement = (lock: object): void =>
  (
    globalThis as { locksimShortcuts?: { replaces(lock: object): void } }
  ).locksimShortcuts?.replaces(lock)
