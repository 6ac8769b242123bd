// ioredis and node-redis with rediss://.
// Recorded with `redis-server --port 0 --tls-port $PORT --tls-auth-clients no` and a self-signed certificate for localhost, which
// NODE_EXTRA_CA_CERTS names.
import { once } from 'node:events'
import { Redis } from 'ioredis'
import { createClient } from 'redis'

const url = `rediss://localhost:${process.env.PORT ?? 6379}`
const watch = (name, client) => {
  for (const event of ['connect', 'ready', 'error', 'end'])
    client.on(event, () => console.log(name, event))
  return client
}

const main = async () => {
  const redis = watch('ioredis', new Redis(url))
  console.log(await redis.set('key', 'value'), redis.stream.encrypted, redis.stream.authorized)
  console.log(await redis.quit())
  await once(redis, 'end')

  const client = watch('node-redis', createClient({ url }))
  await client.connect()
  console.log(await client.get('key'))
  await client.close()
}
void main()
