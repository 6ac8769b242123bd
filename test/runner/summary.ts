/** Ends the output of vitest with the slowest files and with the skipped tests. `.ci/run` repeats the latter in its last lines. */

import type { Reporter, TestModule } from 'vitest/node'

const SLOWEST = 10

const secondsOf = (file: TestModule): number => {
  const { collectDuration, duration } = file.diagnostic()
  return (collectDuration + duration) / 1_000
}

const slowestOf = (files: readonly TestModule[]): readonly string[] =>
  files
    .toSorted((one, other) => secondsOf(other) - secondsOf(one))
    .slice(0, SLOWEST)
    .map((file) => `${secondsOf(file).toFixed(1).padStart(7)} s  ${file.relativeModuleId}`)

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
    const slowest = files.length > SLOWEST ? ['The slowest files:', ...slowestOf(files)] : []
    // With `-t`, tests are left out on purpose.
    const whole = files.filter(({ project }) => project.globalConfig.testNamePattern === undefined)
    for (const line of [...slowest, ...whole.flatMap(skippedIn)]) console.log(line)
  },
}
