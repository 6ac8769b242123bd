/** Requests over http with each of the usual clients. */

const http = require('node:http')
const axios = require('axios')
const undici = require('undici')

const origin =
  process.env.SERVER_PORT === undefined
    ? 'http://payments'
    : `http://127.0.0.1:${process.env.SERVER_PORT}`

const answer = ({ method, path, body }) =>
  path === '/missing'
    ? { status: 404, headers: { 'content-type': 'text/plain' }, body: 'none' }
    : {
        status: 200,
        headers: { 'content-type': 'application/json', 'x-mine': 'yes' },
        body: { method, path, body: body ?? null },
      }
exports.answer = answer
exports.services = { payments: answer }

const nameOf = (error) => `${error.name} ${error.message}`

const withNode = () =>
  new Promise((done) => {
    const heard = []
    const options = { method: 'POST', headers: { 'content-type': 'application/json' } }
    const request = http.request(`${origin}/node?a=1`, options, (response) => {
      const { statusCode, statusMessage, headers } = response
      heard.push(statusCode, statusMessage, headers['x-mine'])
      response.setEncoding('utf8')
      response.on('data', (text) => heard.push(text))
      response.on('end', () => heard.push('end', response.complete))
    })
    for (const event of ['finish', 'response', 'error']) {
      request.on(event, () => heard.push(event))
    }
    request.on('close', () => {
      console.log(heard.join())
      done()
    })
    request.end('{"x":1}')
  })

const withAxios = async () => {
  const { data, status, headers } = await axios.post(`${origin}/axios`, { y: 2 })
  console.log(data, status, headers['x-mine'])
  const error = await axios.get(`${origin}/missing`).catch((reason) => reason)
  console.log(nameOf(error), error.code, error.response.data)
}

const withFetch = async () => {
  const response = await fetch(`${origin}/fetch`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ z: 3 }),
  })
  console.log(response.status, response.ok, response.statusText, response.headers.get('x-mine'))
  console.log(await response.json(), response.bodyUsed, response instanceof Response)
  console.log(await response.text().catch(nameOf))
  const missing = await fetch(new URL('/missing', origin))
  console.log(missing.status, await missing.text())
  const chunks = []
  const streamed = await fetch(`${origin}/stream`)
  for await (const chunk of streamed.body) chunks.push(chunk)
  console.log(String(Buffer.concat(chunks)))
  console.log(await fetch('nonsense').catch(nameOf))
}

const withUndici = async () => {
  const { statusCode, body } = await undici.request(`${origin}/undici`, {
    method: 'POST',
    query: { a: 1 },
    headers: { 'Content-Type': 'application/json' },
    body: '{"u":4}',
  })
  console.log(statusCode, await body.json())
}

const withSignals = async () => {
  const controller = new AbortController()
  const aborted = fetch(`${origin}/late`, { signal: controller.signal })
  controller.abort()
  console.log(await aborted.catch(nameOf))
  // The timer of a signal keeps no process alive.
  const alive = setTimeout(() => undefined, 10_000)
  const signal = AbortSignal.any([AbortSignal.timeout(5), new AbortController().signal])
  await new Promise((done) => signal.addEventListener('abort', done))
  clearTimeout(alive)
  console.log(nameOf(signal.reason))
}

exports.acquire = async () => {
  await withNode()
  await withAxios()
  await withFetch()
  await withUndici()
  await withSignals()
}
exports.release = () => undefined
