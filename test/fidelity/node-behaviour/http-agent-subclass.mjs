// Agents that extend http.Agent, as a class and in the old style, and a request without an agent.
import { once } from 'node:events'
import http from 'node:http'
import net from 'node:net'
import { inherits } from 'node:util'

const options = { host: 'localhost', port: process.env.PORT ?? 18080, path: '/text', family: 4 }
const get = async (more) => {
  const request = http.get({ ...options, ...more }, (response) => response.resume())
  await once(request, 'close')
  console.log(request.res.statusCode, request.reusedSocket)
}

class Impatient extends http.Agent {
  createConnection(given, done) {
    console.log('createConnection', given.host, given.path)
    const socket = super.createConnection(given)
    setTimeout(() => done(null, socket), 20)
  }
  keepSocketAlive(socket) {
    console.log('keepSocketAlive', super.keepSocketAlive(socket))
    socket.setTimeout(100)
    return true
  }
  reuseSocket(socket, request) {
    console.log('reuseSocket')
    super.reuseSocket(socket, request)
  }
}

function Old(given) {
  http.Agent.call(this, given)
}
inherits(Old, http.Agent)

const main = async () => {
  const agent = new Impatient({ keepAlive: true })
  await get({ agent })
  await get({ agent })
  await new Promise((done) => setTimeout(done, 300))
  console.log('idle for too long', Object.keys(agent.freeSockets), agent.totalSocketCount)
  const old = new Old({ maxSockets: 2 })
  console.log(old.maxSockets, http.Agent() instanceof http.Agent)
  await get({ agent: old })
  await get({ createConnection: ({ host, port }) => net.connect({ host, port, family: 4 }) })
  const failing = Object.assign(new http.Agent(), {
    createConnection: (_, done) => done(new Error('no socket')),
  })
  await get({ agent: failing }).catch((error) => console.log(error.message))
}
setTimeout(() => void main(), 10)
