/** The hash functions with which programs make the key of an advisory lock from a name. Bytes are one character each. */

const rotate = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits))

/** The four bytes at a position, the lowest first; bytes after the end are 0. */
const wordAt = (bytes: string, at: number): number =>
  [3, 2, 1, 0].reduce((word, offset) => (word << 8) | bytes.charCodeAt(at + offset), 0)

/** PostgreSQL's own hash, after Bob Jenkins' lookup3 (src/common/hashfn.c). `hashtext` is its lower half. */
export const hashBytes = (bytes: string, seed: bigint): bigint => {
  const state = new Int32Array(3).fill(0x9e3779b9 + bytes.length + 3_923_095)
  const at = (index: number): number => state[index % 3] as number
  const add = (...words: readonly number[]): void =>
    words.forEach((word, index) => (state[index] = at(index) + word))
  const mix = (): void =>
    [4, 6, 8, 16, 19, 4].forEach((bits, step) => {
      state[step % 3] = (at(step) - at(step + 2)) ^ rotate(at(step + 2), bits)
      state[(step + 2) % 3] = at(step + 2) + at(step + 1)
    })
  if (seed !== 0n) {
    add(Number(BigInt.asIntN(32, seed >> 32n)), Number(BigInt.asIntN(32, seed)))
    mix()
  }
  let from = 0
  for (; from + 12 <= bytes.length; from += 12) {
    add(wordAt(bytes, from), wordAt(bytes, from + 4), wordAt(bytes, from + 8))
    mix()
  }
  add(wordAt(bytes, from), wordAt(bytes, from + 4), wordAt(bytes, from + 8) << 8)
  for (const [step, bits] of [14, 11, 25, 16, 4, 14, 24].entries()) {
    state[(step + 2) % 3] = (at(step + 2) ^ at(step + 1)) - rotate(at(step + 1), bits)
  }
  return (BigInt(at(1)) << 32n) | BigInt(at(2) >>> 0)
}

/** The table T of RFC 1321. */
const SINES = [
  0xd76aa478, 0xe8c7b756, 0x242070db, 0xc1bdceee, 0xf57c0faf, 0x4787c62a, 0xa8304613, 0xfd469501,
  0x698098d8, 0x8b44f7af, 0xffff5bb1, 0x895cd7be, 0x6b901122, 0xfd987193, 0xa679438e, 0x49b40821,
  0xf61e2562, 0xc040b340, 0x265e5a51, 0xe9b6c7aa, 0xd62f105d, 0x02441453, 0xd8a1e681, 0xe7d3fbc8,
  0x21e1cde6, 0xc33707d6, 0xf4d50d87, 0x455a14ed, 0xa9e3e905, 0xfcefa3f8, 0x676f02d9, 0x8d2a4c8a,
  0xfffa3942, 0x8771f681, 0x6d9d6122, 0xfde5380c, 0xa4beea44, 0x4bdecfa9, 0xf6bb4b60, 0xbebfbc70,
  0x289b7ec6, 0xeaa127fa, 0xd4ef3085, 0x04881d05, 0xd9d4d039, 0xe6db99e5, 0x1fa27cf8, 0xc4ac5665,
  0xf4292244, 0x432aff97, 0xab9423a7, 0xfc93a039, 0x655b59c3, 0x8f0ccc92, 0xffeff47d, 0x85845dd1,
  0x6fa87e4f, 0xfe2ce6e0, 0xa3014314, 0x4e0811a1, 0xf7537e82, 0xbd3af235, 0x2ad7d2bb, 0xeb86d391,
]
const SHIFTS = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21]

const bytesOfWord = (word: number): string =>
  String.fromCharCode(...[0, 8, 16, 24].map((bits) => (word >>> bits) & 0xff))

/** MD5 (RFC 1321). */
export const md5 = (bytes: string): string => {
  const length = Math.ceil((bytes.length + 9) / 64) * 64
  const padded = `${bytes}\x80`.padEnd(length - 8, '\0') + bytesOfWord(bytes.length * 8)
  let state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476]
  for (let from = 0; from < length; from += 64) {
    let [a = 0, b = 0, c = 0, d = 0] = state
    for (const [step, sine] of SINES.entries()) {
      const round = step >> 4
      const mixed = [(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)][
        round
      ] as number
      const word = ([step, 5 * step + 1, 3 * step + 5, 7 * step][round] as number) % 16
      const sum = (a + mixed + sine + wordAt(padded, from + word * 4)) | 0
      ;[a, d, c, b] = [d, c, b, (b + rotate(sum, SHIFTS[round * 4 + (step % 4)] as number)) | 0]
    }
    state = [a, b, c, d].map((word, index) => (word + (state[index] as number)) | 0)
  }
  return state.map(bytesOfWord).join('')
}

/** The first 32 bits of the fractions of the roots of the first primes. */
const rootsOfPrimes = (degree: bigint, count: number): readonly number[] => {
  const primes: bigint[] = []
  for (let next = 2n; primes.length < count; next++)
    if (primes.every((prime) => next % prime !== 0n)) primes.push(next)
  return primes.map((prime) => {
    let root = 0n
    for (let bit = 1n << 35n; bit > 0n; bit >>= 1n)
      if ((root + bit) ** degree <= prime << (32n * degree)) root += bit
    return Number(BigInt.asIntN(32, root))
  })
}

let shaConstants: readonly [start: readonly number[], steps: readonly number[]] | undefined

const reversed = (bytes: string): string => bytes.split('').reverse().join('')

const stirred = (word: number, ...rightwards: readonly number[]): number =>
  rightwards.reduce((sum, bits) => sum ^ rotate(word, 32 - bits), 0)

const shaSchedule = (block: string): readonly number[] => {
  const backwards = reversed(block)
  const words = Array.from({ length: 16 }, (_, at) => wordAt(backwards, 60 - at * 4))
  while (words.length < 64) {
    const [a = 0, b = 0, c = 0, d = 0] = [-16, -15, -7, -2].map((back) => words.at(back))
    words.push((a + (stirred(b, 7, 18) ^ (b >>> 3)) + c + (stirred(d, 17, 19) ^ (d >>> 10))) | 0)
  }
  return words
}

/** SHA-256 (FIPS 180-4). */
export const sha256 = (bytes: string): string => {
  const [start, steps] = (shaConstants ??= [rootsOfPrimes(2n, 8), rootsOfPrimes(3n, 64)])
  const length = Math.ceil((bytes.length + 9) / 64) * 64
  const padded = `${bytes}\x80`.padEnd(length - 4, '\0') + reversed(bytesOfWord(bytes.length * 8))
  let state = start
  for (let from = 0; from < length; from += 64) {
    let work = state
    for (const [step, word] of shaSchedule(padded.slice(from, from + 64)).entries()) {
      const [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0, g = 0, h = 0] = work
      const sum = h + stirred(e, 6, 11, 25) + ((e & f) ^ (~e & g)) + (steps[step] as number) + word
      const first = sum + stirred(a, 2, 13, 22) + ((a & b) ^ (a & c) ^ (b & c))
      work = [first | 0, a, b, c, (d + sum) | 0, e, f, g]
    }
    state = state.map((word, index) => (word + (work[index] as number)) | 0)
  }
  return state.map((word) => reversed(bytesOfWord(word))).join('')
}
