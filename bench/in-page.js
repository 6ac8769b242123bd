/** Measures a page from inside. `bench/pages.ts` loads this file into it. */

/** When the page was first painted, in ms since it was opened. */
globalThis.paintMs = () =>
  new Promise((resolve) => {
    new PerformanceObserver((list) => {
      const [paint] = list.getEntriesByName('first-contentful-paint')
      if (paint !== undefined) resolve(paint.startTime)
    }).observe({ type: 'paint', buffered: true })
  })

/** Zooms in, scrolls to both sides and zooms out again, and gives the mean time of a frame in ms. */
globalThis.zoomFrames = async (frames) => {
  const picture = document.querySelector('.picture')
  const startMs = performance.now()
  for (let frame = 0; frame < frames; frame++) {
    const options = { clientX: 600, bubbles: true, cancelable: true }
    const quarter = Math.floor(frame / 20) % 4
    const wheel = [
      { ctrlKey: true, deltaY: -40 },
      { deltaX: 40 },
      { deltaX: -40 },
      { ctrlKey: true, deltaY: 40 },
    ][quarter]
    picture.dispatchEvent(new WheelEvent('wheel', { ...options, ...wheel }))
    await new Promise(requestAnimationFrame)
  }
  return (performance.now() - startMs) / frames
}

/** Walks through the steps, and gives the mean time that script and layout take for one, in ms. */
globalThis.walkSteps = async (steps) => {
  let workMs = 0
  for (let step = 0; step < steps; step++) {
    await new Promise(requestAnimationFrame)
    const startMs = performance.now()
    dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }))
    // Preact renders in a microtask.
    await Promise.resolve()
    document.querySelector('.step-row[aria-selected=true]').getBoundingClientRect()
    workMs += performance.now() - startMs
  }
  return workMs / steps
}

/** Moves the end of a pause by one pixel per frame, and counts the runs that the page shows per second. */
globalThis.dragFault = async (forMs) => {
  const hashNow = () => document.querySelector('.hash').textContent
  let runs = 0
  let last = hashNow()
  new MutationObserver(() => {
    if (hashNow() !== last) runs++
    last = hashNow()
  }).observe(document.body, { subtree: true, childList: true, characterData: true })
  const handle = document.querySelector('circle.handle[data-edge=end]')
  const { left, top } = handle.getBoundingClientRect()
  const at = (x) => ({ clientX: x, clientY: top + 15, bubbles: true, cancelable: true })
  handle.dispatchEvent(new PointerEvent('pointerdown', at(left + 15)))
  const startMs = performance.now()
  for (let frame = 0; performance.now() - startMs < forMs; frame++) {
    dispatchEvent(new PointerEvent('pointermove', at(left + 15 - (frame % 400))))
    await new Promise(requestAnimationFrame)
  }
  const seconds = (performance.now() - startMs) / 1_000
  dispatchEvent(new PointerEvent('pointerup', at(left)))
  return runs / seconds
}
