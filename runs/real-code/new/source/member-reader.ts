/** Lists the functions of a loaded value, each with its source. Only the source has types and `private`. */

import type { Node } from '@babel/types'
import { readCode } from '../../../files/read-text.ts'
import { nameIn, nodesIn, parseFile, parseSource } from '../../../files/syntax-tree.ts'
import { dottedName, exportedBy } from './declarations.ts'
import type { Located } from './declarations.ts'
import {
  constructorParameters,
  isClassNode,
  isFunctionNode,
  membersOfClass,
  parametersOf,
  valueIn,
} from './signatures.ts'
import type { Parameter } from './signatures.ts'

/** An export, or a member of an object. A value that is itself a function has the name ''. */
export interface Member {
  readonly name: string
  readonly kind: 'function' | 'class' | 'value'
  readonly isPublic: boolean
  readonly at?: Located | undefined
  readonly parameters: readonly Parameter[]
}

type Loaded = ((...given: never[]) => unknown) & { readonly prototype?: object }

const MEMBERS_MAX = 200

const textOf = (value: Loaded): string => Function.prototype.toString.call(value)

const isLoadedClass = (value: Loaded): boolean =>
  textOf(value).startsWith('class') || Object.getOwnPropertyNames(value.prototype ?? {}).length > 1

/** A stub answers every question with itself. */
const isStub = (value: unknown): boolean =>
  typeof value === 'function' && typeof value.name !== 'string'

const isCode = (node: Node | undefined): boolean => isFunctionNode(node) || isClassNode(node)

/** The compiled source of a function, a method or a class. */
const compiledSource = (value: Loaded): Located | undefined => {
  const text = textOf(value)
  const node = nodesIn(parseSource(`(${text})`, '.js') ?? parseSource(`({${text}})`, '.js')).find(
    isCode,
  )
  return node && { node, file: undefined }
}

/** The functions and classes in some code that have a name, at any depth. */
export const namedCodeIn = (root: Node | undefined): readonly (readonly [string, Node])[] =>
  nodesIn(root).flatMap((node) => {
    const isAssigned = node.type === 'AssignmentExpression'
    const label = isAssigned ? node.left : 'key' in node ? node.key : 'id' in node ? node.id : null
    const name = label && (nameIn(label) ?? dottedName(label)?.split('.').at(-1))
    const value = isAssigned ? node.right : valueIn(node)
    return name && isCode(value) ? [[name, value] as const] : []
  })

export const functionAt = (
  name: string,
  at: Located | undefined,
  isPublic = !name.startsWith('_'),
): Member => ({
  name,
  kind: 'function',
  isPublic,
  at,
  parameters: at === undefined ? [] : parametersOf(at),
})

/** An object and its prototypes, without those that the language and Node provide. */
const prototypesOf = (value: object | null): readonly object[] =>
  value === null ||
  Object.hasOwn(value, 'isPrototypeOf') ||
  Object.hasOwn(value, 'setMaxListeners') ||
  Object.hasOwn(value, Symbol.hasInstance)
    ? []
    : [value, ...prototypesOf(Object.getPrototypeOf(value) as object | null)]

/** The members that a class declares, for its instances or for itself. */
export const declaredMembers = ({ node, file }: Located, ofClass = false): readonly Member[] =>
  (isClassNode(node) ? membersOfClass({ node, file }) : [])
    .filter(({ isStatic }) => isStatic === ofClass)
    .map(({ name, isPublic, node: member }) => {
      const value = valueIn(member)
      const isAccessor = 'kind' in value && (value.kind === 'get' || value.kind === 'set')
      return isFunctionNode(value) && !isAccessor
        ? functionAt(name, { node: value, file }, isPublic && name !== 'constructor')
        : { name, kind: 'value', isPublic, parameters: [] }
    })

/** Finds the sources of loaded values. */
export class MemberReader {
  private readonly files: readonly string[]
  private readonly sources = new Map<unknown, Located | undefined>()

  /** @param files the files of the project to look in, that of the lock first; none for a package */
  constructor(files: readonly string[]) {
    this.files = files
  }

