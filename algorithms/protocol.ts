/** The interface of a commit protocol: how a coordinator brings all participants to the same decision. */

import type { Decision, Process } from '#sim'
import type { AlgorithmBase, ClientsOf, Needs } from './base.ts'
import type { ParameterDefinitions, ParameterValues } from './parameters.ts'

/** The last record of a transaction in a coordinator's log. */
export type LogRecord = 'began' | 'pre-commit' | 'commit' | 'abort'

/** The result of a transaction for the application. */
export type TransactionOutcome = 'committed' | 'aborted' | 'unknown'

/** The coordinator that runs the protocol's code. */
export interface Coordinator<Needed extends Needs> {
  /** Name of the coordinator's node, e.g. `client-1`. */
  readonly name: string
  /** Name of the transaction. */
  readonly transaction: string
  /** The row that the transaction locks and changes at every participant. */
  readonly row: string
  /** Clients of the services in `needs`. */
  readonly services: ClientsOf<Needed>
  /** The coordinator's log, by transaction. It survives a crash; nothing else does. */
  readonly log: Map<string, LogRecord>
  /**
   * A random integer from 0 to `maxMs`, which the seed repeats. No time passes.
   *
   * It comes from the stream `jitter:<coordinator>`.
   */
  jitterMs(maxMs: number): number
  /**
   * States that the coordinator has decided. Call it after writing the record to the log and before sending the
   * first message.
   */
  decided(decision: Decision, cause: 'votes' | 'recovery'): Process
}

/** A commit protocol. Its participants are services, and each client of the plan is a coordinator. */
export interface Protocol<
  Needed extends Needs,
  Definitions extends ParameterDefinitions,
> extends AlgorithmBase<Needed, Definitions> {
  /** How long a participant waits before it acts on its own, in ms. Scenarios scale their times by it. */
  timeoutMs(parameters: ParameterValues<Definitions>): number
  /** Runs one transaction until the application can be told its result. The rest may continue in the background. */
  coordinate(
    me: Coordinator<Needed>,
    parameters: ParameterValues<Definitions>,
  ): Process<TransactionOutcome>
  /** Finishes a transaction that a restarted coordinator finds in its log; runs before any new one. */
  recover(
    me: Coordinator<Needed>,
    record: LogRecord,
    parameters: ParameterValues<Definitions>,
  ): Process
}

/** Defines a commit protocol. Checks its type, and infers the types of `me` and `parameters` in its methods. */
export const defineProtocol = <
  const Needed extends Needs,
  Definitions extends ParameterDefinitions,
>(
  protocol: Protocol<Needed, Definitions>,
): Protocol<Needed, Definitions> => protocol

/** Any commit protocol, whatever the types of its parameters. */
export type AnyProtocol = Protocol<Needs, ParameterDefinitions>
