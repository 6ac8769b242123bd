/** Tells a build from a run on somebody's own machine. */

import { env } from 'node:process'

/** Whether the output is the log of a build, whose files are gone when somebody reads it. */
export const isInCi = (): boolean =>
  ['CI', 'GITHUB_ACTIONS', 'TF_BUILD', 'JENKINS_URL', 'TEAMCITY_VERSION'].some(
    (name) => !['', '0', 'false'].includes(env[name] ?? ''),
  )
