/** The contract of a Redis command that does not block: the client's request, and the server's implementation. */

import type { Reply } from '../../kernel/reply.ts'
import type { Origin } from '../../kernel/trace.ts'
import type { Outbox } from '../service.ts'
import type { RedisState } from './state.ts'
import { requestOf, syntaxOf } from './syntax.ts'
import type { ArgumentsOf, Known, RequestOf, CommandSyntax, ValuesOf } from './syntax.ts'

export interface Command<Args extends readonly unknown[], Request, Value> {
  /** Whether it may change keys. A replica refuses such commands. */
  readonly writes: boolean
  /** Its syntax, if it is defined by a line. */
  readonly syntax?: CommandSyntax
  /** The request for the arguments of the client's method. */
  readonly ask: (...args: Args) => Request
  readonly run: (state: RedisState, request: Request, origin: Origin, out: Outbox) => Reply<Value>
}

interface DefineCommand {
  /** By a function that makes the request, for a command with options. Its syntax is in `forms.ts`. */
  <Args extends readonly unknown[], const Request, Value>(
    ask: (...args: Args) => Request,
    run: Command<Args, Request, Value>['run'],
  ): Command<Args, Request, Value>
  /** By a line, which also gives the syntax for scripts and for the protocol. The server gets the fields in that order. */
  <const Line extends string, Value>(
    line: Line & Known<Line>,
    run: (state: RedisState, ...input: [...ValuesOf<Line>, Origin, Outbox]) => Reply<Value>,
  ): Command<ArgumentsOf<Line>, RequestOf<Line>, Value>
}

type AnyCommand = Command<readonly unknown[], object, unknown>
type Run = (state: RedisState, ...input: readonly unknown[]) => Reply<unknown>

const ofLine = (line: string, run: Run): Omit<AnyCommand, 'writes'> => {
  const syntax = syntaxOf(line)
  return {
    syntax,
    ask: (...args) => requestOf(syntax, args),
    run(state, request, origin, out) {
      const values = syntax.fields.map(({ name }) => (request as Record<string, unknown>)[name])
      return run(state, ...values, origin, out)
    },
  }
}

const definer = (writes: boolean) =>
  ((ask: string | AnyCommand['ask'], run: Run): AnyCommand => ({
    writes,
    ...(typeof ask === 'string' ? ofLine(ask, run) : { ask, run }),
  })) as DefineCommand

/** A command that only reads. */
export const reads = definer(false)

/** A command that may change keys. */
export const writes = definer(true)
