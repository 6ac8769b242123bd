/** Signals for a simulated process: SIGTERM from outside, and those that it sends to itself. */

import { currentProcess, eachOwn, host, outside } from './environment.ts'
import { EXITED } from './failures.ts'

const NUMBERS: Readonly<Record<string, number>> = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGKILL: 9,
  SIGUSR2: 12,
  SIGTERM: 15,
}

/** Only the fault `stop` says whether the process is the first one of a container. */
const role = eachOwn(() => ({ isPid1: false }))

const hasHandler = (name: string): boolean =>
  name !== 'SIGKILL' && currentProcess().listenerCount(name) > 0

const callHandlers = (name: string): void =>
  void (currentProcess() as NodeJS.EventEmitter).emit(name, name, NUMBERS[name])

/** The default action ends the process without the event `exit`. Linux leaves it out for PID 1 (pid_namespaces(7)). */
const takeDefaultAction = (name: string): void => {
  if (role().isPid1) return
  outside.exit(name === 'SIGKILL' ? name : `it has no handler for ${name}`)
  throw EXITED
}

/** Delivers SIGTERM. `handled` is called before its handlers, if there are any. */
export const terminate = (isPid1: boolean, handled: () => void): void => {
  role().isPid1 = isPid1
  if (!hasHandler('SIGTERM')) return takeDefaultAction('SIGTERM')
  handled()
  callHandlers('SIGTERM')
}

/** Emits an event of a process that ends by itself after a signal. */
export const announceEnd = (event: 'beforeExit' | 'exit'): void => {
  const process = currentProcess()
  ;(process as NodeJS.EventEmitter).emit(event, process.exitCode ?? 0)
}

const OTHERS = { because: 'would signal other processes', instead: 'process.pid' }
const UNKNOWN = {
  because: 'is not simulated',
  instead: `one of ${Object.keys(NUMBERS).join(', ')}`,
}

/** `process.kill`. Shutdown hooks, such as those of NestJS, remove their handler and send the signal again. */
export const kill = (pid: number, signal: string | number = 'SIGTERM'): true => {
  if (Number(pid) !== currentProcess().pid) host.refuse('process.kill()', OTHERS)
  if (signal === 0) return true
  const name = Object.keys(NUMBERS).find((one) => one === signal || NUMBERS[one] === signal)
  if (name === undefined) return host.refuse(`process.kill() with ${signal}`, UNKNOWN)
  if (hasHandler(name)) outside.setImmediate(() => callHandlers(name))
  else takeDefaultAction(name)
  return true
}
