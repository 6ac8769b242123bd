/** SHA-1 (RFC 3174), by which Redis names scripts. The core has no `node:crypto`. */

const left = (word: number, by: number): number => (word << by) | (word >>> (32 - by))

/** The text in whole blocks of 64 bytes, as words, padded with a one, zeros, and its length in bits. */
const wordsOf = (bytes: string): number[] => {
  const words: number[] = Array.from({ length: (((bytes.length + 8) >> 6) + 1) * 16 }, () => 0)
  for (let at = 0; at <= bytes.length; at++) {
    const byte = at === bytes.length ? 0x80 : bytes.charCodeAt(at)
    words[at >> 2] = (words[at >> 2] as number) | (byte << (24 - (at % 4) * 8))
  }
  words[words.length - 1] = bytes.length * 8
  return words
}

/** The digest of a text whose characters are bytes, as 40 hexadecimal digits. */
export const sha1 = (bytes: string): string => {
  const words = wordsOf(bytes)
  let state = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0]
  for (let block = 0; block < words.length; block += 16) {
    const mixed = words.slice(block, block + 16)
    let [a, b, c, d, e] = state as [number, number, number, number, number]
    for (let round = 0; round < 80; round++) {
      if (round >= 16) {
        const [w, x, y, z] = [round - 3, round - 8, round - 14, round - 16].map(
          (at) => mixed[at] as number,
        )
        mixed.push(left((w as number) ^ (x as number) ^ (y as number) ^ (z as number), 1))
      }
      const [choice, constant] =
        round < 20
          ? [(b & c) | (~b & d), 0x5a827999]
          : round < 40
            ? [b ^ c ^ d, 0x6ed9eba1]
            : round < 60
              ? [(b & c) | (b & d) | (c & d), 0x8f1bbcdc]
              : [b ^ c ^ d, 0xca62c1d6]
      const next = (left(a, 5) + choice + e + constant + (mixed[round] as number)) | 0
      ;[a, b, c, d, e] = [next, a, left(b, 30), c, d]
    }
    state = [a, b, c, d, e].map((word, index) => (word + (state[index] as number)) | 0)
  }
  return state.map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('')
}
