/** Class fields for older targets: TypeScript assigns them in the constructor, after the parameter properties. */

/** The parts of a syntax tree that are used here. */
interface Member {
  readonly type: string
  readonly kind?: string
  readonly key: object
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
    memberExpression(object: object, property: object, computed: boolean): object
    assignmentExpression(operator: '=', left: object, right: object): object
    expressionStatement(expression: object): Statement
  }
}

type Field = Member & { readonly value: object }

const isField = (member: Member): member is Field => {
  const { type, value, static: isStatic, decorators } = member
  return (
    type === 'ClassProperty' && isStatic !== true && (value ?? null) !== null && !decorators?.length
  )
}

/** `class Lock { ttl = this.options.ttl; constructor(private options: Options) {} }` */
const moveFields = (node: ClassBody, { types }: Babel): void => {
  const constructor = node.body.find(({ kind }) => kind === 'constructor')
  const statements = constructor?.body?.body
  const declares = constructor?.params?.some(({ type }) => type === 'TSParameterProperty')
  if (statements === undefined || declares !== true) return
  const fields = node.body.filter(isField)
  node.body = node.body.filter((member) => !isField(member))
  const assignments = fields.map(({ key, computed = false, value }) => {
    const target = types.memberExpression(types.thisExpression(), key, computed)
    return types.expressionStatement(types.assignmentExpression('=', target, value))
  })
  const begins = statements.findIndex(({ expression }) => expression?.callee?.type === 'Super') + 1
  statements.splice(begins, 0, ...assignments)
}

/** A plugin for the transformer. It must run before the constructor is changed. */
export const setFields = (babel: Babel): object => ({
  visitor: {
    Program: (program: { traverse(visitor: object): void }) =>
      program.traverse({ ClassBody: ({ node }: { node: ClassBody }) => moveFields(node, babel) }),
  },
})
