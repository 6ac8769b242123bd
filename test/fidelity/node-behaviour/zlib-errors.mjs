// Invalid data and invalid arguments: which errors are thrown, and which go to the callback.
import zlib from 'node:zlib'

const packed = zlib.gzipSync('text '.repeat(100))
const show = (error) => `${error instanceof Error} ${error.name} ${error.code} ${error.errno}`
const attempt = (name, call) =>
  new Promise((done) => {
    try {
      call((error, result) =>
        done(console.log(name, 'callback', error ? show(error) : result.length)),
      )
    } catch (error) {
      done(console.log(name, 'throws', show(error)))
    }
  })

const main = async () => {
  await attempt('not packed', () => zlib.gunzipSync('text'))
  await attempt('not packed', (done) => zlib.gunzip('text', done))
  await attempt('cut off', (done) => zlib.gunzip(packed.subarray(0, -8), done))
  await attempt('cut off, but allowed', (done) =>
    zlib.gunzip(packed.subarray(0, -8), { finishFlush: zlib.constants.Z_SYNC_FLUSH }, done),
  )
  await attempt('empty', (done) => zlib.inflate('', done))
  await attempt('brotli cut off', (done) =>
    zlib.brotliDecompress(zlib.brotliCompressSync('text').subarray(0, 3), done),
  )
  await attempt('no dictionary', (done) =>
    zlib.inflate(zlib.deflateSync('text', { dictionary: Buffer.from('text') }), done),
  )
  await attempt('too long', (done) => zlib.gunzip(packed, { maxOutputLength: 10 }, done))
  await attempt('a number', (done) => zlib.gzip(5, done))
  await attempt('wrong level', (done) => zlib.gzip('text', { level: 99 }, done))
  await attempt('wrong level for a stream', () => zlib.createGzip({ level: 99 }))
  await attempt('no callback', () => zlib.gzip('text'))
}
void main()
