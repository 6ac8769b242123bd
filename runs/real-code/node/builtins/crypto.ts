/** `crypto`: computations are Node's own, and random values come from the plan's seed. */

import { host } from './environment.ts'
import { withCallback } from './callback.ts'
import { partialModule, refused } from './partial-modules.ts'
import { randomness, webcrypto } from './random.ts'

const found = host.builtin('crypto')

const AVAILABLE =
  /^(?:create(?:Hash|Hmac|Cipheriv|Decipheriv|SecretKey|PublicKey|PrivateKey|Verify)|get(?:Ciphers|CipherInfo|Curves|Hashes|Fips)|hash|verify|timingSafeEqual|(?:hkdf|pbkdf2|scrypt)Sync|(?:private|public)Decrypt|[A-Z]\w+)$/

const REFUSAL = {
  because: 'uses randomness from outside of the simulation',
  instead: 'crypto.randomBytes() or crypto.createHmac()',
}

const SUBTLE =
  'decrypt deriveBits deriveKey encrypt exportKey generateKey importKey sign unwrapKey verify wrapKey'

const subtle = {
  ...Object.fromEntries(
    SUBTLE.split(' ').map((name) => [
      name,
      refused(`crypto.subtle.${name}()`, {
        because: 'returns a promise that runs outside of virtual time',
        instead: 'the functions of node:crypto',
      }),
    ]),
  ),
  digest: async (
    algorithm: string | { readonly name: string },
    data: ArrayBuffer | ArrayBufferView,
  ): Promise<ArrayBuffer> => {
    const name = typeof algorithm === 'string' ? algorithm : algorithm.name
    const bytes = ArrayBuffer.isView(data)
      ? new Uint8Array(data.buffer, data.byteOffset, data.byteLength)
      : new Uint8Array(data)
    const digest = found.createHash(name.replace('-', '')).update(bytes).digest()
    return new Uint8Array(digest).buffer
  },
}

export const globalCrypto = { ...webcrypto, subtle }

export const crypto = (): object =>
  partialModule('crypto', {
    available: (name) => AVAILABLE.test(name),
    own: {
      ...randomness,
      hkdf: withCallback(found.hkdfSync as never),
      pbkdf2: withCallback(found.pbkdf2Sync as never),
      scrypt: withCallback(found.scryptSync as never),
      webcrypto: globalCrypto,
      subtle,
    },
    refusal: REFUSAL,
  })
