/** Generates the pages about the clients of the services, from the types in the sources and their doc comments. */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { services } from '#sim'
import { syntaxOf } from '../../../sim/services/redis/syntax.ts'
import { cell, code, page, sentence, table } from '../../../docs/generate/markdown.ts'
import { childrenOf, SourceFile } from '../../support/helpers/declarations.ts'
import type { Declaration, Doc, Syntax } from '../../support/helpers/declarations.ts'
import { ROOT, sourceAt } from './fields.ts'
import { redisCommandsSection } from './redis-commands.ts'

/** A method or field of a client, as a page shows it. */
interface Member {
  readonly name: string
  readonly doc: Doc | undefined
  /** The file that has its parameters and its type. */
  readonly file: SourceFile
  /** Its parameters; undefined for a field. */
  readonly parameters: readonly Syntax[] | undefined
  /** The line that defines a Redis command, in place of its parameters. */
  readonly line?: string
  /** Its declared type, if there is one: of a method, what it returns. */
  readonly type: Syntax | undefined
  /** `reply`: asks a server. `effect`: needs `yield*`, too, and returns something else. */
  readonly kind: 'reply' | 'effect' | 'plain'
}

const annotation = (syntax: Syntax | undefined | null): Syntax | undefined =>
  syntax?.type === 'TSTypeAnnotation' ? (syntax['typeAnnotation'] as Syntax) : (syntax ?? undefined)

/** The name of a type reference, and its arguments. */
const reference = (
  type: Syntax | undefined,
): { readonly name: string; readonly of: readonly Syntax[] } | undefined => {
  if (type?.type !== 'TSTypeReference') return undefined
  const { name } = type['typeName'] as { readonly name: string }
  const of = (type['typeArguments'] as { readonly params: readonly Syntax[] } | null)?.params ?? []
  return { name, of }
}

/** What a method returns after `yield*`, without `Process`, `Effect` and `Reply`. */
const answerOf = (file: SourceFile, result: Syntax | undefined): Pick<Member, 'type' | 'kind'> => {
  const asked = reference(result)
  if (asked?.name !== 'Process' && asked?.name !== 'Effect') return { type: result, kind: 'plain' }
  const [answer] = asked.of
  const reply = reference(answer)
  if (reply?.name === 'Reply') return { type: reply.of[0], kind: 'reply' }
  const alias = reply === undefined ? undefined : file.find(reply.name)?.syntax
  const named = reference(alias?.['typeAnnotation'] as Syntax | undefined)
  return named?.name === 'Reply'
    ? { type: named.of[0], kind: 'reply' }
    : { type: answer, kind: 'effect' }
}

const nameOf = (syntax: Syntax): string => {
  const key = syntax['key'] as { readonly name?: string; readonly value?: string }
  return key.name ?? key.value ?? ''
}

const memberOf = (file: SourceFile, syntax: Syntax): Member => {
  const base = { name: nameOf(syntax), doc: file.docOf(syntax), file }
  const method = (syntax.type === 'MethodDefinition' ? syntax['value'] : syntax) as Syntax
  if (syntax.type !== 'TSPropertySignature' && syntax['kind'] !== 'get') {
    const result = annotation(method['returnType'] as Syntax)
    return { ...base, parameters: method['params'] as Syntax[], ...answerOf(file, result) }
  }
  const type = annotation((method['typeAnnotation'] ?? method['returnType']) as Syntax)
  if (type?.type === 'TSFunctionType') {
    const result = annotation(type['returnType'] as Syntax)
    return { ...base, parameters: type['params'] as Syntax[], type: result, kind: 'plain' }
  }
  if (type?.type === 'TSTypeQuery') {
    const found = file.find((type['exprName'] as { readonly name: string }).name)
    const made = found?.syntax['init'] as Syntax
    const result = annotation(made['returnType'] as Syntax)
    const parameters = made['params'] as Syntax[]
    return { ...base, file: found?.file ?? file, parameters, type: result, kind: 'plain' }
  }
  return { ...base, parameters: undefined, type, kind: 'plain' }
}

/** The entries of an object such as the registry of Redis commands. */
const entriesOf = ({ file, syntax }: Declaration): readonly (readonly [SourceFile, Syntax])[] => {
  let value = syntax['init'] as Syntax
  while (value.type !== 'ObjectExpression') value = value['expression'] as Syntax
  return (value['properties'] as readonly Syntax[]).flatMap((each) => {
    if (each.type !== 'SpreadElement') return [[file, each] as const]
    const spread = file.find((each['argument'] as { readonly name: string }).name)
    return spread === undefined ? [] : entriesOf(spread)
  })
}

