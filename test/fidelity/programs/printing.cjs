/** Output that loggers write without the console. */

const fs = require('node:fs')
const { promisify } = require('node:util')

const bytes = Buffer.from('one\ntwo\nthree\n')

exports.acquire = async () => {
  const written = [fs.writeSync(1, 'text\n'), fs.writeSync(1, 'ö\n', null, 'utf8')]
  written.push(fs.writeSync(1, bytes, 4, 4), fs.writeSync(1, bytes, { offset: 8 }))
  console.log(written.join())
  await new Promise((done) => {
    fs.write(1, 'later\n', 'utf8', (error, length, text) => {
      console.log(error, length, text === 'later\n')
      done()
    })
  })
  fs.fsync(1, () => undefined)
  fs.writeFileSync(1, 'all\n')
  fs.appendFileSync(process.stdout.fd, 'more\n')
  process.stdout.write('stream\n')
  await promisify(process.stdout.write.bind(process.stdout))('called back\n')
}
exports.release = () => undefined
