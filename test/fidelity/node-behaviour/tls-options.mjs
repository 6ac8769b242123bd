// The options `timeout` and `signal` of tls.connect.
// Recorded with `redis-server --port 0 --tls-port $PORT --tls-auth-clients no` and a self-signed certificate for localhost, which
// NODE_EXTRA_CA_CERTS names.
import { once } from 'node:events'
import tls from 'node:tls'

const options = { host: 'localhost', port: Number(process.env.PORT ?? 6379), family: 4 }

const main = async () => {
  const idle = tls.connect({ ...options, timeout: 300 })
  await once(idle, 'timeout')
  console.log('timeout', idle.timeout, idle.authorized, idle.destroyed)
  idle.destroy()

  const controller = new AbortController()
  const socket = tls.connect({ ...options, signal: controller.signal }, () => controller.abort())
  socket.on('error', (error) => console.log(error.name, error.code))
  socket.on('close', (hadError) => console.log('close', hadError))
}
void main()
