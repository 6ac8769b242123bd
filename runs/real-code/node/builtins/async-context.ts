/** `async_hooks`: values that follow the code through its promises, timers and sockets. */

import type { AsyncContext } from '../outside.ts'
import { host } from './environment.ts'
import { checkFunction } from './node-errors.ts'
import { partialModule } from './partial-modules.ts'

type Task<Result> = (...given: readonly unknown[]) => Result

/** Runs a function in a context, and restores the previous one. */
const within = <Result>(context: AsyncContext, task: () => Result): Result => {
  const before = host.context()
  host.enter(context)
  try {
    return task()
  } finally {
    host.enter(before)
  }
}

/** Runs a function with these values of `AsyncLocalStorage`, for the job that is running. */
export const underStores = <Result>(stores: AsyncContext['stores'], task: () => Result): Result => {
  const context = host.context()
  return context.stores === stores ? task() : within({ ...context, stores }, task)
}

/** The current context with another value for one storage. */
const contextWith = (key: object, value: unknown): AsyncContext => {
  const context = host.context()
  return { ...context, stores: new Map(context.stores).set(key, value) }
}

/** Returns a function that runs others in the current context. */
export const snapshot = () => {
  const context = host.context()
  return <Result>(task: Task<Result>, ...given: readonly unknown[]): Result =>
    within(context, () => task(...given))
}

const bind = <Result>(task: Task<Result>, self?: unknown, run = snapshot()): Task<Result> => {
  checkFunction('fn', task)
  return function (this: unknown, ...given) {
    return run(() => task.apply(self === undefined ? this : self, [...given]))
  }
}

class AsyncLocalStorage<Store> {
  static readonly bind = <Result>(task: Task<Result>): Task<Result> => bind(task)
  static readonly snapshot = snapshot
  readonly name: string
  private readonly defaultValue: Store | undefined

  constructor(options: { readonly name?: string; readonly defaultValue?: Store } = {}) {
    this.name = options.name ?? ''
    this.defaultValue = options.defaultValue
  }

  getStore(): Store | undefined {
    const { stores } = host.context()
    return stores?.has(this) === true ? (stores.get(this) as Store) : this.defaultValue
  }

  run<Result>(store: Store, task: Task<Result>, ...given: readonly unknown[]): Result {
    return within(contextWith(this, store), () => task(...given))
  }

  exit<Result>(task: Task<Result>, ...given: readonly unknown[]): Result {
    return within(contextWith(this, undefined), () => task(...given))
  }

  enterWith(store: Store): void {
    host.enter(contextWith(this, store))
  }

  disable(): void {
    host.enter(contextWith(this, undefined))
  }
}

/** `AsyncResource`: remembers the context in which it was created. */
class AsyncResource {
  readonly type: string
  private readonly run = snapshot()

  constructor(type: string) {
    this.type = type
  }

  static bind<Result>(task: Task<Result>, _type?: string, self?: unknown): Task<Result> {
    return bind(task, self)
  }

  bind<Result>(task: Task<Result>, self?: unknown): Task<Result> {
    return bind(task, self, this.run)
  }

  runInAsyncScope<Result>(
    task: Task<Result>,
    self?: unknown,
    ...given: readonly unknown[]
  ): Result {
    return this.run(() => task.apply(self, given as unknown[]))
  }

  emitDestroy(): this {
    return this
  }

  asyncId(): number {
    return 1
  }

  triggerAsyncId(): number {
    return 0
  }
}

export const asyncHooks = (): object =>
  partialModule('async_hooks', {
    own: {
      AsyncLocalStorage,
      AsyncResource,
      executionAsyncId: () => 1,
      triggerAsyncId: () => 0,
      executionAsyncResource: () => ({}),
    },
    refusal: {
      because: 'would watch promises outside of the simulation',
      instead: 'AsyncLocalStorage',
    },
  })
