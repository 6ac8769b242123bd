/** Functions that turn callbacks into promises and back, and values that follow code through them. */

const assert = require('node:assert')
const { AsyncLocalStorage, AsyncResource } = require('node:async_hooks')
const crypto = require('node:crypto')
const util = require('node:util')
const zlib = require('node:zlib')

const later = (value, done) =>
  setImmediate(() => (value === undefined ? done(new Error('nothing')) : done(null, value)))

const nameOf = (error) => `${error.name} ${error.code} ${error.message}`

const print = (value) => console.log(util.inspect(value, { breakLength: Infinity, compact: 9 }))

exports.acquire = async () => {
  console.log(await util.promisify(later)(1))
  console.log(await util.promisify(later)(undefined).catch(nameOf))
  console.log(await util.promisify(setTimeout)(1, 'timer'))
  for (const value of [5, null]) {
    const call = util.callbackify(async () => {
      if (value === null) throw value
      return value
    })
    await new Promise((done) =>
      call((error, result) => {
        console.log(error && nameOf(error), result)
        done()
      }),
    )
  }
  await assert.rejects(async () => {
    throw new TypeError('wrong')
  }, TypeError)
  console.log(await assert.rejects(async () => undefined).catch((error) => error.code))
  print({ list: [1, { deep: { deeper: {} } }], date: new Date(0), map: new Map([[1, 2]]) })
  console.log(util.format('%s %d %j %o', 'text', 1.5, { a: 1 }, [1]))
  console.log(crypto.createHash('sha256').update('text').digest('hex'))
  console.log(crypto.randomBytes(8).length, crypto.randomUUID().length)
  console.log((await util.promisify(crypto.pbkdf2)('word', 'salt', 1, 8, 'sha1')).toString('hex'))
  console.log(String(await util.promisify(zlib.gunzip)(zlib.gzipSync('packed'))))
  console.log(
    await util
      .promisify(zlib.gunzip)(Buffer.from('text'))
      .catch((error) => error.code),
  )

  const storage = new AsyncLocalStorage()
  await storage.run('outer', async () => {
    const resource = new AsyncResource('mine')
    storage.run('inner', () => {
      setTimeout(() => console.log('timer', storage.getStore()), 1)
      process.nextTick(() => console.log('tick', storage.getStore()))
      void Promise.resolve().then(() => console.log('promise', storage.getStore()))
      console.log(
        'resource',
        resource.runInAsyncScope(() => storage.getStore()),
      )
    })
    await new Promise((done) => setTimeout(done, 5))
    console.log(storage.getStore())
    console.log(storage.exit(() => storage.getStore()))
  })
  console.log(storage.getStore())

  print(structuredClone({ date: new Date(1), set: new Set([1]), bytes: new Uint8Array(2) }))
  console.log(new Date(2020, 1, 30, 12).toISOString(), new Date('2020-02-01T10:00').getHours())
  console.log(String(new Date(0)), new Date(0).toLocaleString(), (1234.5).toLocaleString())
  console.log(new Intl.DateTimeFormat().format(0), Intl.DateTimeFormat().resolvedOptions().timeZone)
  console.log(
    typeof Symbol.dispose,
    typeof Symbol.asyncDispose,
    Symbol.dispose in setTimeout(print),
  )
  console.log(Buffer.from('a') instanceof Uint8Array, JSON.parse('[]') instanceof Array)
}
exports.release = () => undefined
