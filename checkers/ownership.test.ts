/** ownership: which requests may end or renew a hold. */

import { describe, expect, it } from 'vitest'

import type { Activity, FactEvent } from '#sim'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import {
  at,
  clientOf,
  crashed,
  did,
  drops,
  granted,
  prolongs,
  released,
  serves,
  told,
} from '../test/support/helpers/traces/traces.ts'
import { ownership } from './ownership.ts'

const one = 'client-1#1'
const again = 'client-1#2'
const two = 'client-2#1'
const taken = [
  did(0, one, 'acquiring'),
  serves(1, one),
  granted(2, one),
  did(3, two, 'acquiring'),
  drops(100, one, 'expired'),
  serves(101, two),
]
/** A release after the lease, which finds the lock granted to another. */
const lateRelease = [did(110, one, 'releasing'), released(111, one)]
const releases = [...taken, granted(102, two), did(110, one, 'releasing')]
const judge = (...events: FactEvent[]) =>
  judgeEvents(ownership, [...releases, ...events, released(300, one)])

/** A server ends a hold because of a request that was sent for `byHold` while its client did this. */
const ends = (atMs: number, hold: string, byHold: string, activity: Activity): FactEvent =>
  at(atMs, 'redis', {
    kind: 'service-revoked',
    client: clientOf(hold),
    hold,
    cause: 'request',
    by: { client: byHold.includes('#') ? clientOf(byHold) : byHold, hold: byHold, activity },
  })

describe('a release', () => {
  it('may end its own hold', () => {
    expect(judge(drops(111, two, 'request', two)).verdict).toBe('held')
  })

  it('passes the test when it finds the lock granted to another, and leaves it alone', () => {
    expect(judge().verdict).toBe('held')
  })

  it('tests nothing when the servers never answered it', () => {
    const unknown = at(300, 'client-1', { kind: 'released', hold: one, outcome: 'unknown' })
    expect(judgeEvents(ownership, [...releases, unknown]).verdict).toBe('untested')
    expect(judgeEvents(ownership, releases).verdict).toBe('untested')
  })

  it("must not end another client's hold", () => {
    const found = judge(drops(111, two, 'request', one))
    expect(found).toMatchObject({ verdict: 'violated', measures: { violations: 1 } })
    expect(found.witness?.events.map(({ kind }) => kind)).toEqual([
      'service-granted',
      'releasing',
      'service-revoked',
    ])
    expect(found.witness?.proof).toMatchInlineSnapshot(`
      [
        "client-1 was granted the lock at 2 ms (client-1#1) and began to release it at 110 ms.",
        "The lease of client-1 expired on redis at 100 ms.",
        "According to redis, client-2 held the lock from 101 ms on (client-2#1).",
        "redis ended the hold client-2#1 at 111 ms because of the release of client-1#1.",
        "client-1 released the lock that client-2 held.",
      ]
    `)
  })

  it('must not end a later hold of the same client when it arrives late', () => {
    expect(judge(drops(111, again, 'request', one)).verdict).toBe('violated')
  })

  it('must not end a later hold of the same client, also one that was just given up', () => {
    const later = [did(120, again, 'acquiring'), serves(121, again), granted(122, again)]
    const givenUp = did(130, again, 'releasing')
    expect(judge(...later, givenUp, drops(131, again, 'request', one)).verdict).toBe('violated')
  })

  it('may clear away what an earlier attempt of the same client left, unless that one crashed', () => {
    const left = [serves(2, one), did(8, one, 'denied'), did(9, again, 'acquiring')]
    const adopted = [...left, granted(10, again), did(20, again, 'releasing')]
    const cleared = drops(21, one, 'request', again)
    expect(judgeEvents(ownership, [...adopted, cleared]).verdict).toBe('held')
    const inherited = adopted.filter(({ kind }) => kind !== 'denied')
    expect(judgeEvents(ownership, [...inherited, cleared]).verdict).toBe('violated')
  })
})

