/** Statements about dates, times and the time zone of a session. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const zone = among(
  "'America/New_York' | 'europe/berlin' | 'Asia/Kolkata' | 'Australia/Lord_Howe' | 'UTC' | 'UTC+3' | '+02:00' | 'CET'",
)
/** With the days on which these zones change their clocks. */
const day = among(
  '2024-03-09 | 2024-03-10 | 2024-11-03 | 2024-03-31 | 2024-10-27 | 2024-01-31 | 2024-02-29 | 2021-01-03 | 2024-12-30 | 2000-06-01 | 1969-12-31',
)
const clock = among(
  '00:00 | 01:30 | 02:30:15 | 05:59:59.9996 | 06:30:00.5 | 12:00:01.000001 | 23:59:59',
)
const written = q`{${day}${oneOf(' ', 'T')}${clock}${maybe('Z', '+02', '-03:30', ' Asia/Tokyo')}}`
const date = q`{${day}}::date`
const time = q`{${clock}}::time`
const timestamp = q`${written}::${among('timestamp | timestamptz | timestamptz')}`
const moment = oneOf(date, timestamp, timestamp)
const interval = q`{${among('1 day | 24 hours | 1 mon | -1 mon 2 days | 90 min | 1.5 s | P1Y2MT3H | 2 weeks ago | 1 02:03:04 | 1.5 years')}}::interval`
const ofDay = among('year | month | day | quarter | decade | century | millennium')
const ofClock = among('hour | minute | second | milliseconds | microseconds')
const template =
  among(`YYYY-MM-DD | YYYYMMDDHH24MI | IYYY-"W"IW-ID | YYYY-MM-DD"T"HH24:MI:SS.MS"Z" | Dy, DD Mon YY hh12:mi am
  | FMDay FMDD Month DDD Q WW W D | SSSS.US OF TZH:TZM`)

const value = oneOf(
  q`${moment}::${among('date | timestamp | timestamptz | text | timestamp(3) | timestamptz(0) | time')}`,
  q`${oneOf(moment, time)} ${among('+ | -')} ${interval}`,
  q`${date} ${among('+ | -')} ${oneOf(among('1 | 365'), time, date)}`,
  q`${moment} ${among('- | < | = | >=')} ${moment}`,
  q`${interval} ${among('* | /')} ${among('2 | 3 | 0.5 | -7')}`,
  q`${moment} AT TIME ZONE ${oneOf(zone, "interval '-03:30'")}`,
  q`date_trunc({${oneOf(ofDay, ofClock, 'week')}}, ${moment}${maybe(q`, ${zone}`)})`,
  q`date_trunc('${oneOf(ofDay, ofClock)}', ${interval})`,
  q`date_bin(${among('{15 min} | {1 day} | {7 s} | {1 mon}')}, ${timestamp}, ${moment})`,
  q`extract(${oneOf(ofDay, among('dow | isodow | doy | week | isoyear | epoch'))} FROM ${moment})`,
  q`extract(${ofClock} FROM ${oneOf(timestamp, time, interval)})`,
  q`extract(${among('timezone | timezone_hour | timezone_minute')} FROM ${written}::timestamptz)`,
  q`date_part('${oneOf(ofDay, ofClock, 'epoch', 'week')}', ${oneOf(moment, interval)})`,
  q`to_char(${moment}, {${template}})`,
  q`interval '${among('90 | -1.5 | 1 day 02:03:04.5')}' ${among('year | day | minute | second')}`,
  q`(- ${interval})::interval(0)`,
  q`age(${moment}, ${moment})`,
  q`${among('to_json | date')}(${moment})`,
  among(`CURRENT_DATE = now()::date | CURRENT_TIMESTAMP(3) = now()::timestamptz(3) | LOCALTIME(0) = now()::time(0)
    | age(CURRENT_DATE - 3) | {2023-02-29}::date | make_date(2024, 2, 29)`),
)

export const timeSubjects = {
  'time-zones': sessions(
    'CREATE TABLE runs (day date PRIMARY KEY, plain timestamp(3), zoned timestamptz, at time)',
    oneOf(
      q`SET TIME ZONE ${oneOf(zone, among("-5 | 5.5 | LOCAL | cet | INTERVAL '2' HOUR | INTERVAL '-02:30' HOUR | INTERVAL '+02:00' HOUR TO MINUTE"))}`,
      q`SET LOCAL timezone = ${zone}; SELECT ${timestamp}`,
      q`SELECT set_config('TimeZone', ${zone}, false)`,
      'SHOW TIME ZONE',
    ),
    q`SELECT ${value}`,
    q`SELECT ${value}`,
    q`SELECT ${value}`,
    oneOf(
      q`INSERT INTO runs VALUES (${oneOf(written, moment)}, ${oneOf(written, moment)}, ${oneOf(written, moment)}, ${timestamp}) RETURNING *`,
      q`SELECT * FROM runs WHERE ${among('day | plain | zoned')} ${among('= | <')} ${oneOf(written, moment, 'zoned')} ORDER BY day`,
    ),
  ),
}
