/** Servers that get no requests, such as those for health checks. */

const http = require('node:http')
const https = require('node:https')
const net = require('node:net')

const observe = async (name, server) => {
  const log = (...given) => console.log(name, ...given)
  server.on('listening', () => log('listening', server.listening))
  server.on('close', () => log('closed'))
  log(server.listening, server.address())
  await new Promise((done) => server.listen(0, '127.0.0.1', done))
  const { address, family, port } = server.address()
  log(address, family, port > 0)
  try {
    server.listen(0)
  } catch (error) {
    log(error.code, error.message)
  }
  await new Promise((done) => {
    server.getConnections((error, count) => {
      log(error, count)
      done()
    })
  })
  await new Promise((done) => server.close(done))
  log(server.listening, server.address())
  await new Promise((done) => {
    server.close((error) => {
      log(error.code, error.message)
      done()
    })
  })
}

exports.acquire = async () => {
  const listener = () => undefined
  await observe('net', net.createServer(listener))
  await observe('http', http.createServer(listener))
  await observe('https', new https.Server({}, listener))
  const server = http.Server(listener)
  console.log(server instanceof http.Server, server instanceof https.Server)
  console.log(server.listeners('request')[0] === listener, server.keepAliveTimeout)
  console.log(server.listen(() => console.log('listening')) === server, server.address().family)
  server.unref()
}
exports.release = () => undefined
