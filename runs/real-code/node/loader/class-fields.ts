/** Class fields for older targets: TypeScript assigns them after the parameter properties, and omits those without a value. */

/** The parts of a syntax tree that are used here. */
interface Member {
  readonly type: string
  readonly kind?: string
  readonly key: { readonly type: string }
  readonly computed?: boolean
  readonly static?: boolean
  readonly decorators?: readonly object[] | null
  readonly value?: object | null
  readonly params?: readonly { readonly type: string }[]
  readonly body?: { readonly body: Statement[] }
}

interface Statement {
  readonly expression?: { readonly callee?: { readonly type: string } }
}

interface ClassBody {
  body: Member[]
}

/** The functions of the transformer that create parts of a syntax tree. */
interface Babel {
  readonly types: {
    thisExpression(): object
    identifier(name: string): object
    privateName(id: object): Member['key']
    memberExpression(object: object, property: object, computed: boolean): object
    assignmentExpression(operator: '=', left: object, right: object): object
    expressionStatement(expression: object): Statement
  }
}

const isField = ({ type }: Member): boolean => type === 'ClassProperty'
const isPlainField = (member: Member): boolean => isField(member) && !member.decorators?.length

const assignmentOf = ({ key, computed = false, value }: Member, { types }: Babel): object => {
  const target = types.memberExpression(
    types.thisExpression(),
    key,
    computed || key.type !== 'Identifier',
  )
  return types.assignmentExpression('=', target, value as object)
}

/** `class Lock { ttl = this.options.ttl; constructor(private options: Options) {} }` */
const moveFields = (node: ClassBody, babel: Babel): void => {
  const constructor = node.body.find(({ kind, body }) => kind === 'constructor' && body)
  const statements = constructor?.body?.body
  const declares = constructor?.params?.some(({ type }) => type === 'TSParameterProperty')
  if (statements === undefined || declares !== true) return
  const fields = node.body.filter((one) => isPlainField(one) && one.static !== true && one.value)
  node.body = node.body.filter((member) => !fields.includes(member))
  const assignments = fields.map((one) => babel.types.expressionStatement(assignmentOf(one, babel)))
  const begins = statements.findIndex(({ expression }) => expression?.callee?.type === 'Super') + 1
  statements.splice(begins, 0, ...assignments)
}

/** `#field = this.ttl = 5` assigns at the same moment and in the same line as `ttl = 5` would define. */
const assigning = (field: Member, index: number, babel: Babel): Member => ({
  ...field,
  type: 'ClassPrivateProperty',
  computed: false,
  key: babel.types.privateName(babel.types.identifier(`assigns$${index}`)),
  value: assignmentOf(field, babel),
})

interface Program {
  traverse(visitor: { ClassBody(path: { node: ClassBody }): void }): void
}

/** A plugin for the transformer. It must run before the constructor is changed, and after decorators have got their fields. */
export const setFields = (babel: Babel): object => {
  const empty = new WeakSet<Member>()
  const enter = (program: Program): void =>
    program.traverse({
      ClassBody({ node }) {
        for (const one of node.body) if (isField(one) && !one.value) empty.add(one)
        moveFields(node, babel)
      },
    })
  const exit = (program: Program): void =>
    program.traverse({
      ClassBody({ node }) {
        node.body = node.body
          .filter((one) => !empty.has(one))
          .map((one, index) => (isField(one) && one.value ? assigning(one, index, babel) : one))
      },
    })
  return { visitor: { Program: { enter, exit } } }
}
