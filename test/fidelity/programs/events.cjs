/** Emitters: listeners, errors, and events as promises. */

const { EventEmitter, errorMonitor, getEventListeners, on, once } = require('node:events')

const tried = (what) => {
  try {
    return what()
  } catch (error) {
    return `${error.name} ${error.code} ${error.message}`
  }
}

exports.acquire = async () => {
  const emitter = new EventEmitter()
  const heard = []
  emitter.on('newListener', (name) => heard.push(`new ${String(name)}`))
  emitter.on('removeListener', (name) => heard.push(`removed ${name}`))
  const second = () => heard.push('second')
  emitter.on('event', function (value) {
    heard.push(`first ${value} ${this === emitter}`)
    emitter.off('event', second)
  })
  emitter.on('event', second)
  emitter.prependOnceListener('event', () => heard.push('before'))
  console.log(emitter.emit('event', 1), emitter.emit('event', 2), emitter.emit('nobody'))
  console.log(heard.join())
  console.log(
    emitter.eventNames(),
    emitter.listenerCount('event'),
    emitter.rawListeners('event').length,
  )
  console.log(getEventListeners(emitter, 'event').length, emitter.getMaxListeners())
  console.log(emitter.removeAllListeners('event').listenerCount('event'))

  console.log(tried(() => emitter.emit('error', new RangeError('mine'))))
  console.log(tried(() => emitter.emit('error', { a: 1 })))
  console.log(tried(() => emitter.on('event', 'text')))
  emitter.on(errorMonitor, (error) => console.log('monitor', error.message))
  emitter.once('error', (error) => console.log('handler', error.message))
  emitter.emit('error', new Error('seen'))

  setTimeout(() => {
    emitter.emit('value', 1, 2)
    emitter.emit('value', 3)
  }, 1)
  console.log(await once(emitter, 'value'))
  setTimeout(() => emitter.emit('error', new Error('instead')), 1)
  console.log(await once(emitter, 'value').catch((error) => error.message))

  const controller = new AbortController()
  setTimeout(() => {
    for (const value of [1, 2, 3]) emitter.emit('value', value)
  }, 1)
  try {
    for await (const [value] of on(emitter, 'value', { signal: controller.signal })) {
      console.log(value)
      if (value === 3) controller.abort()
    }
  } catch (error) {
    console.log(error.name, error.code, error.message)
  }

  const captures = new EventEmitter({ captureRejections: true })
  captures.on('event', async () => {
    throw new Error('of a listener')
  })
  captures.emit('event')
  const [error] = await once(captures, 'error')
  console.log(error.message)

  function Old() {
    EventEmitter.call(this)
  }
  require('node:util').inherits(Old, EventEmitter)
  new Old().on('event', (value) => console.log('old', value)).emit('event', 1)
}
exports.release = () => undefined
