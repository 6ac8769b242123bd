/** The modules for known job queues. Each adds one job again and again, and registers the handler of locksim. */

import type { PackageTemplate } from '../backend.ts'
import { redisClients } from './redis-templates.ts'

const ADD = `// A producer calls this again and again. locksim checks that no two handlers run at once,`

const REGISTER = `// Each worker calls this when its process starts. Add the options that you use.
export const register = (handler«: (job: unknown) => Promise<void>») =>`

const SAME_ID = `${ADD}
// so all jobs have the same id: the queue ignores a job while it has one with that id.
export const add = (name«: string») =>`

const ONCE = `{ jobId: name, removeOnComplete: true, removeOnFail: true }`

export const QUEUE_TEMPLATES: readonly PackageTemplate[] = [
  {
    name: 'bullmq',
    libraries: ['ioredis'],
    text: () => `import { Queue, Worker } from 'bullmq'

// Every host is a simulated server.
const connection = { host: 'redis' }
const queue = new Queue('jobs', { connection }).on('error', console.error)

${SAME_ID}
  queue.add(name, {}, ${ONCE})

${REGISTER}
  new Worker('jobs', handler, { connection }).on('error', console.error)
`,
  },
  {
    name: 'bull',
    text: () => `import Queue from 'bull'

// Every host is a simulated server.
const queue = new Queue('jobs', 'redis://redis').on('error', console.error)

${SAME_ID}
  queue.add({}, ${ONCE})

${REGISTER} queue.process(handler)
`,
  },
  {
    name: 'groupmq',
    libraries: ['ioredis'],
    text(library) {
      const { imported, made } = redisClients(library, 'one')
      return `import { Queue, Worker } from 'groupmq'
${imported}

// Every host is a simulated server.
${made}
const jobTimeoutMs = 30_000
const queue = new Queue({ redis, namespace: 'jobs', jobTimeoutMs })

// The job is in this sorted set while a worker has it. Its deadline is a score, and no TTL.
export const locksim = { key: 'groupmq:jobs:processing', leaseMs: jobTimeoutMs }

${SAME_ID} queue.add({ groupId: 'group', jobId: name, data: {} })

${REGISTER}
  new Worker({ queue, handler, onError: console.error }).run()
`
    },
  },
  {
    name: 'kue',
    text: () => `import { promisify } from 'node:util'
import kue from 'kue'

// Every host is a simulated server.
const queue = kue.createQueue({ redis: 'redis://redis' }).on('error', console.error)
// Without a TTL, the job of a worker that has crashed stays active forever.
const ttlMs = 30_000

// The job is in this sorted set while a worker has it. Its deadline is a score, and no TTL.
export const locksim = { key: 'q:jobs:active', leaseMs: ttlMs }

${ADD}
// so it adds a job only if there is none.
export const add = async (name«: string») => {
  const jobs = await promisify(kue.Job.range)(0, 0, 'asc')
  if («(»jobs« as unknown[])».length > 0) return
  const job = queue.create('job', { name }).ttl(ttlMs).attempts(100).removeOnComplete(true)
  await promisify(job.save).call(job)
}

${REGISTER}
  queue.process('job', (job«: unknown», done«: (error?: Error) => void») => {
    handler(job).then(() => done(), done)
  })
`,
  },
]
