/** Writes the exported functions of a module, which call the lock. */

import { writeWiring } from '../nest/write-wiring.ts'
import { callersIn } from '../source/callers.ts'
import type { Callers } from '../source/callers.ts'
import type { Member } from '../source/member-reader.ts'
import { isClassNode } from '../source/signatures.ts'
import { accessOf, indent, objectLiteral, stringLiteral } from '../text.ts'
import { writeApplicationStart } from './application-start.ts'
import { argumentsFor } from './arguments.ts'
import type { Prescribed } from './arguments.ts'
import type { ModuleDraft } from './draft.ts'
import { responseArguments, untilResponse } from './http-handler.ts'
import { leaderSignalsOf, listenerFor } from './leader-signals.ts'
import type { LeaderSignals } from './leader-signals.ts'
import type { ModuleBuilder } from './module-builder.ts'
import { workOf } from './parameter-kind.ts'
import { reachedBy, startsAmong, writeStarts } from './object-start.ts'
import { constructionOf } from './services.ts'

const CREATES_TABLE =
  /^(?:set_?up|migrate|install|(?:create|ensure|init|setup)_?\w*(?:tables?|schema))$/i
const DEFAULT_NAMES = { class: 'TheLock', value: 'theLock', function: 'runLocked' }
const DEFAULT_NAMES_OF_JOB = { class: 'Service', value: 'service', function: 'runJob' }

const WORK = {
  nothing: 'work',
  transaction: 'work',
  flag: 'async (acquired«: unknown») => (acquired ? work() : undefined)',
  release: '(done«: () => unknown») => work().finally(done)',
}

/** The place of the first call that each job makes anew. An object that remembers its key stands for one hold. */
const firstOfJob = ({
  candidate: { owners },
  form,
  slots,
  release,
  handle,
}: ModuleDraft): number => {
  const withHandle = handle && handle.kind !== 'pool' ? Number.parseInt(handle.id) : Infinity
  if (withHandle < owners.length) return withHandle
  const keyed = Object.values(slots).flatMap(({ id, role }) =>
    role === 'key' ? Number.parseInt(id) : [],
  )
  const lastMade = owners.findLastIndex(({ kind }) => kind !== 'value')
  const withWork = form === 'wrapper' ? owners.findIndex((one) => workOf(one) !== undefined) : -1
  if (withWork >= 0) return withWork
  const remembers = keyed.includes(owners.length)
    ? typeof release === 'object' && !release.isOfValue && release.given.length === 0
    : keyed.includes(lastMade)
  // A framework creates a class with a decorator only once.
  const made = owners[lastMade]?.at?.node
  const isSingleton = isClassNode(made) && (made.decorators ?? []).length > 0
  return lastMade >= 0 && ((remembers && !isSingleton) || form === 'leader')
    ? lastMade
    : owners.length
}

/** A package has no callers to read. */
const callersOf = ({ target }: ModuleBuilder, { at }: Member): Callers | undefined =>
  at?.file === undefined ? undefined : callersIn(target, at)

/** Writes the chain of calls from an export to the tested function. */
export class CallWriter {
  /** The statements of each job before that call. */
  readonly job: string[] = []
  readonly signals: LeaderSignals | undefined
  readonly call: string
  private readonly to: ModuleBuilder
  /** The object that has the function; undefined if it is an export. */
  private object: string | undefined
  /** Whether a framework has started that object. */
  private isStarted = false

  constructor(to: ModuleBuilder) {
    const { candidate, form } = to.draft
    const { owners, called } = candidate
    this.to = to
    this.signals = form === 'leader' ? to.choose('signals', leaderSignalsOf(candidate)) : undefined
    const first = firstOfJob(to.draft)
    for (const [index, owner] of owners.entries())
      this.object = this.make(owner, index, index >= first)
    this.start(first < owners.length)
    const place = {
      id: `${owners.length}`,
      job: this.job,
      isOfCall: true,
      within: [],
      // The arguments of a job are the user's to choose.
      callers: to.target.isJob ? undefined : callersOf(to, called),
    }
    const given = argumentsFor(to, called.parameters, place, this.prescribedFor(called))
    const call = this.callOf(called, to.draft.callsBack === undefined ? given : given.slice(0, -1))
    this.call = untilResponse(to, call)
  }