describe('a background task', () => {
  it.each(['acquiring', 'holding'] as const)(
    'that was started while %s must not end the hold of the next client',
    (activity) => {
      const found = judge(ends(111, two, one, activity))
      expect(found.verdict).toBe('violated')
      expect(found.witness?.proof.slice(-2)).toEqual([
        'redis ended the hold client-2#1 at 111 ms because of a background request of client-1#1.',
        'client-1 took the lock away from client-2.',
      ])
    },
  )

  it('must not take the lock back for a hold that has lost it', () => {
    expect(judge(ends(111, two, one, 'acquiring'), serves(111, one)).verdict).toBe('violated')
  })

  it('that came with the connection must not end the hold of the next client either', () => {
    expect(judge(ends(111, two, 'client-1', 'opening')).verdict).toBe('violated')
  })

  it('may step down for any hold of its own client that was given up', () => {
    const later = [did(120, again, 'acquiring'), serves(121, again), granted(122, again)]
    const stepsDown = [did(130, again, 'releasing'), ends(131, again, one, 'acquiring')]
    expect(judge(...later, ...stepsDown).verdict).toBe('held')
    expect(judge(...later, ends(131, again, one, 'acquiring')).verdict).toBe('violated')
  })

  it('may clear away what its client left before it crashed, when it comes back', () => {
    const back = [crashed(120, 'client-2'), ends(130, two, 'client-2', 'opening')]
    expect(judge(...back).verdict).toBe('held')
  })

  it('that came with the connection may step down for its own client', () => {
    expect(judge(ends(130, two, 'client-2', 'opening')).verdict).toBe('held')
  })

  it('of the lock itself may remove what is older than a lease, and nothing else', () => {
    const sweeps = (leaseMs: number) =>
      judgeEvents(ownership, [...taken, ...lateRelease, ends(200, two, 'sweeper', 'opening')], {
        leaseMs,
      }).verdict
    expect(sweeps(50)).toBe('held')
    expect(sweeps(500)).toBe('violated')
  })

  it('that removes a lease which its holder has renewed ends a hold that is not its own', () => {
    const renews = at(180, 'redis', { kind: 'service-renewed', client: 'client-2', hold: two })
    const sweeps = [...lateRelease, renews, ends(200, two, 'sweeper', 'opening')]
    expect(judgeEvents(ownership, [...taken, ...sweeps], { leaseMs: 50 }).verdict).toBe('violated')
    expect(judgeEvents(ownership, [...taken, ...sweeps], { leaseMs: 20 }).verdict).toBe('held')
  })
})

describe('a grant that a server lost and has again', () => {
  const sweeps = (cause: 'lost' | 'expired') =>
    judgeEvents(
      ownership,
      [
        ...taken,
        ...lateRelease,
        drops(170, two, cause),
        serves(180, two),
        ends(200, two, 'sweeper', 'opening'),
      ],
      { leaseMs: 50 },
    ).verdict

  it('is as old as before', () => {
    expect(sweeps('lost')).toBe('held')
  })

  it('is new if it had ended in another way', () => {
    expect(sweeps('expired')).toBe('violated')
  })
})

describe('a renewal of the lock of another client', () => {
  it('is a violation, whose witness ends with the first such renewal', () => {
    const first = prolongs(105, two, one)
    const finding = judgeEvents(ownership, [...taken, first, prolongs(108, two, one)])
    expect(finding).toMatchObject({
      verdict: 'violated',
      evidence: '0 releases, 1 hold renewed by a request made for another',
      measures: { violations: 1 },
    })
    expect(finding.witness?.events).toEqual([granted(2, one), serves(101, two), first])
    expect(finding.witness?.proof.slice(-2)).toEqual([
      'redis renewed the hold client-2#1 at 105 ms because of a background request of client-1#1.',
      'client-1 renewed the lock that client-2 held.',
    ])
  })

  it('is counted beside the holds that were ended', () => {
    expect(judge(prolongs(111, two, one), drops(112, two, 'request', one))).toMatchObject({
      evidence: '1 release, 1 hold ended and 1 hold renewed by a request made for another',
      measures: { violations: 2 },
    })
  })
})

describe('an attempt to get the lock', () => {
  const three = 'client-3#1'
  const clients = ['client-1', 'client-2', 'client-3']
  const attempt = (leaseMs: number, ...events: FactEvent[]) =>
    judgeEvents(
      ownership,
      [...taken, granted(102, two), did(105, three, 'acquiring'), ...lateRelease, ...events],
      { clients, leaseMs },
    ).verdict

  it('allows a takeover, which the exclusion guarantees check', () => {
    expect(attempt(1000, ends(200, two, three, 'acquiring'), serves(200, three))).toBe('held')
    expect(attempt(1000, ends(200, two, three, 'acquiring'), serves(210, three))).toBe('held')
  })

  it('must not end a hold if another client gets the lock', () => {
    expect(attempt(1000, ends(200, two, three, 'acquiring'))).toBe('violated')
    expect(attempt(1000, ends(200, two, three, 'acquiring'), serves(210, again))).toBe('violated')
  })

  it('must not end a hold when it cleans up after its failure', () => {
    const failed = [did(190, three, 'denied'), ends(200, two, three, 'acquiring')]
    expect(attempt(1000, ...failed)).toBe('violated')
  })

  it('may remove what is older than a lease, or was given up', () => {
    expect(attempt(99, ends(200, two, three, 'acquiring'))).toBe('held')
    expect(attempt(100, ends(200, two, three, 'acquiring'))).toBe('violated')
    const dead = crashed(150, 'client-2')
    expect(attempt(1000, dead, ends(200, two, three, 'acquiring'))).toBe('held')
    const back = [did(160, 'client-2#2', 'acquiring'), serves(161, 'client-2#2')]
    const endsNext = ends(200, 'client-2#2', three, 'acquiring')
    expect(attempt(1000, dead, drops(155, two, 'expired'), ...back, endsNext)).toBe('violated')
    const givenUp = [did(150, two, 'releasing'), ends(200, two, three, 'acquiring')]
    expect(attempt(1000, ...givenUp)).toBe('held')
  })
})

