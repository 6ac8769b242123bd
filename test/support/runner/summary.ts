/** Ends the output of vitest with the skipped tests. `.ci/run` repeats them in its last lines. */

import type { Reporter, TestModule } from 'vitest/node'

/** A suite that is skipped as a whole is named once. */
const skippedIn = ({ children }: Pick<TestModule, 'children'>): readonly string[] =>
  [...children].flatMap((child) => {
    const state = child.type === 'test' ? child.result().state : child.state()
    if (state === 'skipped')
      return `not tested: ${child.module.relativeModuleId}: ${child.fullName}`
    return child.type === 'test' ? [] : skippedIn(child)
  })

export const summary: Reporter = {
  onTestRunEnd(files) {
    // With `-t`, tests are left out on purpose.
    const whole = files.filter(({ project }) => project.globalConfig.testNamePattern === undefined)
    for (const line of whole.flatMap(skippedIn)) console.log(line)
  },
}
