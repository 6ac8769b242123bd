/** Sequences that are always played on Redis 8. */

import { LISTENS, send, typed, typedByOther } from './notation.ts'
import type { Step } from './steps.ts'

const DIGEST_OF_LENGTH = `local text = ''
for at = 1, ARGV[1] do text = text .. string.char(at * 37 % 251) end
redis.call('set', 's1', text)
return redis.call('digest', 's1')`

/** XXH3 has another method between each two of these. */
const LENGTHS = [0, 1, 2, 3, 4, 8, 9, 16, 17, 33, 96, 128, 129, 240, 241, 1_024, 1_025, 2_500]

export const examplesOf8: Readonly<Record<string, readonly Step[]>> = {
  'digests of all lengths': [
    send(...LENGTHS.map((length) => ['eval', DIGEST_OF_LENGTH, '0', `${length}`])),
  ],
  'a field ends in the ms after its stamp': [
    { passMs: 1_000 },
    typed('hsetex h1 FNX PX 10 FIELDS 1 owner a'),
    { passMs: 10 },
    typed('hget h1 owner', 'hpttl h1 FIELDS 1 owner', 'hsetex h1 FNX PX 10 FIELDS 1 owner b'),
    { passMs: 1 },
    typed('hsetex h1 FNX PX 10 FIELDS 1 owner b'),
  ],
  'an expired field is announced, and ends a WATCH': [
    typedByOther(...LISTENS),
    typed('hsetex h1 PX 500 FIELDS 1 a 1', 'hsetex h1 PX 1500 FIELDS 1 b 1', 'watch h1'),
    { passMs: 1_000 },
    typed('multi', 'exec'),
    { passMs: 1_000 },
  ],
  'WAITAOF without a file': [
    typed('waitaof 1 0 0', 'waitaof 2 0 0', 'waitaof 0 -1 0', 'waitaof 0 0 x', 'waitaof 0 1 500'),
    { passMs: 1_000 },
    typed('multi', 'waitaof 0 1 0', 'exec'),
  ],
  'what libraries say about themselves, and ask about the server': [
    typed(
      'client setinfo LIB-NAME a',
      'client setinfo a b',
      'client setinfo lib-ver \n',
      'client no-touch on',
    ),
    typed(
      ...'appendfsync APPENDONLY save min-replicas-to-write min-replicas-max-lag cluster-enabled replica-read-only timeout'
        .split(' ')
        .map((name) => `config get ${name}`),
    ),
  ],
  'a pattern with many stars': [typed(`set ${'a'.repeat(60)} 1`, `keys ${'a*'.repeat(20)}b`)],
}