describe('a client that is back after a crash', () => {
  const back = [crashed(110, 'client-2'), did(120, 'client-2#2', 'acquiring')]
  const replaces = ends(130, two, 'client-2#2', 'holding')

  it('may put its new hold in the place of its old one, but not end that for nothing', () => {
    expect(judge(...back, replaces, serves(130, 'client-2#2')).verdict).toBe('held')
    expect(judge(...back, replaces).verdict).toBe('violated')
  })
})

describe('a client that has got the lock', () => {
  const three = 'client-3#1'
  const got = [did(105, three, 'acquiring'), serves(190, three), granted(195, three)]

  it('may still reach a replica late that has granted the lock to another client', () => {
    expect(judge(...got, ends(200, two, three, 'acquiring')).verdict).toBe('held')
  })

  it.each(['holding', 'releasing'] as const)(
    'must not end the hold of another while %s',
    (what) => {
      expect(judge(...got, ends(200, two, three, what)).verdict).toBe('violated')
    },
  )
})

describe('ownership', () => {
  it('counts releases, and holds that were ended by a request made for another', () => {
    expect(judge()).toMatchObject({
      evidence: '1 release, each of its own hold only',
      measures: { violations: 0, releases: 1 },
    })
    const both = [
      drops(111, two, 'request', one),
      serves(112, two),
      drops(113, two, 'request', one),
    ]
    expect(judge(...both)).toMatchObject({
      evidence: '1 release, 2 holds ended by a request made for another',
      measures: { violations: 2, releases: 1 },
    })
  })

  it('says whose request ended the hold', () => {
    const reason = (...events: readonly FactEvent[]) =>
      judge(...events)
        .witness?.proof.slice(-2)
        .join(' ')
    expect(reason(ends(111, two, 'client-1', 'opening'))).toContain(
      'because of a background request of client-1. client-1 took the lock away from client-2.',
    )
    const three = 'client-3#1'
    const failed = [did(105, three, 'acquiring'), did(110, three, 'denied')]
    expect(reason(...failed, ends(111, two, three, 'acquiring'))).toContain(
      'because of a request of the failed attempt client-3#1',
    )
    const later = [did(120, again, 'acquiring'), serves(121, again), granted(122, again)]
    expect(reason(...later, drops(130, again, 'request', one))).toMatch(
      /ended the hold client-1#2 at 130 ms because of the release of client-1#1\. client-1 released the lock that it held from another acquisition\.$/,
    )
  })

  it('reports the hold as it was when it ended, and of nothing later', () => {
    const later = [serves(120, two), did(130, again, 'acquiring'), did(140, one, 'releasing')]
    const { witness } = judge(drops(111, two, 'request', one), ...later)
    expect(witness?.events.map(({ atMs }) => atMs)).toEqual([101, 110, 111])
    const busy = [serves(105, 'client-3#1'), released(112, one), drops(113, two, 'request', one)]
    expect(judge(...busy).witness?.events.map(({ atMs }) => atMs)).toEqual([101, 110, 113])
    const task = judge(ends(111, two, 'client-1', 'opening'))
    expect(task.witness?.events.map(({ atMs }) => atMs)).toEqual([101, 111])
    expect(task.witness?.proof).toHaveLength(3)
  })

  it('says nothing of a grant that it has not seen', () => {
    const { witness } = judge(drops(111, 'client-3#1', 'request', one))
    expect(witness?.proof).toHaveLength(4)
  })

  it('does not report a violation if the origin of the request is unknown', () => {
    expect(judge(drops(111, two, 'request')).verdict).toBe('held')
  })

  it('does not mind expiry', () => {
    expect(judge(drops(111, two, 'expired', one)).verdict).not.toBe('violated')
  })

  it('is untested if no client released the lock, nothing was granted any more, or no client competed', () => {
    expect(judgeEvents(ownership, taken)).toMatchObject({
      verdict: 'untested',
      evidence: 'no client released the lock',
    })
    expect(judgeEvents(ownership, []).verdict).toBe('untested')
    const failed = [told(103, two), did(104, 'client-2#2', 'denied')]
    expect(judgeEvents(ownership, [...taken, ...failed]).evidence).toBe(
      'no client released the lock',
    )
    const late = [drops(104, two, 'expired'), did(110, one, 'releasing')]
    expect(judgeEvents(ownership, [...taken, ...late])).toMatchObject({
      verdict: 'untested',
      evidence: '1 release, but none reached the servers while the lock was granted',
    })
    const alone = [serves(1, one), granted(2, one), did(3, one, 'releasing')]
    expect(judgeEvents(ownership, [...alone, drops(4, one, 'request', one)])).toMatchObject({
      verdict: 'untested',
      evidence: '1 release, but no two holds competed',
    })
  })

  it('is not offered without sight of the servers', () => {
    expect(judgeEvents(ownership, [granted(2, one), did(3, one, 'releasing')]).verdict).toBe(
      'not offered',
    )
  })
})
