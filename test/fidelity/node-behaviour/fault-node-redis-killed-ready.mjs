// node-redis loses a blocked command with its server, and is ready again after the restart. (It prints "kill" when that should happen; the server is back a second later.)
import { createClient } from 'redis'
const client = createClient({
  url: `redis://127.0.0.1:${process.env.PORT ?? 6379}`,
  socket: { reconnectStrategy: () => 100 },
})
for (const name of ['connect', 'ready', 'end']) client.on(name, () => console.log(name))
client.on(
  'error',
  (error) => error.code === 'ECONNREFUSED' || console.log('error', error.code, error.message),
)
const main = async () => {
  await client.connect()
  await client.blPop('nothing', 0).catch((error) => console.log('command', error.message))
  await new Promise((done) => client.once('ready', done))
  console.log('again', await client.ping())
  client.destroy()
}
void main()
setTimeout(() => console.log('kill'), 500)
