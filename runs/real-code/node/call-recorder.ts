/** Records the calls with which a kept package changes the process that loads it, so that later processes can repeat them. */

type RecordedCall = () => unknown

export class CallRecorder {
  private calls: RecordedCall[] | undefined

  /** Returns a function that repeats the calls that `body` makes, and then the one that it returns. */
  record(body: () => RecordedCall): () => void {
    const calls: RecordedCall[] = []
    calls.push(this.into(calls, body))
    return () => this.without(() => calls.forEach((call) => call()))
  }

  /** Makes a call. Those that it makes itself are repeated with it. */
  make<Result>(call: () => Result): Result {
    this.calls?.push(call)
    return this.without(call)
  }

  without<Result>(body: () => Result): Result {
    return this.into(undefined, body)
  }

  private into<Result>(calls: RecordedCall[] | undefined, body: () => Result): Result {
    const outer = this.calls
    this.calls = calls
    try {
      return body()
    } finally {
      this.calls = outer
    }
  }
}