/** The object behind `keyof typeof object`, if the type has this form. */
const keyedBy = (file: SourceFile, type: Syntax | undefined): Declaration | undefined => {
  if (type?.type !== 'TSTypeOperator' || type['operator'] !== 'keyof') return undefined
  const query = type['typeAnnotation'] as Syntax
  if (query.type !== 'TSTypeQuery') return undefined
  return file.find((query['exprName'] as { readonly name: string }).name)
}

/** The methods that a client has for each entry of a registry of commands: their parameters are those of its line, or of its first function. */
const commandsOf = ({ file, syntax }: Declaration): readonly Member[] => {
  const mapped = syntax['typeAnnotation'] as Syntax | undefined
  const registry = mapped?.type === 'TSMappedType' && keyedBy(file, mapped['constraint'] as Syntax)
  if (!registry) return []
  return entriesOf(registry)
    .filter(([, entry]) => !nameOf(entry).includes('-'))
    .map(([home, entry]) => {
      const [ask] = (entry['value'] as Syntax)['arguments'] as readonly Syntax[]
      return {
        name: nameOf(entry),
        doc: home.docOf(entry),
        file: home,
        ...(ask?.type === 'Literal'
          ? { parameters: [], line: ask['value'] as string }
          : { parameters: ask?.['params'] as readonly Syntax[] }),
        type: undefined,
        kind: 'reply',
      }
    })
}

/** The methods and fields of an interface or class, with those that it inherits; none for other types. */
const membersOf = ({ file, syntax }: Declaration): readonly Member[] => {
  if (syntax.type !== 'TSInterfaceDeclaration' && syntax.type !== 'ClassDeclaration') return []
  const { body } = syntax['body'] as { readonly body: readonly Syntax[] }
  const own = body
    .filter((each) => each['accessibility'] !== 'private' && each['kind'] !== 'constructor')
    .map((each) => memberOf(file, each))
  const parents = ((syntax['extends'] as readonly Syntax[] | undefined) ?? []).flatMap((each) => {
    const parent = file.find((each['expression'] as { readonly name: string }).name)
    return parent === undefined ? [] : [...membersOf(parent), ...commandsOf(parent)]
  })
  return [...own, ...parents]
}

const hasMethods = (declaration: Declaration): boolean =>
  membersOf(declaration).some(({ parameters }) => parameters !== undefined)

/** The types of the services that a part of the source names. */
const namedIn = (file: SourceFile, syntax: Syntax): readonly Declaration[] => {
  const { name } = reference(syntax) ?? {}
  const parent =
    syntax.type === 'TSInterfaceHeritage' ? (syntax['expression'] as { name: string }).name : name
  const found = parent === undefined ? undefined : file.find(parent)
  const isOurs = found !== undefined && /sim.services.(?!service\.ts)/.test(found.file.path)
  return [...(isOurs ? [found] : []), ...childrenOf(syntax).flatMap((each) => namedIn(file, each))]
}

/** The types that a member shows: of its parameters, and of what it returns. */
const shownBy = ({ file, parameters = [], type }: Member): readonly Declaration[] =>
  [...parameters, ...(type === undefined ? [] : [type])].flatMap((each) => namedIn(file, each))

/** All types that can be reached from one: those with methods, and plain data. */
const reachedFrom = (
  root: Declaration,
): { readonly clients: readonly Declaration[]; readonly data: readonly Declaration[] } => {
  const seen = new Map<Syntax, Declaration>()
  const visit = (declaration: Declaration): void => {
    if (seen.has(declaration.syntax)) return
    seen.set(declaration.syntax, declaration)
    const next = hasMethods(declaration)
      ? membersOf(declaration).flatMap(shownBy)
      : childrenOf(declaration.syntax).flatMap((each) => namedIn(declaration.file, each))
    for (const each of next) visit(each)
  }
  visit(root)
  const isClient = (each: Declaration): boolean => each === root || hasMethods(each)
  const all = [...seen.values()]
  return { clients: all.filter(isClient), data: all.filter((each) => !isClient(each)) }
}

