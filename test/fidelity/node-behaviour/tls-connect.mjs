// The events and properties of a secure connection, for each way to open one.
// Recorded with `redis-server --port 0 --tls-port $PORT --tls-auth-clients no` and a self-signed certificate for localhost, which
// NODE_EXTRA_CA_CERTS names.
import { once } from 'node:events'
import net from 'node:net'
import tls from 'node:tls'

const port = Number(process.env.PORT ?? 6379)
const options = { host: 'localhost', port, family: 4 }

const events = async (name, open) => {
  const heard = []
  const socket = open(() => heard.push('callback'))
  for (const event of ['lookup', 'connect', 'ready', 'secureConnect', 'secure', 'end'])
    socket.on(event, () => heard.push(event))
  socket.write('PING\r\n', () => heard.push('written'))
  heard.push(String(await once(socket, 'data')).trim())
  socket.destroy()
  console.log(`${name}: ${heard.join()}`, socket.servername, await once(socket, 'close'))
}

const main = async () => {
  await events('options', (done) => tls.connect({ ...options, servername: 'localhost' }, done))
  await events('port and host', (done) =>
    tls.connect(port, 'localhost', { family: 4, servername: 'localhost' }, done),
  )
  await events('port', (done) => tls.connect(port, { host: 'localhost', family: 4 }, done))
  const plain = net.connect(options)
  await once(plain, 'connect')
  await events('open socket', (done) =>
    tls.connect({ socket: plain, servername: 'localhost' }, done),
  )
  console.log(plain.destroyed)

  const socket = tls.connect(options)
  const log = (when) =>
    console.log(
      when,
      socket.readyState,
      socket.encrypted,
      socket.authorized,
      socket.authorizationError,
      socket.secureConnecting,
      socket.servername,
      socket.alpnProtocol,
      socket.remoteAddress,
    )
  log('new')
  await once(socket, 'connect')
  log('connect')
  await once(socket, 'secureConnect')
  log('secure')
  console.log(
    socket instanceof tls.TLSSocket,
    socket instanceof net.Socket,
    socket.getProtocol(),
    socket.getCipher().standardName,
    socket.isSessionReused(),
  )
  socket.resume().end()
  console.log(await once(socket, 'close'), socket.getProtocol(), socket.getPeerCertificate())
}
void main()
