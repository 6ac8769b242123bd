/** Errors that nobody catches, in a program that listens for them. */

const wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms))

exports.acquire = async () => {
  // A real process takes longer to start than some of these timers.
  await wait(50)
  const heard = []
  process.on('uncaughtExceptionMonitor', (error, origin) => heard.push(`monitor ${origin}`))
  process.on('uncaughtException', (error, origin) => heard.push(`${error.message} ${origin}`))
  setTimeout(() => void Promise.reject(new Error('of a promise')), 100)
  setTimeout(() => {
    process.nextTick(() => heard.push('tick'))
    throw new Error('in a timer')
  }, 200)
  setImmediate(() => {
    throw new Error('in an immediate')
  })
  process.nextTick(() => {
    throw new Error('in a tick')
  })
  setImmediate(() => {
    queueMicrotask(() => {
      throw new Error('in a microtask')
    })
  })
  await wait(400)
  for (const each of heard.splice(0)) console.log(each)

  process.on('unhandledRejection', (reason, promise) => {
    heard.push(`rejected ${reason} ${promise instanceof Promise}`)
  })
  void Promise.reject(5)
  const late = Promise.reject(new Error('late'))
  setImmediate(() => late.catch(() => heard.push('caught')))
  const early = Promise.reject(new Error('early'))
  process.nextTick(() => early.catch(() => heard.push('caught in time')))
  await wait(5)
  console.log(heard.splice(0).join(', '))

  process.on('exit', (code) => console.log('exit', code))
  console.log(process.exitCode)
  process.exit(3)
}
exports.release = () => undefined
