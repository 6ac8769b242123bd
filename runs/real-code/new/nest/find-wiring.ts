/** Chooses the imports and providers of a NestJS application that one service needs. Metadata says what each gives and needs. */

import { dirname } from 'node:path'
import { nameIn, nodesIn } from '../../../files/syntax-tree.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import type { ModuleDraft } from '../draft/draft.ts'
import { installedVersion } from '../../../user-code/modules/installed.ts'
import { RELEASE_NAME } from '../search/candidates.ts'
import type { Workbench } from '../search/workbench.ts'
import { flowOf } from '../source/callers.ts'
import { dottedName, propertiesIn } from '../source/declarations.ts'
import type { Located } from '../source/declarations.ts'
import { constructorParameters, isClassNode, lineageOf, wordsIn } from '../source/signatures.ts'
import { originsOf } from '../source/type-shape.ts'
import { dependencyAt } from './dependencies.ts'
import type { Need, TokenOffer } from './metadata.ts'
import { classNamedBy, entriesFrom, modulesIn } from './module-entries.ts'
import type { ModuleEntry, NestModule } from './module-entries.ts'
import { probeEntry } from './probe.ts'
import type { Stub, Wiring } from './write-wiring.ts'

const PROBES_MAX = 40
const PROBES_PER_TOKEN = 8
const DECLARATIONS_MAX = 6

const nameOf = ({ node }: Located): string | undefined =>
  'id' in node ? nameIn(node.id) : undefined
const calleeOf = ({ at: { node } }: ModuleEntry): string =>
  ('callee' in node && dottedName(node.callee)) || ''

/** The class of the project that an entry instantiates. */
const classOf = ({ plain, at }: ModuleEntry): Located | undefined => {
  const [, node] = propertiesIn(at.node).find(([name]) => name === 'useClass') ?? []
  return plain ?? (node && classNamedBy({ ...at, node }))
}

/** Whether a provider has a factory that creates this class. */
const constructs = ({ at, list }: ModuleEntry, made: Located): boolean =>
  list === 'providers' &&
  nodesIn(at.node).some(
    (node) =>
      node.type === 'NewExpression' &&
      classNamedBy({ ...at, node: node.callee })?.node === made.node,
  )

const origins = new WeakMap<Located['node'], ReturnType<typeof originsOf>>()

/** A large application has thousands of entries, and each is compared with every need. */
const knownOriginsOf = (at: Located): ReturnType<typeof originsOf> => {
  const found = origins.get(at.node) ?? ownWork(() => originsOf(at, DECLARATIONS_MAX))
  origins.set(at.node, found)
  return found
}

/** The names and packages in some code. They only order the entries that are loaded. */
const hintsIn = (at: Located): ReadonlySet<string> =>
  new Set([...wordsIn(at.node), ...knownOriginsOf(at).exports.map(({ from }) => from)])

export class WiringSearch {
  private readonly bench: Workbench
  private readonly offers = new Map<ModuleEntry, TokenOffer | undefined>()
  private readonly known = new Map<string, Wiring | undefined>()
  private modules: readonly NestModule[] | undefined

  constructor(bench: Workbench) {
    this.bench = bench
  }

  /** Undefined if the draft's class is no service of a module, or if `new` builds it just as well. */
  wiringFor(draft: ModuleDraft): Wiring | undefined {
    const { owners, called, siblings } = draft.candidate
    const [owner] = owners
    const { target } = this.bench
    if (owner?.kind !== 'class' || owner.at?.file === undefined) return undefined
    const releases = target.isJob ? [] : siblings.filter(({ name }) => RELEASE_NAME.test(name))
    const own = typeof draft.release === 'object' ? [draft.release.member] : []
    const members = [...new Set([owners[1] ?? called, ...releases, ...own].map(({ name }) => name))]
    const key = [owner.name, ...members].join()
    if (!this.known.has(key)) {
      const hasNest = installedVersion('@nestjs/core', dirname(target.module)) !== undefined
      this.modules ??= hasNest ? ownWork(() => modulesIn(flowOf(target))) : []
      this.known.set(key, this.search(draft, owner.at, members))
    }
    return this.known.get(key)
  }

  private offerOf(draft: ModuleDraft, entry: ModuleEntry): TokenOffer | undefined {
    if (!this.offers.has(entry) && this.offers.size < PROBES_MAX)
      this.offers.set(entry, probeEntry(this.bench, draft, entry))
    return this.offers.get(entry)
  }

