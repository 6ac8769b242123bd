/** Modules that programs import although they are globals, and other ways to get these. */

const console = require('node:console')
const crypto = require('node:crypto')
const { PerformanceObserver, monitorEventLoopDelay, performance } = require('node:perf_hooks')
const process = require('node:process')
const timers = require('node:timers')
const tty = require('node:tty')
const zlib = require('node:zlib')

exports.acquire = async () => {
  console.log(process === globalThis.process, performance === globalThis.performance)
  await new Promise((done) => process.nextTick(done))
  console.log(typeof process.hrtime.bigint(), process.env.HOME, process.argv.length > 0)
  console.log(timers.promises === require('node:timers/promises'))
  console.log(process.stdout instanceof tty.WriteStream, zlib.Z_SYNC_FLUSH)
  console.log(crypto.createSecretKey('key', 'utf8') instanceof CryptoKey)
  performance.mark('start')
  await new Promise((done) => setTimeout(done, 5))
  const { duration } = performance.measure('all', 'start')
  console.log(duration >= 4, performance.getEntriesByType('measure').length)
  new PerformanceObserver(() => undefined).observe({ entryTypes: ['gc'] })
  console.log(monitorEventLoopDelay().enable())
}
exports.release = () => undefined
