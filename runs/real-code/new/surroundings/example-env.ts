/** Values for environment variables: addresses of simulated servers, and what the project's example files say. */

import { lstatSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parse } from 'dotenv'
import { readCode } from '../../../files/read-text.ts'
import { projectFolder } from '../../node/loader/project-view.ts'
import { addressFor, asVariable, isBetterUnset } from '../../node/loader/variable-values.ts'
import { upwards } from '../../../user-code/modules/package-file.ts'

const NAMES = ['example', 'sample', 'template'].flatMap((kind) => [
  `.env.${kind}`,
  `.env.local.${kind}`,
  `env.${kind}`,
])

/** Empty, `<your key>`, or made of other variables. */
const NO_VALUE = /^$|^<.*>$|\$\{/

/** The example files from the folder of a file up to the top of its project. A link may lead to the real `.env`. */
const exampleFiles = (file: string): readonly string[] => {
  const top = projectFolder(dirname(file))
  return upwards(dirname(file))
    .filter((folder) => folder.startsWith(top))
    .flatMap((folder) => NAMES.map((name) => join(folder, name)))
    .filter((path) => lstatSync(path, { throwIfNoEntry: false })?.isFile())
}

/** The values in the example files for a source file. The nearest file wins. */
export const examplesFor = (file: string): ReadonlyMap<string, string> =>
  new Map(
    exampleFiles(file)
      .toReversed()
      .flatMap((path) => Object.entries(parse(readCode(path))))
      .filter(([, value]) => !NO_VALUE.test(value)),
  )

const STORE = '(?:REDIS|VALKEY|(?:REDIS_|DISTRIBUTED_)?LOCK(?:S|ING)?)'
const SWITCH = new RegExp(`(?:^|_)(?:(?:USE|ENABLE)_${STORE}|${STORE}_ENABLED?)$`)

/** Whether a variable turns Redis or the lock on. */
export const isSwitch = (name: string): boolean => SWITCH.test(name) && !isBetterUnset(name)

/** The address of a simulated server, if the name or the example asks for one. */
export const addressIn = (name: string, example = ''): string | undefined => {
  if (isBetterUnset(name) || /^(?:mysql|mongodb|file|sqlite|libsql)\b.*:/.test(example))
    return undefined
  if (/^rediss?:\/\//.test(example)) return addressFor('REDIS_URL')
  if (/^postgres(?:ql)?:\/\//.test(example)) return addressFor('POSTGRES_URL')
  const isRest = example.startsWith('http') && /REDIS|UPSTASH/.test(name)
  return addressFor(isRest ? 'KV_REST_URL' : name)
}

/**
 * The value for a variable, or for a configuration key such as `redis.host`; undefined if none is known.
 *
 * @param file the source file that reads it
 */
export const valueFor = (name: string, file: string): string | undefined => {
  const variable = asVariable(name)
  if (isBetterUnset(variable)) return undefined
  const example = examplesFor(file).get(variable)
  return isSwitch(variable) ? 'true' : (addressIn(variable, example) ?? example)
}
