// The functions of zlib: synchronous, with a callback, and as promises.
import { promisify } from 'node:util'
import zlib from 'node:zlib'

const PAIRS = [
  ['gzip', 'gunzip'],
  ['gzip', 'unzip'],
  ['deflate', 'inflate'],
  ['deflate', 'unzip'],
  ['deflateRaw', 'inflateRaw'],
  ['brotliCompress', 'brotliDecompress'],
]

const main = async () => {
  for (const [pack, unpack] of PAIRS) {
    const packed = await promisify(zlib[pack])('text')
    console.log(
      pack,
      unpack,
      Buffer.isBuffer(packed),
      String(zlib[`${unpack}Sync`](packed)),
      String(await promisify(zlib[unpack])(zlib[`${pack}Sync`]('text'))),
    )
  }
  const [gzip, gunzip] = [promisify(zlib.gzip), promisify(zlib.gunzip)]
  const bytes = new Uint8Array([97, 98])
  for (const input of ['', bytes, bytes.buffer, new DataView(bytes.buffer), 'a'.repeat(100_000)])
    console.log((await gunzip(await gzip(input, { level: 1 }))).length)
  const { buffer, engine } = await gunzip(zlib.gzipSync('text'), { info: true })
  console.log(Buffer.from(buffer).toString(), engine instanceof zlib.Gunzip)
  console.log(String(await gunzip(Buffer.concat([zlib.gzipSync('one'), zlib.gzipSync('two')]))))
  const dictionary = Buffer.from('text')
  console.log(
    String(await promisify(zlib.inflate)(zlib.deflateSync('text', { dictionary }), { dictionary })),
  )
  console.log(
    zlib.constants.Z_BEST_SPEED,
    zlib.constants.BROTLI_PARAM_QUALITY,
    zlib.Z_FINISH,
    zlib.codes.Z_DATA_ERROR,
    zlib.codes[-5],
    zlib.crc32('text'),
  )

  console.log(
    'returns',
    zlib.gzip('text', (...given) => console.log('callback', given.length, given[0])),
  )
  process.nextTick(() => console.log('tick'))
  void Promise.resolve().then(() => console.log('promise'))
}
void main()