  /** An export of the lock's file. */
  exported(name: string, value: unknown): Member {
    if (typeof value !== 'function' || isStub(value))
      return { name, kind: 'value', isPublic: true, parameters: [] }
    const [entry] = this.files
    const declared = entry === undefined ? undefined : exportedBy(entry, name)?.at
    // As in `export const withLock = traced(async (…) => …)`, the function may be wrapped.
    const node = nodesIn(declared && valueIn(declared.node)).find(isCode)
    if (node !== undefined) this.sources.set(value, { node, file: declared?.file })
    const at = this.sourceOf(name, value as Loaded)
    if (!isLoadedClass(value as Loaded)) return functionAt(name, at)
    const parameters = constructorParameters(this.classesOf(value))
    const isHidden = nodesIn(at?.node).some(
      (one) =>
        one.type === 'ClassMethod' && one.kind === 'constructor' && one.accessibility === 'private',
    )
    return { name, kind: 'class', isPublic: !isHidden, at, parameters }
  }

  /** The members of an object, of a prototype, or the static ones of a class. */
  membersOf(value: unknown): readonly Member[] {
    if (Object(value) !== value || Array.isArray(value) || isStub(value)) return []
    const isFunction = typeof value === 'function'
    const classes = this.classesOf(isFunction ? value : (value as object).constructor)
    const declared = classes.flatMap((at) => declaredMembers(at, isFunction))
    const found = new Map<string, Member>()
    for (const member of declared) if (!found.has(member.name)) found.set(member.name, member)
    if (isFunction && !isLoadedClass(value as Loaded))
      found.set('', functionAt('', this.sourceOf('', value as Loaded)))
    for (const object of prototypesOf(value as object)) {
      for (const [name, { value: inner }] of Object.entries(
        Object.getOwnPropertyDescriptors(object),
      )) {
        if (name === 'constructor' || found.has(name)) continue
        found.set(
          name,
          typeof inner === 'function' && !isStub(inner) && !isLoadedClass(inner as Loaded)
            ? functionAt(name, this.sourceOf(name, inner as Loaded))
            : { name, kind: 'value', isPublic: !name.startsWith('_'), parameters: [] },
        )
      }
    }
    return [...found.values()]
  }

  /** Whether an export of the project is an instance of a package's class with hundreds of commands, such as a client. */
  isForeign(value: unknown): boolean {
    if (typeof value !== 'object') return false
    return (
      prototypesOf(value).flatMap((one) => Object.getOwnPropertyNames(one)).length > MEMBERS_MAX
    )
  }

  private classesOf(value: unknown): readonly Located[] {
    if (typeof value !== 'function') return []
    return (prototypesOf(value) as readonly Loaded[])
      .filter(
        (one) =>
          typeof one === 'function' &&
          isLoadedClass(one) &&
          prototypesOf(one.prototype ?? null).length > 0,
      )
      .flatMap((one) => this.sourceOf(one.name, one) ?? [])
  }

  private sourceOf(name: string, value: Loaded): Located | undefined {
    if (!this.sources.has(value)) this.sources.set(value, this.findSource(name, value))
    return this.sources.get(value)
  }

  /** A class is recognised by its name, and a function by its name and those of its parameters. */
  private findSource(name: string, value: Loaded): Located | undefined {
    const compiled = compiledSource(value)
    const ownName = value.name.replace(/^bound /, '') || name
    const headOf = (node: Node): string =>
      isClassNode(node)
        ? 'class'
        : parametersOf({ node, file: undefined })
            .map((one) => one.name)
            .join()
    const head = compiled && headOf(compiled.node)
    for (const file of this.files.slice(0, isLoadedClass(value) ? undefined : 1)) {
      if (!readCode(file).includes(ownName)) continue
      const tree = parseFile(file)
      const named =
        ownName === ''
          ? nodesIn(tree).filter(isCode)
          : namedCodeIn(tree).flatMap(([one, node]) => (one === ownName ? node : []))
      // A bound function does not show its source.
      const [node, ...others] = named.filter((one) => head === undefined || headOf(one) === head)
      if (node !== undefined && (others.length === 0 || ownName !== '')) return { node, file }
    }
    return compiled
  }
}