  /** The entry that builds the service: a module with options, a provider that names it, or the class itself. */
  private entryFor(
    draft: ModuleDraft,
    service: Located,
  ): readonly [ModuleEntry, token: Located | undefined] | undefined {
    const name = nameOf(service) ?? ''
    const all = entriesFrom(this.modules ?? [], undefined)
    const isMentioned = ({ at }: ModuleEntry): boolean =>
      knownOriginsOf(at).files.includes(service.file) || wordsIn(at.node).includes(name)
    const has = (one: ModuleEntry): boolean => this.offerOf(draft, one)?.has.includes(name) === true
    const isDynamic = (one: ModuleEntry): boolean => {
      const made =
        'callee' in one.at.node &&
        one.list === 'imports' &&
        classNamedBy({ ...one.at, node: one.at.node.callee })
      return Boolean(made && wordsIn(made.node).includes(name))
    }
    const entry =
      ownWork(() => all.filter(isDynamic)).find(has) ??
      ownWork(() =>
        all.find((one) => classOf(one)?.node === service.node || constructs(one, service)),
      ) ??
      all
        .filter((one) => one.list === 'providers' && !one.plain && isMentioned(one))
        .slice(0, PROBES_PER_TOKEN)
        .find(has)
    const [, token] =
      entry?.list === 'providers'
        ? (propertiesIn(entry.at.node).find(([key]) => key === 'provide') ?? [])
        : []
    return entry && [entry, token && { ...entry.at, node: token }]
  }

  private provider(
    draft: ModuleDraft,
    { token }: Need,
    user: ModuleEntry,
    at: Located,
  ): ModuleEntry | undefined {
    const all = entriesFrom(this.modules ?? [], user.module)
    const hints = hintsIn(at)
    const likeness = (one: ModuleEntry): number =>
      [...hintsIn(one.at)].filter(
        (hint) => hint !== '@nestjs/common' && (hints.has(hint) || hint === token),
      ).length
    const gives = (one: ModuleEntry): boolean =>
      this.offerOf(draft, one)?.gives.includes(token) === true
    const others = all.filter((one) => one.plain === undefined && one !== user)
    // Of those that look alike, the order of the modules decides.
    const likely = others.filter((one) => likeness(one) > 0)
    const ordered = [...new Set([...likely, ...others])]
    const named = all.find(({ plain }) => plain !== undefined && nameOf(plain) === token)
    const fresh = new Set(
      ordered
        .filter((one) => !this.offers.has(one))
        .toSorted((one, other) => likeness(other) - likeness(one))
        .slice(0, PROBES_PER_TOKEN),
    )
    return named ?? ordered.filter((one) => this.offers.has(one) || fresh.has(one)).find(gives)
  }

  /** What a package expects once in the application: the options of a module, or all entities that it is to find. */
  private companionsOf(entry: ModuleEntry, { bare }: TokenOffer): readonly ModuleEntry[] {
    const all = entriesFrom(this.modules ?? [], entry.module)
    const [module] = calleeOf(entry).split('.')
    return [
      ...bare.flatMap(
        (name) => all.find((one) => calleeOf(one).startsWith(`${name}.forRoot`)) ?? [],
      ),
      ...(hintsIn(entry.at).has('autoLoadEntities')
        ? all.filter((one) => calleeOf(one) === `${module}.forFeature`)
        : []),
    ]
  }

  private search(
    draft: ModuleDraft,
    service: Located,
    members: readonly string[],
  ): Wiring | undefined {
    const [first, token] = (this.modules?.length && this.entryFor(draft, service)) || []
    if (first === undefined) return undefined
    const used = new Map<ModuleEntry, ReadonlySet<string>>()
    const stubs = new Map<string, Stub>()
    const open: (readonly [ModuleEntry, readonly string[]])[] = [[first, members]]
    let isShared = false
    for (const [entry, added] of open) {
      const before = used.get(entry)
      if (before !== undefined && added.every((name) => before.has(name))) continue
      const reached = [...new Set([...(before ?? []), ...added])]
      // Dependencies stay behind their users, because the hooks run in the reverse order.
      used.delete(entry)
      used.set(entry, new Set(reached))
      const offer = this.offerOf(draft, entry)
      const ofClass = classOf(entry)
      // Without `emitDecoratorMetadata`, the application is not built as its source says.
      const isBlind =
        ofClass &&
        offer?.needs.length === 0 &&
        constructorParameters(lineageOf(ofClass)).some(
          ({ isOptional, type }) => !isOptional && !wordsIn(type?.node).includes('ModuleRef'),
        )
      if (offer === undefined || isBlind) return undefined
      open.push(...this.companionsOf(entry, offer).map((one) => [one, []] as const))
      for (const need of offer.needs) {
        const dependency =
          isClassNode(ofClass?.node) && need.place !== undefined
            ? dependencyAt(this.bench.target, ofClass, reached, need.place)
            : undefined
        const text = need.token.startsWith('"')
          ? (JSON.parse(need.token) as string)
          : dependency?.token
        const mayStub = dependency !== undefined && text !== undefined
        const found =
          mayStub && !dependency.isNeeded
            ? undefined
            : this.provider(draft, need, entry, dependency?.at ?? entry.at)
        isShared ||= entry.list === 'imports' && found !== undefined
        if (found !== undefined) open.push([found, dependency?.parameter.use.members('read') ?? []])
        else if (need.isOptional) continue
        else if (mayStub) stubs.set(need.token, { ...dependency, token: text })
        else return undefined
      }
    }
    const entries = [...used.keys()].toReversed()
    if (entries.every(({ plain }) => plain !== undefined)) return undefined
    const given = new Set(entries.flatMap((one) => this.offers.get(one)?.gives ?? []))
    return {
      entries,
      token,
      isShared,
      stubs: [...stubs].flatMap(([name, stub]) => (given.has(name) ? [] : stub)),
    }
  }
}
