/** An advisory lock on postgres.js 3, whose `reserve()` can stay pending for ever after refused connections. */

import postgres from 'postgres'

const connect = () => postgres('postgres://app@postgres/app', { max: 3 })
let sql = connect()

/** The repair, which `withLock` does not use yet. */
export const reserveInTime = async () => {
  const own = sql
  let timer
  const late = new Promise((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error('no connection within 10 s')), 10_000)
  })
  try {
    return await Promise.race([own.reserve(), late])
  } catch (error) {
    if (sql === own) sql = connect()
    throw error
  } finally {
    clearTimeout(timer)
  }
}

export const withLock = async (name, work) => {
  const session = await sql.reserve()
  try {
    const [{ mine }] = await session`SELECT pg_try_advisory_lock(hashtext(${name})) AS mine`
    if (!mine) return
    try {
      await work()
    } finally {
      await session`SELECT pg_advisory_unlock(hashtext(${name}))`
    }
  } finally {
    session.release()
  }
}
