import { describe, expect, it } from 'vitest'
import { locksim } from '../support/helpers/on-a-page.ts'

/** The exit code, and the output with one line for each label. */
const limit = async (line: string) => {
  const { code, out, err } = await locksim(`limit ${line}`)
  return { code, err, lines: out.replaceAll(/\n +/g, ' ').trimEnd().split('\n') }
}

const firstLine = async (line: string) => {
  const { code, lines } = await limit(line)
  return [code, lines[0]]
}

describe('limit', () => {
  it('prints the shortest pause, its moment, and a command that shows it', async () => {
    const { code, lines } = await limit('redis-set-px')
    expect(lines).toEqual([
      '✗ a pause of 9,899 ms breaks redis-set-px (lease 10 s, 100 ms of work)',
      'when:  right before client-1 sends "write" to store; then client-2 overwrote the value that client-1 had written',
      expect.stringMatching(
        /^tried: no shorter pause broke it in \d+ runs, pausing the client at 5 points of its code; each message takes 1 ms$/,
      ),
      expect.stringMatching(/^again: npx locksim run redis-set-px --plan '\{.*\}'$/),
    ])
    expect(code).toBe(1)
    const again = await locksim(['run', 'redis-set-px', '--plan', lines[3]?.split("'")[1] ?? ''])
    expect(again.out).toContain('client-1 was paused for 9.9 s')
    expect(again.code).toBe(1)
  })

  it('says that no pause breaks a lock without a lease, but not that it is safe', async () => {
    const { code, lines } = await limit('postgres-advisory')
    expect(lines[0]).toBe(
      '✓ no pause up to 60 s breaks postgres-advisory (no lease, 100 ms of work)',
    )
    expect(lines.join()).not.toMatch(/safe/)
    expect(code).toBe(0)
  })

  it('exits with 4 if the runs show nothing', async () => {
    expect(await firstLine('consul-session --ttl 5s --work 1s --longest 1s')).toEqual([
      4,
      '? consul-session is untested: no client got the lock (lease 25 s, 1 s of work)',
    ])
  })

  it.each([
    ['redis-set-px --work 12s', 'the work takes longer than the lease'],
    ['memcached-add --work 9500ms', 'the lease expires before the work ends'],
    ['redis-semaphore --ttl 2s', 'the lease expires before it is renewed'],
    ['no-lock', 'a client gets the lock while another one has it'],
  ])('says that %s breaks without a pause, because %s', async (line, why) => {
    const { code, lines } = await limit(line)
    expect(lines[0]).toMatch(/^✗ \S+ breaks without a pause \(/)
    expect(lines[1]).toMatch(`why:   ${why}; then `)
    expect(code).toBe(1)
  })

  it('lets the store check tokens as in run, unless --fencing says otherwise', async () => {
    const line = 'redisson-fenced --work 1s'
    const { code, lines } = await limit(line)
    expect(lines.slice(0, 2)).toEqual([
      '✓ no pause up to 60 s breaks redisson-fenced (lease 30 s, 1 s of work)',
      'store: checks the tokens of reads and writes (--fencing all)',
    ])
    expect(code).toBe(0)
    expect((await limit(`${line} --fencing off`)).code).toBe(1)
  })

  it('tries pauses of two leases if that is more than 60 s', async () => {
    expect(await firstLine('redis-set-px --ttl 120s')).toEqual([
      1,
      '✗ a pause of 119,899 ms breaks redis-set-px (lease 120 s, 100 ms of work)',
    ])
  })

  it('counts only pauses up to --longest, and names a longer one that breaks the lock', async () => {
    const { code, lines } = await limit('redis-set-px --longest 9898ms')
    expect(lines.slice(0, 2)).toEqual([
      '✓ no pause up to 9,898 ms breaks redis-set-px (lease 10 s, 100 ms of work)',
      'but:   a pause of 9,899 ms does',
    ])
    expect(code).toBe(0)
    expect((await limit('redis-set-px --longest 9899ms')).code).toBe(1)
  })

  it('suspends the machine with --of suspend', async () => {
    const { lines } = await limit('redis-semaphore --of suspend')
    expect(lines[0]).toMatch(/^✗ a suspension of 1,999 ms breaks/)
    expect(lines.at(-1)).toContain('"kind":"suspend"')
  })

  it('warns that --careful has no lease to check if the lock does not give its end', async () => {
    const { lines } = await limit('redis-set-px --careful --work 12s')
    expect(lines).toContainEqual(expect.stringMatching(/^\? redis-set-px does not say when/))
  })

  it('says so if the search ends at its limit of events', async () => {
    // The limit for a queue is a hundredth of that for a lock.
    const { code, lines } = await limit('test/packages/queues/bullmq.sim.ts --work 24h')
    expect(lines[0]).toMatch(/^\? bullmq is untested: the search reached its limit of events/)
    expect(code).toBe(4)
  })

  it.each([
    ['two-phase-commit', 'two-phase-commit is a commit protocol; limit needs a lock'],
    ['redlok', 'did you mean redlock?'],
    ['redlock --of crash', '--of: found "crash", expected one of pause, suspend'],
    ['redlock --work 5', 'Expected a time such as 500ms'],
    ['redlock --pause 25h', 'Expected at most 24h'],
    ['redlock --pause 5s --longest 9s', 'use only one of --pause'],
    ['redlock --fencing all', 'redlock gives no fencing tokens'],
    ['redlock --service persistance=always', 'did you mean "persistence"'],
    ['postgres-advisory --ttl 5s', 'postgres-advisory has no TTL to set'],
  ])('refuses %s', async (line, message) => {
    const { code, err } = await limit(line)
    expect(err).toContain(message)
    expect(code).toBe(2)
  })
})

describe('limit --pause', () => {
  it('prints the TTL that held, and that one second less is too little', async () => {
    const { code, lines } = await limit('redis-set-px --work 5s --pause 20s')
    expect([lines[0], lines[3]]).toEqual([
      '✓ for pauses of 20 s: use --set ttlMs=26000',
      'why:   a shorter TTL is not enough: with ttlMs=25000, a pause of 19,999 ms breaks redis-set-px',
    ])
    expect(code).toBe(0)
  })

  it.each([
    ['redis-semaphore', '--set ttlMs=31000 --set refreshMs=10333'],
    ['redisson-lock', '--set watchdogMs=31000'],
    ['redisson-lock --ttl 5s', '--set leaseMs=21000'],
    ['memcached-add --work 5s', '--set exptimeSeconds=27'],
    ['redlock --work 10s --careful', '--set ttlMs=31000'],
    ['redis-semaphore --set refreshMs=2s', '--set ttlMs=23000'],
    ['shedlock --work 5s', '--set lockAtMostForMs=26000'],
    ['zk-sequential', '--set sessionTimeoutMs=30000'],
  ] as const)('answers %s with %s, which then holds', async (line, settings) => {
    expect(await firstLine(`${line} --pause 20s`)).toEqual([
      0,
      `✓ for pauses of 20 s: use ${settings}`,
    ])
    expect((await limit(`${line} ${settings} --longest 20s`)).code).toBe(0)
  })

  it('does not go below the shortest TTL that the servers accept', async () => {
    const { lines } = await limit('consul-session --pause 1s')
    expect([lines[0], lines.find((line) => line.startsWith('why:'))]).toEqual([
      '✓ for pauses of 1 s: use --set ttlMs=10000',
      'why:   no shorter TTL in whole seconds is possible for consul-session',
    ])
  })

  it.each([
    ['etcd-mutex --pause 20s', /after a pause of 5,001 ms, client-1 gives up renewing its lease/],
    ['zk-sequential --pause 1m', /the servers end its lease before the TTL is over/],
    ['node-redlock --set autoExtend=true --pause 20s', /it renews its lease too late/],
    ['redis-setnx-published --pause 20s', /a client gets the lock while another one has it/],
    ['no-lock --pause 20s', /it has no lease/],
    ['zk-ephemeral --pause 20s', /a client gets the lock while another one has it/],
    ['zk-sequential-published --pause 20s', /a client gets the lock while another one has it/],
  ] as const)('says that no TTL helps %s, and why', async (line, why) => {
    const { code, lines } = await limit(line)
    expect(lines[0]).toMatch(/^✗ for pauses of \d+ s: no TTL helps /)
    expect(lines[1]).toMatch(why)
    expect(lines.join()).not.toContain('--set')
    expect(code).toBe(1)
  })

  it.each([
    ['postgres-advisory', ', because postgres-advisory has no lease'],
    ['redisson-fenced --work 1s', ''],
  ])('has nothing to set for %s', async (line, reason) => {
    expect(await firstLine(`${line} --pause 20s`)).toEqual([
      0,
      `✓ for pauses of 20 s: nothing to set${reason}`,
    ])
  })

  it('prints both settings with their results as JSON', async () => {
    const { out } = await locksim('limit redis-set-px --pause 3s --json')
    expect(JSON.parse(out)).toMatchObject({
      exitCode: 0,
      answer: 'for pauses of 3 s: use --set ttlMs=4000',
      result: { verdict: 'held', shortestMs: 9_899 },
      ttl: {
        outcome: 'found',
        enough: { settings: { ttlMs: 4_000 }, result: { verdict: 'held', shortestMs: 3_899 } },
        tooShort: { settings: { ttlMs: 3_000 }, result: { verdict: 'violated' } },
      },
    })
  })
})
