/** The tree of systematic runs: a child is its parent plus one move at a later site of the parent's trace. Runs are pure, so the move hits. */

import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { jobMoves } from '../moves/background-moves.ts'
import { endMoves } from '../moves/end-moves.ts'
import { holdMoves } from '../moves/hold-moves.ts'
import { applied, inject, leaf } from '../moves/move.ts'
import type { Move } from '../moves/move.ts'
import { requestMoves } from '../moves/request-moves.ts'
import type { SearchRoot, WorkloadSearch } from '../roots/root.ts'
import type { Scene } from '../scene.ts'
import { firstOfEach, firstSites, ORDER, orderOf, phaseOf, repeatedSites } from './first-level.ts'
import type { NamedSite } from './first-level.ts'
import { RANKS_PER_NAME } from './frontier.ts'
import type { OfferedRun } from './frontier.ts'
import type { FixedRun, RunExaminer } from './fixed-run.ts'
import { historyOf, namesOfEnd, namesOfHold, namesOfJob, namesOfRequest, sitesOf } from './sites.ts'
import type { Sites } from './sites.ts'

interface TreeNode {
  readonly root: SearchRoot
  readonly scene: Scene
  /** Its moves, and the time of the site of the last one. */
  readonly path: readonly Move[]
  readonly sinceMs: number
}

const DEPTH_MAX = 4
/** The name of a request that has the kind of the one before it. */
const PAIR_LEVEL = 2
/** Each client costs a process. */
const CLIENTS_MAX = 6
/** A hold-up is more likely to do harm if it ends at a request that is only sent after a fault. */
const COST_OF_USUAL_END = 4

export class SearchTree {
  private readonly search: WorkloadSearch
  private readonly examiner: RunExaminer
  private readonly histories = new Set<string>()
  private readonly seenNames = new Set<string>()
  /** The kinds of requests that are sent without a fault. */
  private readonly usualKinds = new Set<string>()
  private readonly firstLevel: { readonly offer: OfferedRun; readonly order: number }[] = []

  constructor(search: WorkloadSearch, examiner: RunExaminer) {
    this.search = search
    this.examiner = examiner
  }

  /** Runs the roots, and offers their children and these further runs, which have none. */
  plant(further: readonly FixedRun[]): void {
    const { examiner, firstLevel } = this
    for (const root of this.search.roots) this.playRoot(root)
    for (const run of further.filter(({ plan }) => examiner.allows(plan))) {
      const play = (): void => void examiner.play({ ...run, isLeaf: true }, 'facts')
      firstLevel.push({
        order: ORDER.timeline,
        offer: { move: 'timeline', names: [''], rank: 0, play },
      })
    }
    for (const { offer } of firstLevel.sort((one, other) => one.order - other.order))
      examiner.frontier.offer(offer)
  }

  private playRoot(root: SearchRoot): void {
    const node = { root, scene: root.scene, path: [], sinceMs: -1 }
    const fixed = this.runOf(node, 0)
    const run = fixed && this.trace({ ...fixed, situation: { root: root.name } })
    if (run === undefined) return
    if (root.first !== undefined)
      this.expandRoot(
        node,
        sitesOf(run, root.scene, this.search.turnAt),
        this.examiner.goesDeeper && !run.showsDefect,
      )
    const larger = root.larger?.(run)
    if (larger !== undefined) this.playRoot(larger)
  }

  /** Undefined if the command rules it out. */
  private runOf({ root, scene, path }: TreeNode, rank: number): FixedRun | undefined {
    const plan = this.search.planOf(scene)
    const { seeks, testsWakeUp } = path.at(-1) ?? {}
    const run = {
      plan,
      rank,
      depth: path.length,
      seeks,
      testsWakeUp,
      only: path.find((move) => move.only)?.only,
    }
    if (this.examiner.allows(plan)) return run
    const isOnlyState =
      root.isState === true && rank === 0 && path.every(({ name }) => name === 'long')
    return isOnlyState ? { ...run, only: 'safety' } : undefined
  }

