/** The local server of the playground, with one of the user's own locks. */

import { request } from 'node:http'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { openOwnLocks } from './own-locks.ts'
import { openServer } from './play-server.ts'
import type { PlayServer } from './play-server.ts'

const OWN = './test/examples/my-lock.ts'
const page = { type: 'text/html', body: Buffer.from('<title>the page</title>') }
const locks = openOwnLocks([OWN])
let server: PlayServer

beforeAll(async () => {
  server = await openServer({ files: new Map([['/', page]]), locks }, 0)
})
afterAll(async () => {
  await server.close()
  await locks.close()
})

const post = async (name: string, body: unknown): Promise<{ status: number; lines: unknown[] }> => {
  const response = await fetch(`${server.address}api/${name}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  })
  const lines = (await response.text()).trim().split('\n')
  return { status: response.status, lines: lines.map((line) => JSON.parse(line) as unknown) }
}
const planOf = (algorithm: string, more = {}) => ({ format: 'locksim-plan/1', algorithm, ...more })

describe('the server', () => {
  it('serves the page with a policy against frames and foreign sources', async () => {
    const response = await fetch(`${server.address}?any=thing`)
    expect(await response.text()).toBe('<title>the page</title>')
    expect(response.headers.get('content-security-policy')).toMatch(
      /^default-src 'self' .*frame-ancestors 'none'/,
    )
  })

  it('serves nothing but the files of the site', async () => {
    const { port } = new URL(server.address)
    // `fetch` would resolve the dots.
    const status = await new Promise((resolve) => {
      request({ port, host: '127.0.0.1', path: '/../../package.json' }, (response) =>
        resolve(response.statusCode),
      ).end()
    })
    expect(status).toBe(404)
  })

  it('offers the own lock first, then the built-in ones', async () => {
    const offered = (await (await fetch(`${server.address}api/locks`)).json()) as { name: string }[]
    expect(offered[0]?.name).toBe(OWN)
    expect(offered.map(({ name }) => name)).toContain('redlock')
  })

  it.each([OWN, 'redlock'])('runs a plan of %s', async (lock) => {
    const { status, lines } = await post('simulate', { plan: planOf(lock) })
    expect(status).toBe(200)
    expect(lines).toMatchObject([{ picture: { plan: { algorithm: lock } } }])
  })

  it('runs no other module', async () => {
    const other = './test/examples/redis-counted.ts'
    for (const asked of [{ plan: planOf(other) }, { request: { lock: other } }]) {
      const { status, lines } = await post('simulate', asked)
      expect(status).toBe(400)
      expect(lines).toEqual([{ error: expect.stringContaining('cannot run here') as string }])
    }
  })

  it.each([
    ['is not JSON', '{', 'not valid JSON'],
    ['is no object', '1', 'expected an object'],
    ['has no plan', '{}', 'expected a plan'],
    ['has a plan with a wrong field', { plan: planOf('redlock', { clients: -1 }) }, 'clients'],
  ])('says what is wrong with a request that %s', async (_, body, text) => {
    const { status, lines } = await post('simulate', body)
    expect(status).toBe(400)
    expect(lines).toEqual([{ error: expect.stringContaining(text) as string }])
  })

  it('says that a port is in use', async () => {
    const { port } = new URL(server.address)
    await expect(openServer({ files: new Map() }, Number(port))).rejects.toThrow(
      `cannot listen at port ${port}: another program uses it`,
    )
  })

  it('searches for a counterexample', async () => {
    const { lines } = await post('find', { plan: planOf('redis-setnx-published') })
    expect(lines.at(-1)).toMatchObject({ found: { counterexample: { guarantee: /./ } } })
  })

  it('reports the error of a search in its last line', async () => {
    const { lines } = await post('find', { plan: planOf('nolock') })
    expect(lines.at(-1)).toEqual({ error: expect.stringContaining('no-lock') as string })
  })
})
