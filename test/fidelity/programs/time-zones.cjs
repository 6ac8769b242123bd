/** Dates in the zones that a program sets, also where summer time skips or repeats an hour. */

const TEXTS = [
  '2024-03-10',
  '2024-03-10T02:30',
  '2024-11-03T01:30:00.250',
  '2024-03-31 02:30:00',
  '2024-10-27T02:30:00Z',
  '2024-10-27 02:30:00.5+05',
  '2024-10-27T02:30:00-03:30',
  '12-25-2023',
  '2024-1-5',
  'Oct 27, 2024 2:30 PM',
  'Oct 27, 2024 2:30 PM EST',
  'Sun Oct 27 2024 02:30:00 GMT+0200 (Central European Summer Time)',
  'soon',
]

const FIELDS = ['FullYear', 'Year', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds']

const show = (date) => {
  console.log(date.getTime(), String(date), date.getDay(), date.getTimezoneOffset())
  console.log(date.toDateString(), date.toTimeString(), date.toLocaleString())
  console.log(...FIELDS.map((field) => date[`get${field}`]()))
  console.log(...FIELDS.map((field) => new Date(date)[`set${field}`](2)))
}

exports.acquire = async () => {
  for (const zone of ['America/New_York', 'Europe/Berlin', 'Australia/Lord_Howe', 'UTC']) {
    process.env.TZ = zone
    for (const text of TEXTS) show(new Date(text))
    show(new Date(2024, 9, 27, 2, 30))
    const format = new Intl.DateTimeFormat(undefined, { timeStyle: 'long', timeZone: undefined })
    console.log(format.resolvedOptions().timeZone, format.format(0))
    console.log(new Date(0).toLocaleTimeString('de', { timeZone: 'Asia/Tokyo' }))
  }
}

exports.release = () => undefined