  reach({ name, kind }: Member, object = this.object): string {
    const { to } = this
    if (object !== undefined) return accessOf(object, name)
    return to.import(
      { from: to.target.file, name },
      name === 'default' ? (to.target.isJob ? DEFAULT_NAMES_OF_JOB : DEFAULT_NAMES)[kind] : name,
    )
  }

  callOf(member: Member, given: readonly string[], object = this.object): string {
    const called = this.reach(member, object)
    if (this.to.draft.callsBack !== true || workOf(member) === undefined)
      return `${called}(${given.join(', ')})`
    const promised = `${this.to.import({ from: 'node:util', name: 'promisify' })}(${called})`
    return object === undefined || member.name === ''
      ? `${promised}(${given.join(', ')})`
      : `${promised}.call(${[object, ...given].join(', ')})`
  }

  /** The statements that pass the events of an election on. */
  listeners(): readonly string[] {
    const { by, names = [] } = this.signals ?? {}
    if (by === 'events')
      return names.map((name) => `${this.object}.on(${stringLiteral(name)}, ${listenerFor(name)})`)
    const methods = this.to.draft.candidate.siblings.filter(
      ({ name }) => by === 'methods' && names.includes(name),
    )
    return methods.map((method) => this.callOf(method, [`${listenerFor(method.name)}`]))
  }

  private prescribedFor(member: Member): Prescribed {
    const { form, callsBack, workGets, opensTransaction } = this.to.draft
    if (form === 'job') return responseArguments(this.to)
    if (this.signals?.by === 'callbacks')
      return new Map(this.signals.names.map((name) => [name, `${listenerFor(name)}`]))
    // It returns a promise if it gets no callback.
    if (callsBack === false) return new Map([[`${workOf(member)}`, 'undefined']])
    const name = form === 'wrapper' || callsBack === true ? workOf(member) : undefined
    const work = opensTransaction === true ? '() => work(tx)' : WORK[workGets ?? 'nothing']
    return new Map(name === undefined ? [] : [[name, work]])
  }

  private make(
    owner: ModuleDraft['candidate']['owners'][number],
    index: number,
    isPerJob: boolean,
  ): string {
    const { to } = this
    const reached = this.reach(owner)
    if (owner.kind === 'value') return reached
    const service = index === 0 && !isPerJob && to.wiring && writeWiring(to, to.wiring, reached)
    this.isStarted = typeof service === 'string' && to.draft.candidate.owners.length === 1
    if (typeof service === 'string')
      return to.declare(to.target.isJob ? 'service' : 'lock', service)
    const { candidate, release } = to.draft
    const used = [
      candidate.owners[index + 1] ?? candidate.called,
      ...(typeof release === 'object' ? [release.member] : []),
    ]
    const place = {
      id: `${index}`,
      job: isPerJob ? this.job : undefined,
      within: [],
      callers: callersOf(to, owner),
      reached: reachedBy(
        owner.at,
        used.map(({ name }) => name),
      ),
    }
    const given = argumentsFor(
      to,
      owner.parameters,
      place,
      isPerJob ? this.prescribedFor(owner) : undefined,
    )
    const call = `${reached}(${given.join(', ')})`
    const made =
      owner.kind === 'class'
        ? constructionOf(to, `new ${call}`, owner.at, place, argumentsFor)
        : `${owner.isAsync === true ? 'await ' : ''}${call}`
    if (to.target.isJob) return to.declare('service', made)
    const isLast = index === to.draft.candidate.owners.length - 1
    if (isLast && to.draft.form !== 'leader')
      to.guesses.add(
        isPerJob
          ? 'Each job creates its own lock object.'
          : 'All jobs of a process share one lock object.',
      )
    if (!isPerJob) return to.declare(isLast ? 'lock' : 'locks', made)
    const variable = to.unique('lock')
    this.job.push(`const ${variable} = ${made}`)
    return variable
  }

