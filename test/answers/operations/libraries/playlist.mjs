/** A shared playlist in a JSON column, locked with `redlock` on three Redis servers. */

import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import Redlock from 'redlock'
import { REDLOCK_URLS } from './config.mjs'
import { pool } from './database.mjs'

const servers = REDLOCK_URLS.split(',').map((url) => new Redis(url).on('error', console.error))
// The package keeps a minority of the servers between its own retries, so three callers could block each other.
const redlock = new Redlock(servers, { retryCount: 0 })

async function lockPlaylist(id) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await redlock.acquire([`locks:playlist:${id}`], 8000)
    } catch (error) {
      if (attempt === 20) throw error
      await sleep(50 + Math.random() * 300)
    }
  }
}

export async function load(id) {
  const { rows } = await pool.query('SELECT tracks, revision FROM playlists WHERE id = $1', [id])
  return rows[0]
}

export async function append(id, track) {
  const { tracks } = await load(id)
  await pool.query('UPDATE playlists SET tracks = $2 WHERE id = $1', [
    id,
    JSON.stringify([...tracks, track]),
  ])
}

export async function appendIfUnchanged(id, track) {
  const { tracks, revision } = await load(id)
  const { rowCount } = await pool.query(
    'UPDATE playlists SET tracks = $2, revision = revision + 1 WHERE id = $1 AND revision = $3',
    [id, JSON.stringify([...tracks, track]), revision],
  )
  if (rowCount === 0) throw new Error('somebody else has changed the playlist')
}

export async function edit(id, change) {
  const lock = await lockPlaylist(id)
  try {
    return change()
  } finally {
    lock.release().catch(console.error)
  }
}

export async function editAndWait(id, change) {
  const lock = await lockPlaylist(id)
  try {
    return await change()
  } finally {
    await lock.release().catch(console.error)
  }
}
