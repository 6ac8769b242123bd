// What clearTimeout does not clear, and the state of timers.
clearTimeout({ close: () => console.log('closed') })
clearTimeout(setImmediate(() => console.log('immediate')))
const cleared = setImmediate(() => console.log('never'))
cleared[Symbol.dispose]()
console.log(cleared.hasRef(), cleared._destroyed)
let count = 0
const timer = setTimeout(() => {
  console.log('fired', ++count, timer._destroyed)
  if (count > 1) return
  setImmediate(() => {
    clearTimeout(id)
    console.log(timer._destroyed, timer.refresh()._destroyed)
  })
}, 50)
const id = Number(timer)
