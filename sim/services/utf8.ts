/** Strings as servers have them: one character for each byte of UTF-8. */

// A byte that is not part of a valid character becomes half of a surrogate pair, which no normal text contains, so the conversion is
// lossless in both directions.

const ASCII = /^[\0-\x7f]*$/
/** A character of more than one byte, or an invalid byte. */
const LONG =
  /[\xc2-\xdf][\x80-\xbf]|\xe0[\xa0-\xbf][\x80-\xbf]|[\xe1-\xec\xee\xef][\x80-\xbf]{2}|\xed[\x80-\x9f][\x80-\xbf]|\xf0[\x90-\xbf][\x80-\xbf]{2}|[\xf1-\xf3][\x80-\xbf]{3}|\xf4[\x80-\x8f][\x80-\xbf]{2}|[\x80-\xff]/g
const NOT_ASCII = /[^\0-\x7f]/gu
const STRAY = 0xdc00

const bytesOf = (character: string): string => {
  const code = character.codePointAt(0) as number
  if (code >= STRAY + 0x80 && code <= STRAY + 0xff) return String.fromCharCode(code - STRAY)
  // Any other half of a surrogate pair is not changed.
  if (code >= 0xd800 && code <= 0xdfff) return character
  return encodeURIComponent(character).replace(/%(..)/g, (_, digits: string) =>
    String.fromCharCode(parseInt(digits, 16)),
  )
}

export const toBytes = (text: string): string =>
  ASCII.test(text) ? text : text.replace(NOT_ASCII, bytesOf)

const characterOf = (bytes: string): string => {
  if (bytes.length === 1) return String.fromCharCode(STRAY + bytes.charCodeAt(0))
  let code = bytes.charCodeAt(0) & (0x7f >> bytes.length)
  for (let at = 1; at < bytes.length; at++) code = (code << 6) | (bytes.charCodeAt(at) & 0x3f)
  return String.fromCodePoint(code)
}

export const fromBytes = (bytes: string): string =>
  ASCII.test(bytes) ? bytes : bytes.replace(LONG, characterOf)
