// The events of requests that end well, are destroyed, time out or are used wrongly.
import http from 'node:http'
import { pipeline, Readable } from 'node:stream'

const events = async (name, options, use) => {
  const heard = []
  const agent = new http.Agent({ keepAlive: true })
  const request = http.request({
    host: 'localhost',
    port: process.env.PORT ?? 18080,
    path: '/text',
    family: 4,
    agent,
    ...options,
  })
  for (const event of ['socket', 'finish', 'response', 'timeout', 'abort', 'error', 'close'])
    request.on(event, (value) => heard.push(value?.code ?? event))
  request.on('response', (response) => {
    for (const event of ['end', 'aborted', 'error', 'close'])
      response.on(event, (error) => heard.push(`response ${error?.code ?? event}`))
    response.on('data', (chunk) =>
      heard.push(options.path === '/echo' ? JSON.parse(chunk).body : chunk),
    )
  })
  use(request, heard)
  await new Promise((done) => request.on('close', () => setTimeout(done, 20)))
  console.log(`${name}: ${heard.join()}`)
  agent.destroy()
}

const main = async () => {
  await events('kept alive', {}, (request) => request.end())
  await events('closed', { agent: false }, (request) => request.end())
  await events('head', { method: 'HEAD', agent: false }, (request) => request.end())
  await events('empty', { path: '/empty' }, (request) => request.end())
  await events('piped', { method: 'POST', path: '/echo' }, (request, heard) =>
    pipeline(Readable.from(['a', 'b']), request, (error) => heard.push(`piped ${error}`)),
  )
  await events('destroyed at once', {}, (request) => request.destroy())
  await events('aborted at once', {}, (request) => request.abort())
  await events('destroyed while it connects', {}, (request) =>
    request.end().on('socket', () => request.destroy()),
  )
  await events('aborted signal', { signal: AbortSignal.abort() }, (request) => request.end())
  await events('never ended', { method: 'POST', timeout: 50 }, (request) =>
    request.on('timeout', () => request.destroy()),
  )
  await events('never ended, with setTimeout', { method: 'POST' }, (request) =>
    request.setTimeout(50, () => request.destroy()),
  )
  await events('written to after the end', {}, (request) => request.end().write('late'))
  await events('header after the end', {}, (request, heard) => {
    try {
      request.end().setHeader('x-late', 'yes')
    } catch (error) {
      heard.push(error.code)
    }
  })
}
setTimeout(() => void main(), 10)
