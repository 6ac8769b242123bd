/** Periods of time in a picture, which end with the run if nothing ends them before. */

/** A period of true time. */
export interface Span {
  readonly fromMs: number
  readonly toMs: number
}

/** A period that may still be open. */
type Open<Kind extends Span> = { -readonly [Field in keyof Kind]: Kind[Field] }

/** Periods that begin and end by a key, such as a hold. */
export interface Spans<Kind extends Span> {
  /** Begins one. It lasts to the end of the run, unless it is ended. */
  begin(key: string, span: Omit<Kind, 'toMs'>): void
  /** Ends it; `more` replaces some of its fields. */
  end(key: string, toMs: number, more?: Partial<Kind>): void
  /** The open one, if there is one. */
  open(key: string): Open<Kind> | undefined
  /** All, in the order in which they began. */
  readonly all: readonly Kind[]
}

/** Collects periods of a run that ends at `endMs`. */
export const collectSpans = <Kind extends Span>(endMs: number): Spans<Kind> => {
  const all: Open<Kind>[] = []
  const current = new Map<string, Open<Kind>>()
  return {
    begin(key, span) {
      const opened = { ...span, toMs: endMs } as Open<Kind>
      all.push(opened)
      current.set(key, opened)
    },
    end(key, toMs, more) {
      const ended = current.get(key)
      if (ended === undefined) return
      // The events of a foreign trace may be in any order.
      Object.assign(ended, { toMs: Math.max(toMs, ended.fromMs) }, more)
      current.delete(key)
    },
    open: (key) => current.get(key),
    all: all as readonly Kind[],
  }
}
