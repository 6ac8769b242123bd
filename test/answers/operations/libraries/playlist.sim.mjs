/** Each job adds another track to the same playlist. */

import assert from 'node:assert/strict'
import { append, appendIfUnchanged, edit, editAndWait, load } from './playlist.mjs'

export const locksim = {
  tables: `CREATE TABLE playlists (
      id text PRIMARY KEY, tracks jsonb NOT NULL DEFAULT '[]', revision int NOT NULL DEFAULT 0);
    INSERT INTO playlists (id) VALUES ('party')`,
}

const invariant = async (jobs) => {
  const { tracks } = await load('party')
  assert.equal(new Set(tracks).size, tracks.length, 'a track was added twice')
  for (const { n, outcome } of jobs) {
    if (outcome === 'ok') assert.ok(tracks.includes(`track-${n}`), `track-${n} is lost`)
  }
}

const version = (locked, add) => ({
  invariant,
  job: (n) => locked('party', () => add('party', `track-${n}`)),
})

export const faulty = version(edit, append)
export const half = version(editAndWait, append)
export const repaired = version(editAndWait, appendIfUnchanged)
