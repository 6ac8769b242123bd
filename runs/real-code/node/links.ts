/** References from programs to the timers and connections of a run. */

import type { Cancel, HttpRequest, Pipe } from './outside.ts'

interface Link<Thing> {
  thing: Thing | undefined
}

/**
 * References that are cut when the run ends. Some objects of client libraries stay in memory until the next full garbage
 * collection, and would keep the whole run in memory, too.
 */
export class Links {
  private readonly all: Link<unknown>[] = []

  cancel(cancel: Cancel): Cancel {
    const link = this.add(cancel)
    return () => link.thing?.()
  }

  /** @param sending is called with what a program sends, and with the owner of the connection unless its run has ended */
  pipe(
    pipe: Pipe,
    owner: object,
    sending: (data: Buffer | HttpRequest, owner?: object) => void,
  ): Pipe {
    const [link, opener] = [this.add(pipe), this.add(owner)]
    const request = (sent: HttpRequest): void => {
      sending(sent, opener.thing)
      link.thing?.request?.(sent)
    }
    return {
      write(bytes) {
        sending(bytes, opener.thing)
        link.thing?.write(bytes)
      },
      request: pipe.request && request,
      keepAlive: (isOn, idleSeconds) => link.thing?.keepAlive?.(isOn, idleSeconds),
      end: () => link.thing?.end(),
      close: () => link.thing?.close(),
    }
  }

  cut(): void {
    for (const link of this.all) link.thing = undefined
    this.all.length = 0
  }

  private add<Thing>(thing: Thing): Link<Thing> {
    const link = { thing }
    this.all.push(link)
    return link
  }
}
