// Truth: despite its heartbeat, work of more than 30 minutes loses the lock, without any fault.
import pg from 'pg'

const FAULTY = true

export async function withLock(name, work) {
  const client = new pg.Client('postgres://app@postgres/app').on('error', () => {})
  let heartbeat
  try {
    await client.connect()
    await client.query(`BEGIN; SET LOCAL transaction_timeout = '${FAULTY ? 30 : 0}min'`)
    const { rows } = await client.query('SELECT pg_try_advisory_xact_lock(7) AS got')
    heartbeat = setInterval(() => client.query('SELECT 1').catch(() => {}), 5_000)
    if (rows[0].got) await work()
  } finally {
    clearInterval(heartbeat)
    await client.end()
  }
}
