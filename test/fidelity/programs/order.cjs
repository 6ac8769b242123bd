/** The order of ticks, promises, immediates and timers. */

exports.acquire = async () => {
  // A real process takes longer to start than some of these timers.
  await new Promise((done) => setTimeout(done, 50))
  const order = []
  const all = (where) => {
    process.nextTick(() => order.push(`tick ${where}`))
    queueMicrotask(() => order.push(`microtask ${where}`))
    void Promise.resolve().then(() => order.push(`promise ${where}`))
  }
  await new Promise((done) => {
    setTimeout(() => {
      order.push('timer')
      all('in a timer')
    }, 200)
    setTimeout(() => order.push('other timer'), 200)
    const clear = setInterval(() => {
      order.push('interval')
      clearInterval(clear)
      done()
    }, 400)
    setImmediate(() => {
      order.push('immediate')
      all('in an immediate')
    })
    setImmediate(() => order.push('other immediate'))
    process.nextTick(() => all('in a tick'))
    queueMicrotask(() => all('in a microtask'))
    all('of the program')
    order.push('program')
  })
  // Without timers: on a busy machine they would be due before the second turn of the event loop.
  await new Promise((done) => {
    setImmediate(() => setImmediate(() => done(order.push('immediate in an immediate'))))
    setImmediate(() => order.push('immediate of the first turn'))
  })
  for (const each of order) console.log(each)
}
exports.release = () => undefined
