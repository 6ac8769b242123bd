/** Runs one task at a time, and after it only the newest of those that were added in the meantime. */

/** A function that takes inputs as fast as they come. */
export const newestOnly = <Input>(
  work: (input: Input) => Promise<void>,
): ((input: Input) => void) => {
  let isBusy = false
  let waiting: { readonly input: Input } | undefined
  const begin = async (input: Input): Promise<void> => {
    isBusy = true
    await work(input).catch(() => undefined)
    isBusy = false
    const next = waiting
    waiting = undefined
    if (next !== undefined) void begin(next.input)
  }
  return (input) => {
    if (isBusy) waiting = { input }
    else void begin(input)
  }
}
