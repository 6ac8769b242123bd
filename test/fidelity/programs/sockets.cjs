/** Sockets to a server that answers PING with +PONG, and ends the connection after QUIT. */

const net = require('node:net')
const { setTimeout: wait } = require('node:timers/promises')

const host = process.env.SERVER_PORT === undefined ? 'redis' : '127.0.0.1'
const port = Number(process.env.SERVER_PORT ?? 6379)
const PING = 'PING\r\n'
const EVENTS = ['connect', 'ready', 'end', 'finish', 'close', 'drain', 'timeout', 'pause', 'resume']

const watch = (socket) => {
  const heard = []
  for (const event of EVENTS) {
    socket.on(event, (value) => heard.push(value === undefined ? event : `${event}:${value}`))
  }
  socket.on('data', (value) => heard.push(`data:${typeof value}:${String(value).trim()}`))
  socket.on('error', (error) => heard.push(`error:${error.message}`))
  return heard
}

const stateOf = (socket) =>
  [socket.readyState, socket.connecting, socket.pending, socket.writable, socket.destroyed].join(
    ' ',
  )

/** Waits for a state and not for a time, because a real server can be late by any amount. */
const until = async (isReached) => {
  while (!isReached()) await wait(5)
}

/** The events of a socket while it is used, up to the `last` one. */
const told = async (name, use, last = 'close') => {
  const socket = net.connect({ host, port })
  const heard = watch(socket)
  const hears = (event) => until(() => heard.some((each) => String(each).startsWith(event)))
  await use({ socket, heard, hears })
  await hears(last)
  // Time for events that should not follow.
  await wait(50)
  console.log(`${name}: ${heard.join()}`)
  console.log(stateOf(socket))
  socket.destroy()
}

exports.acquire = async () => {
  await told('calm', async ({ socket, heard, hears }) => {
    heard.push(stateOf(socket))
    socket.write(PING, () => heard.push('written'))
    await hears('data')
    heard.push(stateOf(socket), socket.bytesRead, socket.bytesWritten)
    socket.end(() => heard.push('ended'))
    heard.push(stateOf(socket))
  })
  await told('parts of a command, as text', async ({ socket, hears }) => {
    socket.setEncoding('utf8')
    socket.write('PI')
    socket.write('NG\r\n')
    await hears('data')
    socket.destroy()
  })
  await told('destroyed while it connects', ({ socket }) => void socket.destroy())
  await told('destroyed with an error', async ({ socket, hears }) => {
    await hears('ready')
    socket.destroy(new Error('mine'))
  })
  await told('written to when destroyed', async ({ socket, heard, hears }) => {
    await hears('ready')
    socket.destroy()
    socket.write(PING, (error) => heard.push(error.code))
  })
  await told('ended with a request', ({ socket }) => void socket.end(PING))
  await told('ended while it connects', ({ socket }) => void socket.end())
  const paused = async ({ socket, heard, hears }) => {
    await hears('ready')
    socket.pause()
    socket.write(PING)
    await until(() => socket.bytesRead > 0)
    heard.push('nothing yet')
    socket.resume()
  }
  await told('paused', paused, 'data')
  await told('ended by the server', async ({ socket, heard, hears }) => {
    socket.write('QUIT\r\n')
    await hears('close')
    socket.write(PING, (error) => heard.push(error.code))
  })
  await told('idle', async ({ socket, heard, hears }) => {
    socket.setTimeout(20)
    // A slow connection times out once more before it is open.
    await new Promise((done) => socket.once('connect', () => done(heard.splice(0))))
    await hears('timeout')
    socket.destroySoon()
  })
  const socket = net.connect(port, host, () => socket.write(PING))
  for await (const chunk of socket) {
    console.log(String(chunk).trim())
    socket.end()
  }
}
exports.release = () => undefined
