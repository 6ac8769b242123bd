/** Finds how a leader election tells its application that it leads: by callbacks, events or a flag. */

import { nameIn, nodesIn } from '../../../files/syntax-tree.ts'
import { dottedName } from '../source/declarations.ts'
import type { Member } from '../source/member-reader.ts'
import type { Candidate } from './draft.ts'
import { kindOf, withFields } from './parameter-kind.ts'

const DEPOSED =
  /follow|lost|lose|loss|demot|depos|revok|resign|step_?down|standby|releas|relinq|stop|not_?lead/i
const ELECTED = /lead|elect|promot|acquir|master|primary|gain/i
const FLAG =
  /^(?:(?:get)?(?:is|am|amI|has)(?:Current(?:ly)?|Active|Scheduler|Cluster)?)?(?:leader(?:ship|Now|Instance|Node)?|leading|master|primary)$/i

/** The function of the module to which a callback or an event of this name leads. */
export const listenerFor = (name: string): string | undefined => {
  if (/error|fail|renew/i.test(name)) return undefined
  if (/change/i.test(name)) return '(leads«: unknown») => (leads ? elected() : deposed())'
  return DEPOSED.test(name) ? 'deposed' : ELECTED.test(name) ? 'elected' : undefined
}

export type LeaderSignals =
  | { readonly by: 'callbacks' | 'events' | 'methods'; readonly names: readonly string[] }
  | { readonly by: 'flag'; readonly names: readonly string[]; readonly flag: Member }

const eventsIn = (members: readonly Member[]): readonly string[] =>
  members
    .flatMap(({ at }) => nodesIn(at?.node))
    .flatMap((node) =>
      node.type === 'CallExpression' && dottedName(node.callee)?.endsWith('.emit') === true
        ? nodesIn(node.arguments[0])
        : [],
    )
    .flatMap((node) => (node.type === 'StringLiteral' && nameIn(node)) || [])

/** All ways that report both an election and its end. */
export const leaderSignalsOf = ({
  owners,
  called,
  siblings,
}: Candidate): readonly LeaderSignals[] => {
  const callbacks = withFields([...owners, called].flatMap(({ parameters }) => parameters))
  const open = siblings.filter(({ isPublic }) => isPublic)
  const named = {
    callbacks: callbacks.filter((one) => kindOf(one) === 'function').map(({ name }) => name),
    events: eventsIn(siblings),
    methods: open
      .filter((one) => /^on[A-Z]/.test(one.name) && one.parameters.length === 1)
      .map(({ name }) => name),
  }
  const told = (['callbacks', 'events', 'methods'] as const).flatMap((by) => {
    const names = [...new Set(named[by])].filter((name) => listenerFor(name) !== undefined)
    const listeners = names.map(listenerFor).join()
    return listeners.includes('elected') && listeners.includes('deposed') ? { by, names } : []
  })
  const flags = open.filter(
    ({ name, at }) => FLAG.test(name) && !(at !== undefined && 'async' in at.node && at.node.async),
  )
  return [...told, ...flags.map((flag) => ({ by: 'flag' as const, names: [flag.name], flag }))]
}
