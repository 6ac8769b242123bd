/** What a lock has beyond a model if locksim has made it of a Node program. The author of a model needs none of this. */

import type { FactOf, Observer } from '#sim'
import type { Semaphore } from './semaphore.ts'
import type { TransactionStore, WorkControl } from './work.ts'

/** The member `realCode` of such a lock. */
export interface RealCode<Me = never, Held = never, Views = never> {
  readonly hooks: RunHooks<Me, Held, Views>
  readonly observed: ObservedCode
  readonly notes: AnswerNotes
}

/** Whether it is real code, not a model. */
export const isRealCode = (lock: { readonly realCode?: unknown }): boolean =>
  lock.realCode !== undefined

/** Copies for programs that were written against release d63b989f, in which these members were public. */
export interface EarlierMembers {
  /** @deprecated Whether the lock is real code. */
  readonly isRealCode?: boolean
  /** @deprecated */
  readonly jobQueue?: JobQueue | undefined
  /** @deprecated */
  readonly observedWork?: ObservedWork | undefined
}

/** What a run calls. */
export interface RunHooks<Me = never, Held = never, Views = never> {
  /** Takes its secrets out of a text. */
  readonly mask: (text: string) => string
  /** Called before each run, if its code is not loaded in this thread yet. */
  readonly load?: () => void
  /** Set if searches can keep packages from one process to the next. */
  readonly largePackages?: LargePackages | undefined
  /** Set for code on PostgreSQL, and called for each run. */
  readonly watchReplies?: () => ReplyWatch
  /** For code with `withLock`, and for a leader. */
  readonly workControl?: WorkControl<Me, Held>
  /** For code that declares `worksInTransaction`. */
  readonly transaction?: TransactionStore<Me, Held>
  /**
   * For a job queue, whose workers write other keys, too: what the servers store of the grant, as
   * text. A request of the holder renews the lease only if it changes this.
   */
  grantRecord?(views: Views): string
  /**
   * Its requests cannot always be attributed when they are sent. So this is called when `acquire`
   * has returned a grant; `isHolder` says whether `holders` names this hold. If the servers have
   * the grant under another origin, it returns a function that corrects them.
   */
  reassign(me: Me, views: Views, isHolder: boolean): (() => void) | undefined
}

/** What trial runs have shown while it was loaded. */
export interface ObservedCode {
  /**
   * How its holder is found. `writer` is a guess: the client that wrote the lock. If a run without
   * faults refutes that, it is the client that was last `told` that it has it.
   */
  readonly holderBy?: 'writer' | 'told'
  /** Set if it declares several permits. */
  readonly semaphore?: Semaphore | undefined
  /**
   * Set for a job queue, whose lock is one job. Its clients are workers that share their rounds,
   * and `acquire` returns when the queue calls their handler.
   */
  readonly jobQueue?: JobQueue | undefined
  /** Set if it has its own `work`. Scenarios aim their faults by it. */
  readonly work?: ObservedWork | undefined
  /** The nodes that are its `readReplicas`. */
  readonly readReplicas?: readonly string[]
  /** If its server always has replicas: how many of them must answer before it gets the lock. */
  readonly awaitedReplicas?: number | undefined
  /** Whether it can tell its holder that the lock is lost. */
  readonly takesLost?: boolean
  /** Whether it declares that it ends its process when it may have lost the lock. */
  readonly endsProcessOnLoss?: boolean
  /** Its lease, if that was measured by when another client can take the lock over. */
  readonly measuredLeaseMs?: number | undefined
  /** Whether its lease is the TTL of a key. */
  readonly expiresOnServer?: boolean
  /** The lease that was probably meant, if the TTL of its key looks like milliseconds that were taken for seconds. */
  readonly likelyLeaseMs?: number
  /** Why its runs are cut off long before its lease ends, if they are. A search is then short, and never conclusive. */
  readonly whyOutlastsRuns?: string | undefined
}

