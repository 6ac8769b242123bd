/** Files of the project, as frameworks look for them. */

const fs = require('node:fs')
const { basename, dirname, join } = require('node:path')
const { promisify } = require('node:util')

const missing = join(__dirname, 'missing.cjs')

const code = (error) => `${error.name} ${error.code} ${error.syscall}`

exports.acquire = async () => {
  console.log(fs.existsSync(__filename), fs.existsSync(missing))
  console.log(fs.statSync(__filename).isFile(), fs.statSync(missing, { throwIfNoEntry: false }))
  console.log(basename(fs.realpathSync(__filename)), basename(fs.realpathSync.native(__filename)))
  console.log(basename(await promisify(fs.realpath)(__filename)))
  console.log(basename(await promisify(fs.realpath.native)(__filename)))
  console.log(fs.readFileSync(__filename, 'utf8').split('\n')[0])
  console.log((await fs.promises.readFile(__filename)).length)
  console.log(fs.readdirSync(dirname(__filename)).includes(basename(__filename)))
  await promisify(fs.stat)(missing).catch((error) => console.log(code(error)))
  try {
    fs.lstatSync(missing)
  } catch (error) {
    console.log(code(error))
  }
}
exports.release = () => undefined
