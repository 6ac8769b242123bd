// Wrong arguments of signals, their names, and signals that follow each other.
for (const make of [1.5, -1, '5'].map((ms) => () => AbortSignal.timeout(ms))) {
  try {
    make()
  } catch ({ name, code, message }) {
    console.log(name, code, message)
  }
}
const controller = new AbortController()
console.log(controller[Symbol.toStringTag], controller.signal[Symbol.toStringTag])
const first = AbortSignal.any([controller.signal])
const second = AbortSignal.any([controller.signal])
const third = AbortSignal.any([first])
for (const [name, signal] of Object.entries({ third, second, first })) {
  signal.onabort = () => console.log(name)
}
controller.abort()