/** What its module, its backend and its client libraries add to the answer. */
export interface AnswerNotes {
  /** Where its lock is kept, such as `lock:jobs on Redis`. */
  readonly place?: string
  /** What was wrong already with one client, and the rule that it breaks. */
  readonly flaw?: { readonly rule: string; readonly hint: string } | undefined
  /** How its form reports a lost lock, and what the module lacks if it cannot. */
  readonly lossReport?: { readonly by: string; readonly missing?: string }
  /** What the verdicts assume about the work, such as `work that obeys the AbortSignal`. */
  readonly assumedWork?: readonly string[]
  /** What its module assumes about the application, such as `db is a pool`. */
  readonly onlyIf?: readonly string[] | undefined
  /** What to declare, if it behaves like a semaphore. */
  readonly undeclaredPermits?: string | undefined
  /** The name of its servers, such as `Redis`. */
  readonly backend?: string
  /** The packages of the clients for those servers that it has loaded. */
  readonly clients?: readonly string[]
  /** Who runs its servers, if their address shows that they have other settings. */
  readonly provider?: 'upstash' | undefined
  /** Whether its client waits for a dead server without a timeout. */
  readonly waitsForEver?: boolean
  /** Hints for errors of its clients that end a process. */
  readonly errorHints?: readonly (readonly [error: RegExp, hint: string])[]
  /** The files of variables that it has read. They differ between machines, so they are not part of its code. */
  readonly envFiles?: ReadonlySet<string>
  /** What was read besides its code, a sentence each. */
  readonly inputs?: readonly string[]
  /** Which mocks would make its runs faster. It rests on measured times, so it is no part of an answer. */
  readonly slowFiles?: { readonly text: string; readonly line: string }
  /** Why verdicts may be wrong, a sentence each. */
  readonly warnings?: readonly string[]
}

/** What the `work` of real code did in a run of one client without faults. */
export interface ObservedWork {
  /** How long it took; Infinity if it was still busy at the end. */
  readonly ms: number
  /** Its requests that the store applied, in order. */
  readonly requests: readonly {
    readonly writes: boolean
    /** Its position among the reads, or among the writes, of the run, from 1. */
    readonly nth: number
    /** The time from the grant to its arrival. */
    readonly afterMs: number
  }[]
  /** Whether the client sent no request at all meanwhile. */
  readonly isSilent: boolean
  /** Whether it changed keys in Redis besides the lock. */
  readonly changesRedis: boolean
  /** Whether it changed rows in PostgreSQL besides the lock. */
  readonly changesDatabase?: boolean
}

/** What a job queue did in a run in which the worker that had the job crashed. */
export interface JobQueue {
  /** The time until another worker got the job; Infinity if none did. Scenarios scale their times by it. */
  readonly takeoverMs: number
  /** The time until a worker that runs alone gets its first job. */
  readonly firstJobMs?: number
}

/** What the processes of real code did in a run, beyond its trace hash. */
export interface ProcessActivity {
  /** A digest of all bytes that they sent. */
  readonly sent: string
  /** The pairs of consecutive steps that its jobs took, such as `BEGIN, error`. */
  readonly steps: ReadonlySet<string>
  /** Whether a process acted for another one, or evaluated a kept file. */
  readonly isSuspect: boolean
}

/** The packages of real code that take long to evaluate. */
export interface LargePackages {
  readonly names: readonly string[]
  /** Makes a run in which all processes have the kept copies, or in which each has fresh ones. */
  readonly watch: (copies: 'kept' | 'fresh', run: () => void) => ProcessActivity
}

/** Something that real code does and the verdicts do not cover. */
export interface Caveat {
  /** The same in each run that meets it. */
  readonly key: string
  /** A sentence; with the line of the code, if the run names lines. */
  readonly text: string
}

/** What the replies of one run show about real code, beyond its verdicts. */
export interface ReplyWatch {
  readonly see: NonNullable<Observer['answered']>
  /** What the servers have refused this job, which has returned or thrown this error. */
  errorsOf(hold: string, thrown?: string): Pick<FactOf<'job-ended'>, 'codes' | 'deadlock'>
  caveats(): readonly Caveat[]
}
