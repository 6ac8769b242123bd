/** Finds `await` outside of functions, which a simulated process can run only in the user's own ES modules. */

import type { Refusal } from '../outside.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'

/** The beginning of the message for it. */
export const TOP_LEVEL_AWAIT = 'top-level `await` is not supported here'

const OF_PACKAGE = 'a version of this package without it, or its CommonJS build'

/** The whole message, for a file of the user or of a package. */
export const awaitMessage = (file: string): string =>
  `${TOP_LEVEL_AWAIT}; ${isPackageFile(file) ? `use ${OF_PACKAGE}` : 'keep the promise in a constant, and await it in `acquire`'}`

/** Why a module cannot be imported during a run. */
export const awaitRefusal = (file: string, line: number): Refusal => ({
  because: `loads ${file}, line ${line}: ${TOP_LEVEL_AWAIT}`,
  instead: isPackageFile(file) ? OF_PACKAGE : 'an async function that the module exports',
})

/** The errors of modules that have it, with the refusal for each. */
export const awaitErrors = new WeakMap<object, Refusal>()

/** A node of a syntax tree, with its surroundings. */
interface SyntaxPath {
  readonly node: {
    readonly await?: boolean
    readonly kind?: string
    readonly loc?: { start: object }
  }
  /** The property of its parent that holds it. */
  readonly key: string | number
  readonly parentPath: SyntaxPath | null
  isFunction(): boolean
  traverse(visitor: object): void
}

/** The computed name of a method is evaluated outside of it. */
const isInFunction = ({ key, parentPath }: SyntaxPath): boolean =>
  parentPath !== null && ((parentPath.isFunction() && key !== 'key') || isInFunction(parentPath))

const check = (path: SyntaxPath): void => {
  if (isInFunction(path)) return
  throw Object.assign(new Error(TOP_LEVEL_AWAIT), { loc: path.node.loc?.start })
}

/** A plugin of the transformer that refuses all its forms: `await x`, `for await` and `await using`. */
export const refuseTopLevelAwait = (): object => ({
  // Before all visitors, because one of them replaces `await using`.
  pre: ({ path: program }: { readonly path: SyntaxPath }) =>
    program.traverse({
      AwaitExpression: check,
      ForOfStatement(path: SyntaxPath) {
        if (path.node.await === true) check(path)
      },
      VariableDeclaration(path: SyntaxPath) {
        if (path.node.kind === 'await using') check(path)
      },
    }),
})
