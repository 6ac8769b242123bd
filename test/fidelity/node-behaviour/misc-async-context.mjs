// Bound functions keep `this`. A refreshed timer takes the store of its caller only if it has run.
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'

function name() {
  return this.name
}
const resource = new AsyncResource('a')
const given = { name: 'given' }
for (const bound of [
  resource.bind(name),
  resource.bind(name, given),
  AsyncResource.bind(name, 'a', given),
])
  console.log(bound.call({ name: 'caller' }))

const storage = new AsyncLocalStorage()
const timer = storage.run('first', () => setTimeout(() => console.log(storage.getStore()), 5))
storage.run('while pending', () => timer.refresh())
setTimeout(() => storage.run('after it ran', () => timer.refresh()), 100)