  private trace(run: FixedRun) {
    const countsSteps = this.search.atRequest !== undefined
    return this.examiner.play(run, 'requests', { countsSteps })
  }

  private offerOf(parent: TreeNode, site: NamedSite, move: Move, rank: number): OfferedRun {
    const play = (at: number): void => this.playChild(parent, site, move, at)
    return { move: `${move.name} ${move.variant}`, names: site.names, rank, play }
  }

  private playChild(parent: TreeNode, site: NamedSite, move: Move, rank: number): void {
    const { examiner } = this
    const scene = applied(parent.scene, move)
    const node = { root: parent.root, scene, path: [...parent.path, move], sinceMs: site.atMs }
    const run = this.runOf(node, rank)
    if (run === undefined) return
    const situation =
      rank === 0
        ? {
            root: node.root.name,
            move: { name: move.name, variant: move.variant, phase: phaseOf(site) },
          }
        : undefined
    const fixed = { ...run, situation }
    const [kind = ''] = site.names
    if (site.kind !== 'hold' && site.kind !== 'end' && site.kind !== 'job')
      examiner.kinds.set(kind, this.usualKinds.has(kind))
    const isLeaf =
      move.isLeaf === true || node.path.length === DEPTH_MAX || scene.scripts.length >= CLIENTS_MAX
    if (isLeaf || !examiner.goesDeeper)
      return void examiner.play({ ...fixed, isLeaf: true }, 'facts')
    const traced = this.trace(fixed)
    // The children of a defect would show it again.
    if (traced === undefined || traced.showsDefect || traced.result.why === 'event-budget') return
    const sites = sitesOf(traced, scene, this.search.turnAt)
    const offerChildren = (): void => {
      if (!examiner.goesDeeper) return
      this.shorten(parent, site, move, sites)
      const history = `${node.root.name} ${historyOf(sites)}`
      if (this.histories.size < this.histories.add(history).size) this.expand(node, sites)
    }
    // The first level often ends the search, so the children of its runs are worked out after it.
    if (rank > 0) offerChildren()
    else examiner.frontier.offer({ move: 'children', names: [''], rank, play: offerChildren })
  }

  /** Lets a hold-up end right after the first timeout of an attempt, after a grant, and within each call before each kind of request. That hits narrow windows. */
  private shorten(
    parent: TreeNode,
    site: NamedSite,
    { holdUp, ...move }: Move,
    sites: Sites,
  ): void {
    if (holdUp === undefined) return
    const { fromMs, forMs } = holdUp
    const { left, requests = [] } =
      sites.attempts.find(({ name }) => name === site.attempt?.name) ?? {}
    const timeoutMs = Math.min(
      ...[left, requests.find(({ atMs }) => atMs > site.atMs)].map((one) => one?.atMs ?? Infinity),
    )
    const ends = [
      ...(site.kind === 'acquire'
        ? [{ kind: 'timeout', atMs: timeoutMs + RACE_MS / 8, isUsual: false }]
        : []),
      ...sites.requests.flatMap(({ kind, atMs, previous }) =>
        previous === undefined || previous.kind === kind
          ? []
          : { kind, atMs: atMs - 0.5, isUsual: this.usualKinds.has(kind) },
      ),
      ...sites.holds.map(({ enteredMs, who }) => ({
        kind: `grant ${who === site.attempt?.who}`,
        atMs: enteredMs + RACE_MS / 8,
        isUsual: true,
      })),
    ].filter(({ atMs }) => atMs > fromMs + 1 && atMs < fromMs + forMs)
    for (const { kind, atMs, isUsual } of firstOfEach(ends, (end) => end.kind)) {
      const shorter = {
        ...move,
        variant: kind,
        edits: [...move.edits, inject(holdUp.faults(atMs - fromMs))],
      }
      const rank =
        1 + parent.path.length + Math.min(1, move.cost) + (isUsual ? COST_OF_USUAL_END : 0)
      this.examiner.frontier.offer(this.offerOf(parent, site, shorter, rank))
    }
  }

