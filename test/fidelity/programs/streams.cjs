/** Streams: the events of each kind, pipelines, and errors. */

const { once } = require('node:events')
const {
  Duplex,
  PassThrough,
  Readable,
  Transform,
  Writable,
  finished,
  pipeline,
} = require('node:stream')
const promises = require('node:stream/promises')

const EVENTS = ['data', 'end', 'finish', 'close', 'pause', 'resume', 'drain', 'pipe', 'unpipe']

const watch = (stream) => {
  const heard = []
  for (const event of EVENTS) {
    stream.on(event, (value) => heard.push(Buffer.isBuffer(value) ? `${event}:${value}` : event))
  }
  stream.on('error', (error) => heard.push(`error:${error.message}:${error.code}`))
  return heard
}

const upper = () =>
  new Transform({
    transform: (chunk, _encoding, done) => done(null, String(chunk).toUpperCase()),
  })

exports.acquire = async () => {
  const through = new PassThrough()
  const heard = watch(through)
  through.write('one')
  through.end('two')
  await once(through, 'close')
  console.log(heard.join())

  const slow = new Writable({
    highWaterMark: 4,
    write: (_chunk, _encoding, done) => void setTimeout(() => done(), 1),
  })
  const written = watch(slow)
  console.log(slow.write('12'), slow.write('345'), slow.writableNeedDrain, slow.writableLength)
  await once(slow, 'drain')
  slow.end()
  slow.write('late', (error) => written.push(`late:${error.code}`))
  await new Promise((done) => slow.on('close', done))
  console.log(written.join())

  const parts = []
  await promises.pipeline(Readable.from(['a', 'b']), upper(), async (source) => {
    for await (const chunk of source) parts.push(String(chunk))
  })
  console.log(parts.join(''))
  const failing = new Writable({ write: (_chunk, _encoding, done) => done(new Error('full')) })
  const source = Readable.from(['a', 'b'])
  console.log(await promises.pipeline(source, failing).catch((error) => error.message))
  console.log(source.destroyed, failing.destroyed, failing.errored.message)
  await new Promise((done) =>
    pipeline(Readable.from(['a']), upper(), new PassThrough().resume(), (error) => {
      console.log('done', error)
      done()
    }),
  )
  const broken = new Duplex({ read: () => undefined })
  finished(broken, (error) => console.log(error.code, error.message))
  broken.destroy()
  await once(broken, 'close')
  const text = new Readable({ read: () => undefined, encoding: 'utf8' })
  text.push(Buffer.from([0xc3]))
  text.push(Buffer.from([0xa9]))
  text.push(null)
  for await (const chunk of text) console.log(chunk)
  console.log(
    await Readable.from([1, 2, 3])
      .map((value) => value * 2)
      .toArray(),
  )
  for (const end of ['close', 'error']) {
    const web = new ReadableStream({ pull: (controller) => controller[end](new Error('broken')) })
    console.log(end, await new Promise((done) => finished(web, (error) => done(error?.message))))
  }
}
exports.release = () => undefined