/** A parameter as a caller reads it. The type `string` is left out. */
const parameterText = (file: SourceFile, written: Syntax): string => {
  if (written.type === 'AssignmentPattern') {
    const [left, right] = [written['left'], written['right']] as [Syntax, Syntax]
    const isNumber = left['typeAnnotation'] === null && right.type === 'Literal'
    return parameterText(file, { ...left, optional: true }) + (isNumber ? ': number' : '')
  }
  const isRest = written.type === 'RestElement'
  const { name } = (isRest ? written['argument'] : written) as { readonly name: string }
  const type = annotation(written['typeAnnotation'] as Syntax)
  const shown = type === undefined ? '' : file.codeOf(type)
  const isPlain = shown === '' || shown === (isRest ? 'string[]' : 'string')
  const start = `${isRest ? '...' : ''}${name}${written['optional'] === true ? '?' : ''}`
  return isPlain ? start : `${start}: ${shown}`
}

const fieldTexts = (line: string): readonly string[] =>
  syntaxOf(line).fields.map(
    ({ name, kind }) => ({ text: name, whole: `${name}: number`, list: `...${name}` })[kind],
  )

const callOf = (receiver: string, { name, kind, parameters, line, file }: Member): string => {
  const shown = (
    line === undefined ? parameters?.map((each) => parameterText(file, each)) : fieldTexts(line)
  )?.join(', ')
  const call = `${receiver}.${name}${shown === undefined ? '' : `(${shown})`}`
  return code(kind === 'plain' ? call : `yield* ${call}`)
}

/** What a member returns: the words of its comment, and the types that the page explains. */
const returnsOf = ({ doc, file, type, kind }: Member): string => {
  if (type === undefined || type.type === 'TSVoidKeyword') return doc?.returns ?? ''
  if (doc === undefined || doc.returns === '') return code(file.codeOf(type))
  const named = [...new Set(namedIn(file, type).map(({ name }) => code(name)))].join(', ')
  return named === '' || kind === 'plain' ? doc.returns : `${doc.returns} (${named})`
}

const rowOf = (receiver: string, member: Member): readonly string[] => {
  const { doc, file, name } = member
  if (doc === undefined) throw new Error(`${file.path}: ${name} has no doc comment`)
  return [callOf(receiver, member), sentence(doc.text), returnsOf(member)].map(cell)
}

const rowsOf = (
  head: readonly [string, string, string],
  receiver: string,
  members: readonly Member[],
): readonly string[] =>
  members.length === 0
    ? []
    : [
        table(
          head,
          members.map((each) => rowOf(receiver, each)),
        ),
      ]

/** The variable in the examples of a type: `connection` for SqlConnection. */
const receiverOf = (service: string, { name }: Declaration, root: Declaration): string => {
  if (name === root.name) return service
  const field = membersOf(root).find(
    ({ parameters, type }) => parameters === undefined && reference(type)?.name === name,
  )
  return field?.name ?? (/[A-Z][a-z]+$/.exec(name)?.[0] ?? name).toLowerCase()
}

const clientSection = (service: string, client: Declaration, root: Declaration): string => {
  const receiver = receiverOf(service, client, root)
  const members = membersOf(client)
  const about = client.file.docOf(client.syntax)?.text ?? ''
  const named =
    client === root ? code(`me.services.${service}`) : `an object of the type ${code(client.name)}`
  return [
    `## ${client.name}`,
    `${sentence(about)} Below, \`${receiver}\` stands for ${named}.`,
    ...rowsOf(
      ['request', 'what it does', '`reply.value`'],
      receiver,
      members.filter(({ kind }) => kind === 'reply'),
    ),
    ...rowsOf(
      ['without a reply', 'what it does', 'returns'],
      receiver,
      members.filter(({ kind }) => kind !== 'reply'),
    ),
  ].join('\n\n')
}

/** The name under which `locksim` exports a type of a service, if it does. */
const exportedName = ({ syntax }: Declaration): string | undefined => {
  const { exported } = sourceAt('runs/api/library.ts')
  for (const [name, found] of sourceAt('sim/services/index.ts').exports()) {
    if (found.syntax === syntax && exported.has(name)) return name
  }
  return undefined
}

