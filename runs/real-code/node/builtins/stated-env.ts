/** The environment that a module states: it replaces the `.env` files, which differ between machines and hold secrets. */

import { currentProcess, host } from './environment.ts'
import { loadingNow } from './loading.ts'
import { isNamedEnvFile } from '../../../files/env-file.ts'

const stated = new WeakSet<object>()

/** Sets the variables of the running process. */
export const setEnv = (variables: object): void => {
  const process = currentProcess()
  stated.add(process)
  Object.assign(process.env, variables)
  process.loadEnvFile = (): void => void isHiddenEnvFile('.env')
}

/** Whether the running process reads this file for its variables. */
export const isEnvFile = (file: string): boolean =>
  isNamedEnvFile(file) || host.callers()[0] === 'dotenv'

/** Whether the running process must not see what is in this file. */
export const isHiddenEnvFile = (file: string): boolean => {
  const loading = loadingNow()
  if (loading === undefined && !stated.has(currentProcess())) return false
  if (!isEnvFile(file)) return false
  if (loading !== undefined) loading.wantsEnvFile = true
  const isHidden = stated.has(currentProcess())
  if (isHidden) host.usePath(file, 'variables')
  return isHidden
}
