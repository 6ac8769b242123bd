/** Generates the page about the fields of a model and of a service, from their types. */

import { code, page } from '../../../docs/generate/markdown.ts'
import type { Declaration, Syntax } from '../../support/helpers/declarations.ts'
import { about, declared, fieldList, fieldsOf, signatureOf, sourceAt } from './fields.ts'

const LOCK = 'algorithms/algorithm.ts'
const PROTOCOL = 'algorithms/protocol.ts'
const PEERS = 'algorithms/peers.ts'
const SERVICE = 'sim/services/service.ts'

const fieldsIn = (path: string, type: string) => fieldsOf(declared(sourceAt(path), type))

const isOptional = ({ syntax }: Declaration): boolean => syntax['optional'] === true

/** Whether it is a function that returns an effect or a process. */
const needsYield = ({ file, syntax }: Declaration): boolean => {
  const result = ((syntax['init'] ?? syntax) as Syntax)['returnType'] as Syntax | null | undefined
  return result ? /^: (?:Effect|Process)\b/.test(file.codeOf(result)) : false
}

/** A field as its author writes it. */
const asWritten = (field: Declaration): string =>
  code(`${needsYield(field) ? '*' : ''}${signatureOf(field)}`)

const byNeed = (fields: readonly Declaration[]): readonly string[] => [
  'These fields are required:',
  fieldList(
    fields.filter((field) => !isOptional(field)),
    asWritten,
  ),
  'These are optional:',
  fieldList(fields.filter(isOptional), asWritten),
]

/** An object that a model writes. */
const written = (title: string, path: string, type: string): string =>
  `### ${title}\n\n${fieldList(fieldsIn(path, type), (field) => asWritten(field) + (isOptional(field) ? ' (optional)' : ''))}`

const calls = (fields: readonly Declaration[], prefix = ''): string =>
  fieldList(fields, (field) =>
    code(`${needsYield(field) ? 'yield* ' : ''}${prefix}${signatureOf(field)}`),
  )

const protocolSections = (): readonly string[] => {
  const protocol = declared(sourceAt(PROTOCOL), 'Protocol')
  const shared = fieldsIn(PROTOCOL, 'AlgorithmBase').map(({ name }) => name)
  return [
    '## Commit protocol',
    `${about(protocol)} The participants have [options](services.md#participant).`,
    `\`defineProtocol({ … })\` shares these fields with a [lock](#lock): ${shared.map(code).join(', ')}. It also requires these fields:`,
    fieldList(fieldsOf(protocol).slice(shared.length), asWritten),
    '### The coordinator',
    calls(fieldsIn(PROTOCOL, 'Coordinator'), 'me.'),
  ]
}

export const modelPage = (): string =>
  page(
    'Fields of a model',
    `A model is a lock that is written for the simulator. This page lists the fields of a model and of a service, and the functions that they can call.
For an introduction, read how to write [a model of a lock](../guides/write-a-model.md) or [a service](../guides/own-service.md).

Below, \`*\` marks a generator function. The argument \`parameters\` contains the values of the lock's parameters.`,
    [
      '## Lock',
      'A lock is defined with `defineAlgorithm({ … })`.',
      ...byNeed(fieldsIn(LOCK, 'Algorithm')),
      written('The result of `acquire`', LOCK, 'Grant'),
      written('The result of `acquire` for a read/write lock', LOCK, 'SharedGrant'),
      written('The result of `gives`', LOCK, 'Gives'),
      written('The result of `ttlParameter`', LOCK, 'TtlParameter'),
      written('The `doorway`', LOCK, 'Doorway'),
      written('A background process in `jobs`', LOCK, 'Job'),
      '## Effects',
      'An effect is something that a model asks the simulator to do with `yield*`, such as sleeping or reading a clock. Import the functions below from `locksim`. A request to a [service](services.md) is also an effect, and returns a `Reply`.',
      calls([...sourceAt('runs/api/library.ts').exports().values()].filter(needsYield)),
      '### The client',
      calls(fieldsIn(LOCK, 'Client'), 'me.'),
      '## Peers',
      'A lock [without servers](../guides/peers.md) is defined with `definePeers({ … })`. It needs a `name`. Like any other [lock](#lock), it may have `summary`, `sources`, `steps`, `useWhen`, `claims`, `parameters` and `accepts`. By default, it claims mutual exclusion, freedom from deadlock and freedom from starvation.',
      ...byNeed(fieldsIn(PEERS, 'PeerMachine')),
      '### The second argument of a handler',
      calls(fieldsIn(PEERS, 'Peer'), 'peer.'),
      ...protocolSections(),
      '## Service',
      'A service is defined with `defineService({ … })`.',
      ...byNeed(fieldsIn(SERVICE, 'Service')),
      written('The result of `disk`', SERVICE, 'Disk'),
      '### The argument of `create`',
      calls(fieldsIn(SERVICE, 'ServerConfig'), 'config.'),
      '### The outputs of `step`',
      calls(fieldsIn(SERVICE, 'Outbox'), 'out.'),
      '### The ports of `client`',
      calls(fieldsIn(SERVICE, 'Port'), 'port.'),
    ],
  )
