// What a program without workers uses of worker_threads and cluster.
import cluster from 'node:cluster'
import { once } from 'node:events'
import threads, { isMainThread, parentPort, threadId, workerData } from 'node:worker_threads'

console.log(isMainThread, parentPort, threadId, workerData, cluster.isPrimary, cluster.isWorker)
threads.setEnvironmentData('a', 1)
console.log(threads.getEnvironmentData('a'), threads.MessageChannel === MessageChannel)
const main = async () => {
  const { port1, port2 } = new threads.MessageChannel()
  for (const value of [1, 2, 3]) port1.postMessage(value)
  console.log(await once(port2, 'message'))
  port2.on('message', (value) => console.log('message', value))
  port1.close()
  await once(port2, 'close')
  console.log('closed')
}
void main()
