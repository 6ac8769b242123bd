// Renews until the returned function is called. An error only waits for the next turn.
export const keep = (renew, lost) => {
  let stopped = false
  const timer = setInterval(
    () =>
      renew().then(
        (ok) => ok || stopped || lost('expired'),
        () => {},
      ),
    2_500,
  )
  return () => {
    stopped = true
    clearInterval(timer)
  }
}