/** A type as its source has it, with its comments. */
const typeText = (declaration: Declaration): string => {
  const { name, file, syntax } = declaration
  const exported = exportedName(declaration)
  const said = file.docOf(syntax)?.text
  const about = exported === undefined ? said : `${said} Exported as ${exported}.`
  const comment = about === undefined ? '' : `/** ${about} */\n`
  const keyed = keyedBy(file, syntax['typeAnnotation'] as Syntax | undefined)
  if (keyed === undefined) {
    return comment + file.text.slice(syntax.start, syntax.end).replaceAll('readonly ', '')
  }
  const names = entriesOf(keyed).map(([home, entry]) => {
    const text = home.docOf(entry)?.text
    return `${text === undefined ? '' : `  /** ${text} */\n`}  | '${nameOf(entry)}'`
  })
  return `${comment}type ${name} =\n${names.join('\n')}`
}

const dataSection = (data: readonly Declaration[]): readonly string[] =>
  data.length === 0
    ? []
    : [['## Types', `\`\`\`ts\n${data.map(typeText).join('\n\n')}\n\`\`\``].join('\n\n')]

/** The files that can declare the client and the view of a service. */
const filesOf = (service: string): readonly SourceFile[] =>
  [`${service}/client.ts`, `${service}/view.ts`, `${service}/${service}.ts`, `${service}.ts`]
    .map((file) => join(ROOT, 'sim/services', file))
    .filter((path) => existsSync(path))
    .map((path) => SourceFile.at(path))

/** The type of a service with this name, such as `RedisView`, in whatever case it is written. */
const typeNamed = (service: string, kind: string): Declaration | undefined => {
  for (const file of filesOf(service)) {
    const name = new RegExp(`interface (${service}${kind})\\b`, 'i').exec(file.text)?.[1]
    if (name !== undefined) return file.find(name)
  }
  return undefined
}

/** The functions for `holders` that belong to a service, such as `redisOwners`. */
const holdersSection = (service: string): string => {
  const rules = [...sourceAt('algorithms/holders.ts').exports()].filter(([name]) =>
    name.startsWith(service),
  )
  const rows = rules.map(([name, { file, syntax }]) => {
    const [, ...others] = (syntax['init'] as Syntax)['params'] as readonly Syntax[]
    const shown = [service, ...others.map((each) => parameterText(file, each))].join(', ')
    return [code(`${name}(${shown})`), sentence(file.docOf(syntax)?.text ?? '')].map(cell)
  })
  return rows.length === 0
    ? ''
    : table(['for `holders`, from `locksim`', 'who holds the lock'], rows)
}

const viewSection = (service: string, view: Declaration): string =>
  [
    '## Data of the servers',
    `\`holders\` and \`doorway.waiting\` receive a list of servers. For each server, \`node\` is its name, \`up\` is false while it is
down, and \`data\` is described below. ${sentence(view.file.docOf(view.syntax)?.text ?? '')}`,
    holdersSection(service),
    table(
      ['data', 'what it is', 'type'],
      membersOf(view).map((each) => rowOf('data', each)),
    ),
  ]
    .filter((part) => part !== '')
    .join('\n\n')

const servicePage = (service: string, summary: string): string => {
  const root = typeNamed(service, 'Clients') ?? typeNamed(service, 'Client')
  const view = typeNamed(service, 'View')
  if (root === undefined || view === undefined) {
    throw new Error(`${service} needs an exported interface for its client, and one for its view`)
  }
  const { clients, data } = reachedFrom(root)
  const seen = reachedFrom(view).data.filter(
    ({ syntax }) => !data.some((each) => each.syntax === syntax),
  )
  return page(
    `The ${service} client for models`,
    `${sentence(summary)} You can configure the servers with [options](../services.md#${service}).

This page lists the requests that a model of a lock can send to this service. The guide to models explains
[replies, timeouts and connections](../../guides/write-a-model.md#replies). Functions that need no service, such as \`sleep\`, \`spawn\` and \`receive\`, are listed under
[effects](../model.md#effects).

Below, a parameter without a type is a string. To annotate your own functions, import the client types from \`locksim\`. For example,
\`ServiceClients['${service}']\` is the type of \`me.services.${service}\`.`,
    [
      ...clients.map((each) => clientSection(service, each, root)),
      ...(service === 'redis' ? [redisCommandsSection()] : []),
      viewSection(service, view),
      ...dataSection([...data, ...seen]),
    ],
  )
}

/** The services that a lock can need. The protected store is not one of them. */
export const neededServices = Object.values(services).filter(({ name }) => name !== 'store')

/** A page for each of them, by its file name. */
export const servicePages = (): ReadonlyMap<string, string> =>
  new Map(
    neededServices.map(({ name, summary }) => [`services/${name}.md`, servicePage(name, summary)]),
  )
