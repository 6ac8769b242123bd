// Requests that wait for a socket: their order, their context, and those that are given up meanwhile.
import { AsyncLocalStorage } from 'node:async_hooks'
import http from 'node:http'

const storage = new AsyncLocalStorage()
const port = process.env.PORT ?? 18080

const queued = async (options, use = () => undefined) => {
  const agent = new http.Agent(options)
  const heard = []
  const requests = ['a', 'b', 'c'].map((name) =>
    storage.run(name, () => {
      const request = http.get(
        { host: 'localhost', port, path: '/text', family: 4, agent },
        (response) => {
          heard.push(`${name} response in ${storage.getStore()}`)
          response.resume()
        },
      )
      return request.on('error', (error) => heard.push(`${name} ${error.code}`))
    }),
  )
  console.log(options, Object.values(agent.requests).flat().length, agent.totalSocketCount)
  use(requests)
  await Promise.all(requests.map((request) => new Promise((done) => request.on('close', done))))
  console.log(heard.join(), new Set(requests.map(({ socket }) => socket)).size)
  agent.destroy()
}

const main = async () => {
  await queued({ maxSockets: 1 })
  await queued({ maxTotalSockets: 1 })
  await queued({ maxSockets: 1, keepAlive: true }, ([, second]) => second.destroy())
  await queued({ maxSockets: 1, keepAlive: true }, ([first]) =>
    first.on('socket', () => first.destroy()),
  )
}
setTimeout(() => void main(), 10)