  private start(isPerJob: boolean): void {
    const { to, object } = this
    const { siblings, called } = to.draft.candidate
    if (object === undefined) return
    const others = (starts: readonly Member[]) => starts.filter(({ name }) => name !== called.name)
    const before = to.statements.length
    if (!this.isStarted) writeStarts(to, object, others(startsAmong(siblings)))
    const [creates] = others(startsAmong(siblings, CREATES_TABLE))
    if (creates !== undefined && to.choose('create its table', [false, true]))
      to.statements.push(`await ${object}.${creates.name}()`)
    if (isPerJob) this.job.push(...to.statements.splice(before))
  }
}

/** The function that locksim calls first, and the exports after it. */
export interface WrittenCalls {
  readonly entry: 'acquire' | 'withLock' | 'campaign'
  /** Its parameters after the name of the lock. */
  readonly parameters: readonly string[]
  readonly body: string
  readonly further: readonly string[]
  readonly call: string
  readonly releasing: string | undefined
}

export const writeCalls = (to: ModuleBuilder): WrittenCalls => {
  writeApplicationStart(to)
  const writer = new CallWriter(to)
  const { job, call, signals } = writer
  const { form, refusal, release, opensTransaction, handle, gaps } = to.draft
  const releasing =
    typeof release === 'object'
      ? writer.callOf(release.member, release.given, release.isOfValue ? 'value' : undefined)
      : undefined
  const written = (
    entry: WrittenCalls['entry'],
    parameters: string[],
    lines: readonly string[],
    further: string[] = [],
  ) => ({ entry, parameters, body: [...job, ...lines].join('\n'), further, call, releasing })
  const taking = `const value = await ${call}`
  const work = ['work«: (...given: unknown[]) => Promise<void>»']

  const isEnclosed = opensTransaction === true || handle?.kind === 'connection'
  if ((isEnclosed && to.enclosure !== undefined) || (handle !== undefined && release === 'none')) {
    const given = opensTransaction === true ? 'tx' : 'undefined'
    // Until the result is understood, the trial run gets it as well.
    const working =
      release === undefined
        ? `await work(${given}, value)`
        : `await work(${opensTransaction === true ? given : ''})`
    const isUsed = release === undefined || refusal !== undefined || releasing !== undefined
    const lines =
      form === 'wrapper'
        ? [`await ${call}`]
        : [
            isUsed ? taking : `await ${call}`,
            ...(refusal === undefined
              ? []
              : [`if (${refusal}) throw new Error('the lock is taken')`]),
            releasing === undefined
              ? working
              : `try {\n  ${working}\n} finally {\n  await ${releasing}\n}`,
          ]
    const body = [...job.splice(0), ...lines].join('\n')
    return written('withLock', work, [(isEnclosed && to.enclosure?.(body)) || body])
  }
  if (form === 'wrapper') return written('withLock', work, [`return ${call}`])
  const ending = ['release', `() => ${releasing ?? (gaps ? 'TODO' : 'undefined')}`] as const
  const exported = (name: string, method: string): string =>
    `export const ${name} = (held«: { ${method}(): unknown }») => held.${method}()`
  if (signals === undefined) {
    const test = refusal === undefined ? [] : [`if (${refusal}) return undefined`]
    return written(
      'acquire',
      [],
      [taking, ...test, `return ${objectLiteral([['value', 'value'], ending])}`],
      [exported('release', 'release')],
    )
  }
  to.guesses.add(`It reports who leads by the ${signals.by} ${signals.names.join(', ')}.`)
  const flag = signals.by === 'flag' ? [signals.flag] : []
  const reading = flag.map((one) => {
    const given = one.parameters.flatMap(({ name }) => to.passed.get(name) ?? [])
    return `isLeader: () => ${one.kind === 'function' ? writer.callOf(one, given) : writer.reach(one)},`
  })
  return written(
    'campaign',
    flag.length > 0 ? [] : ['elected«: () => void»', 'deposed«: () => void»'],
    [
      ...writer.listeners(),
      // The call may run its loop until the election is stopped.
      to.choose('wait for the start', [taking, `const value = ${call}`]),
      `return {\n${indent(['value,', ...reading, `${ending.join(': ')},`].join('\n'))}\n}`,
    ],
    [exported('resign', 'release'), ...flag.map(() => exported('isLeader', 'isLeader'))],
  )
}