  private namedSites({ root, scene, path, sinceMs }: TreeNode, sites: Sites): readonly NamedSite[] {
    const { search } = this
    const parent = { ...search, scene, sites }
    const origin = `${root.name} ${path.at(-1)?.name}`
    const possible = (moves: readonly Move[]) =>
      moves.filter(({ name }) => search.without?.includes(name) !== true)
    const all: readonly NamedSite[] = [
      ...sites.holds.map((hold): NamedSite => ({
        kind: 'hold',
        attempt: hold,
        atMs: hold.enteredMs,
        names: namesOfHold(hold, sites, origin),
        moves: () =>
          possible([...holdMoves(hold, parent), ...(search.atHold?.(hold, parent) ?? [])]),
      })),
      ...sites.attempts.map((attempt): NamedSite => ({
        kind: 'end',
        attempt,
        atMs: attempt.left?.atMs ?? attempt.askedMs,
        names: namesOfEnd(attempt, origin),
        moves: () => possible([...endMoves(attempt, parent)]),
      })),
      ...sites.requests.map((site): NamedSite => ({
        kind: site.phase,
        attempt: site.attempt,
        atMs: site.atMs,
        names: namesOfRequest(site, origin),
        moves: () =>
          possible([...requestMoves(site, parent), ...(search.atRequest?.(site, parent) ?? [])]),
      })),
      ...(path.length > 0 || root.first?.job === undefined ? [] : sites.ofJobs).map(
        (request): NamedSite => ({
          kind: 'job',
          atMs: request.atMs,
          names: namesOfJob(request, origin),
          moves: () => [...jobMoves(request, parent)],
        }),
      ),
    ]
    return all.filter(({ atMs }) => atMs > sinceMs)
  }

  /** Puts the moves of the first level in line, and offers the others. */
  private expandRoot(node: TreeNode, sites: Sites, goesDeeper: boolean): void {
    const { root, scene } = node
    if (scene.faults === undefined) for (const { kind } of sites.requests) this.usualKinds.add(kind)
    const named = this.namedSites(node, sites)
    // A race falls between two requests, so each pair of kinds gets one.
    const [ofKinds, ofPairs] = [firstSites(named, root, 0), firstSites(named, root, PAIR_LEVEL)]
    const repeated = root.repeated === undefined ? [] : repeatedSites(named, root)
    for (const site of named) {
      const wanted = root.first?.[site.kind] ?? []
      const isNew = goesDeeper && this.noveltyOf(site) >= 0
      const hasMoves = isNew || [ofPairs, ofKinds, repeated].some((some) => some.includes(site))
      for (const move of hasMoves ? site.moves() : []) {
        const isFirst =
          (move.name === 'race' ? ofPairs : ofKinds).includes(site) &&
          (wanted === 'all' || wanted.includes(move.name))
        const isRepeated = repeated.includes(site) && root.repeated?.includes(move.name) === true
        if (isFirst || isRepeated) {
          const offer = this.offerOf(node, site, isFirst ? move : leaf(move), 0)
          this.firstLevel.push({ offer, order: isFirst ? orderOf(move, scene) : ORDER.last })
        } else if (isNew)
          this.examiner.frontier.offer(this.offerOf(node, site, move, 1 + move.cost))
      }
    }
  }

  private expand(node: TreeNode, sites: Sites): void {
    const { frontier } = this.examiner
    const depth = node.path.length
    for (const site of this.namedSites(node, sites)) {
      const level = this.noveltyOf(site)
      const play = (): void => {
        for (const move of site.moves())
          frontier.offer(this.offerOf(node, site, move, depth + move.cost))
      }
      // Most sites are new only by a fine name. Their moves are worked out when the search gets that far.
      if (level > PAIR_LEVEL)
        frontier.offer({
          move: 'all',
          names: site.names.slice(-1),
          rank: depth + RANKS_PER_NAME * level,
          play,
        })
      else if (level >= 0) play()
    }
  }

  /** The index of the first name of a site that no site before it had; -1 if there is none. */
  private noveltyOf({ names }: NamedSite): number {
    const level = names.findIndex((name) => !this.seenNames.has(name))
    for (const name of names) this.seenNames.add(name)
    return level
  }
}
