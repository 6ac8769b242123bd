/** Puts each test under the watchdog, and also the hooks and the loading of its file. */

import { afterEach, beforeEach, expect } from 'vitest'
import { watch } from './watchdog.ts'

/** Vitest ends a test that only waits, and then goes on with the file. So it gets the first turn. */
const GRACE_MS = 2_000

const file = expect.getState().testPath ?? 'a test file'

watch(file)
beforeEach(({ task }) => watch(task.fullName, task.timeout + GRACE_MS))
afterEach(() => watch(file))
