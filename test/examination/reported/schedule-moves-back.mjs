// After aikirun/aiki#152. The write that skips occurrences matches the schedule by its name alone.
// If it is late, it moves the schedule back, and a minute runs twice. Two coincidences: a due time
// passes unclaimed, and at the next one two clients race to skip it.
import { clock, defineAlgorithm, sqlRowOwners } from 'locksim'
import { basics, everyMinute, query } from './common.mjs'

const FAULTY = true

export default defineAlgorithm({
  ...basics('schedule-moves-back', 'aikirun/aiki#152'),
  ...everyMinute,
  needs: { sql: 1 },
  holders: ({ sql }, lock) => sqlRowOwners(sql, 'schedules', lock),

  *acquire(me) {
    const minute = Math.floor((yield* clock()) / 60_000)
    const advanced = { next: minute + 1 }
    const read = yield* query(me, (db) => db.select('schedules', me.lock))
    if (!read.ok) return undefined
    if (read.value.length === 0) {
      const inserted = yield* query(me, (db) => db.insert('schedules', me.lock, advanced))
      if (inserted.ok) return {}
    } else if (read.value[0].columns.next < minute) {
      const overdue = FAULTY ? undefined : { next: me.services.sql.is('<', minute) }
      yield* query(me, (db) => db.renew('schedules', me.lock, { next: minute }, overdue))
    }
    const isDue = { next: me.services.sql.is('<=', minute) }
    const taken = yield* query(me, (db) => db.update('schedules', me.lock, advanced, isDue))
    return taken.ok && taken.value === 1 ? {} : undefined
  },
})
