// The streams of zlib: their classes, the order of their events, and results before the end.
import { once } from 'node:events'
import { Readable, Transform } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import zlib from 'node:zlib'

const events = async (name, stream, use) => {
  const heard = []
  for (const event of ['finish', 'end', 'error'])
    stream.on(event, (error) => heard.push(error?.code ?? event))
  stream.on('data', (chunk) => heard.push(`data ${chunk.length}`))
  use(stream)
  heard.push('returned')
  await new Promise((done) => stream.on('close', done))
  console.log(`${name}: ${heard.join()}`)
}

const main = async () => {
  const gzip = zlib.createGzip()
  console.log(
    gzip.constructor.name,
    gzip instanceof zlib.Gzip,
    gzip instanceof Transform,
    zlib.Inflate() instanceof zlib.Inflate,
  )
  const packed = zlib.gzipSync('text')
  await events('whole', zlib.createGunzip(), (stream) => stream.end(packed))
  await events('large', new zlib.Gunzip(), (stream) =>
    stream.end(zlib.gzipSync('a'.repeat(20_000))),
  )
  await events('invalid, not ended', zlib.createGunzip(), (stream) => stream.write('text'))
  await events('cut off', zlib.createGunzip(), (stream) => stream.end(packed.subarray(0, 5)))
  await events('closed', zlib.createGunzip(), (stream) => {
    stream.write(packed)
    stream.close()
  })

  const followed = zlib.createInflate().resume()
  followed.write(Buffer.concat([zlib.deflateSync('text'), Buffer.from('more')]))
  await once(followed, 'end')
  console.log('ends with its data', followed.writableEnded)

  for (const [pack, unpack] of [
    [gzip, zlib.createGunzip()],
    [zlib.createBrotliCompress(), zlib.createBrotliDecompress()],
  ]) {
    pack.pipe(unpack)
    for (const text of ['one', 'two']) {
      pack.write(text)
      pack.flush()
      console.log('flushed', String(await once(unpack, 'data')), pack.bytesWritten)
    }
    pack.end()
    await once(unpack, 'end')
  }

  await pipeline(
    Readable.from(['a', 'b', 'c']),
    zlib.createDeflate(),
    zlib.createUnzip(),
    async (chunks) => {
      let text = ''
      for await (const chunk of chunks) text += chunk
      console.log(text)
    },
  )
}
void main()
