// Timers of timers/promises with signals, and with wrong arguments.
import { setImmediate, setInterval, setTimeout } from 'node:timers/promises'

const show = ({ name, code, message, cause }) => console.log(name, code, message, cause)
const loop = async (body) => {
  const controller = new AbortController()
  controller.signal.addEventListener('abort', (event) => event.stopImmediatePropagation())
  for await (const value of setInterval(20, 'turn', { signal: controller.signal })) {
    console.log(value)
    await body(controller)
  }
}
const main = async () => {
  await loop((controller) => controller.abort('in the body')).catch(show)
  await loop((controller) => void setImmediate().then(() => controller.abort('between'))).catch(
    show,
  )
  const controller = new AbortController()
  controller.signal.addEventListener('abort', (event) => event.stopImmediatePropagation())
  const waiting = setTimeout(10_000, 'late', { signal: controller.signal })
  controller.abort(null)
  await waiting.catch(show)
  await setInterval(5, 'x', { signal: controller.signal }).next().catch(show)
  await setTimeout('5').catch(show)
  await setTimeout(5, 'x', null).catch(show)
  await setImmediate('x', { signal: {} }).catch(show)
  await setImmediate('x', { ref: 1 }).catch(show)
}
void main()
